//! The other names of designs: those that they had in their archive, and the team's prefix before their number.

use api::archives::{FindNamedDesign, SetPrefix};
use async_trait::async_trait;
use db::locks::TeamLock;
use model::account::Caller;
use model::ids::TeamId;
use model::references::{design_references, name_key};
use model::role::Permission;

use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<FindNamedDesign> for Service {
    async fn handle(&self, caller: &Caller, FindNamedDesign { team, name }: FindNamedDesign) -> Result<i32> {
        let grant = self.authorize_team(caller, &team, Permission::Read).await?;
        let own = design_references(&name.to_uppercase()).next().map(|(_, number)| number);
        own.or(self.find_named(grant.team, caller, &name).await?).ok_or_else(|| Error::not_found("design"))
    }
}

#[async_trait]
impl Handle<SetPrefix> for Service {
    async fn handle(&self, caller: &Caller, SetPrefix { team, prefix }: SetPrefix) -> Result<()> {
        let grant = self.authorize_admin(caller, &team).await?;
        let prefix = prefix.trim().trim_end_matches('-').to_ascii_uppercase();
        if prefix.len() > 10 || prefix == "P" || !prefix.bytes().all(|letter| letter.is_ascii_uppercase()) {
            return Err(Error::invalid("prefix", "Use up to ten letters, such as RFC or ADR. The prefix P is reserved for proposals."));
        }
        let mut change = self.change_team(grant, TeamLock::Members).await?;
        db::teams::update_prefix(&mut change.tx, grant.team, Some(&*prefix).filter(|prefix| !matches!(*prefix, "" | "D"))).await?;
        change.team_access_changed(grant.team).await?;
        change.commit().await
    }
}

impl Service {
    /// Returns the number of the design that has this other name, if the caller can read it.
    pub(crate) async fn find_named(&self, team: TeamId, caller: &Caller, name: &str) -> Result<Option<i32>> {
        let Some(key) = name_key(name) else { return Ok(None) };
        Ok(db::sources::find_named(&self.db, team, Some(caller.account), &[key]).await?.pop().map(|(_, number)| number))
    }
}
