//! The two switches that let people outside a team read it.

use api::teams::{AllowGuests, SetTeamOpen};
use async_trait::async_trait;
use db::locks::TeamLock;
use model::account::Caller;
use serde_json::json;

use crate::operating::security_events::Action;
use crate::{Handle, Result, Service};

#[async_trait]
impl Handle<SetTeamOpen> for Service {
    async fn handle(&self, caller: &Caller, SetTeamOpen { team: slug, open }: SetTeamOpen) -> Result<()> {
        let grant = self.authorize_admin(caller, &slug).await?;
        let mut change = self.change_team(grant, TeamLock::Members).await?;
        if db::teams::find_switches(&mut *change.tx, grant.team).await?.open == open {
            return Ok(());
        }
        // Those who lose access can be listed only before the change, and those who gain it see the team on their next page.
        change.team_access_changed(grant.team).await?;
        db::teams::update_open(&mut change.tx, grant.team, open).await?;
        change.audit("open_set", json!({ "open": open }));
        change.log(Action::TeamAccessChanged, None, &format!("{slug} is open to {}", if open { "everyone" } else { "its members only" }));
        change.commit().await
    }
}

#[async_trait]
impl Handle<AllowGuests> for Service {
    async fn handle(&self, caller: &Caller, AllowGuests { team: slug, allowed }: AllowGuests) -> Result<()> {
        let grant = self.authorize_admin(caller, &slug).await?;
        let mut change = self.change_team(grant, TeamLock::Members).await?;
        if db::teams::find_switches(&mut *change.tx, grant.team).await?.guests == allowed {
            return Ok(());
        }
        db::teams::update_guests(&mut change.tx, grant.team, allowed).await?;
        change.audit("guests_set", json!({ "allowed": allowed }));
        change.log(Action::TeamAccessChanged, None, &format!("{slug} allows {}", if allowed { "guests" } else { "no guests" }));
        change.commit().await
    }
}
