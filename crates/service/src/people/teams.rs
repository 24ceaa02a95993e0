//! Teams and their members.

use api::teams::{GetTeam, ListInvitations, ListMembers, SetDeviceCopies};
use async_trait::async_trait;
use db::locks::TeamLock;
use model::account::Caller;
use model::page::Page;
use model::role::Permission;
use model::team::{Invitation, Member, Team};

use crate::access::Grant;
use crate::operating::security_events::Action;
use crate::{Error, Handle, Result, Service};

mod invitations;
mod life;
mod membership;
mod outsiders;
mod paging;
mod policy;
mod time_zone;

pub(crate) use invitations::insert_team;
pub(crate) use life::mark_deleted;
pub(crate) use membership::{add_member, remove, require_not_erased, set_role, set_suspension};
pub(crate) use policy::validate_policy;

const PAGE_SIZE: i64 = 100;

#[async_trait]
impl Handle<GetTeam> for Service {
    async fn handle(&self, caller: &Caller, GetTeam { team: slug }: GetTeam) -> Result<Team> {
        let Grant { team, role, .. } = self.authorize_team(caller, &slug, Permission::Read).await?;
        let row = db::teams::find_by_id(&self.db, team).await?.ok_or_else(|| Error::not_found("team"))?;
        let db::teams::TeamSwitches { device_copies, open, guests } = db::teams::find_switches(&self.db, team).await?;
        let policy = db::policies::find_by_team(&self.db, team).await?;
        Ok(Team { id: team, slug: row.slug, name: row.name, role, device_copies, open, guests, policy })
    }
}

#[async_trait]
impl Handle<SetDeviceCopies> for Service {
    async fn handle(&self, caller: &Caller, SetDeviceCopies { team: slug, allowed }: SetDeviceCopies) -> Result<()> {
        let grant = self.authorize_admin(caller, &slug).await?;
        let mut change = self.change_team(grant, TeamLock::Members).await?;
        db::teams::update_offline_copies(&mut change.tx, grant.team, allowed).await?;
        change.log(Action::TeamAccessChanged, None, &format!("{slug} allows {}offline copies", if allowed { "" } else { "no " }));
        // No hint: it would make every open page of the team fetch at once. The next page that is opened has the setting.
        change.commit().await
    }
}

#[async_trait]
impl Handle<ListMembers> for Service {
    async fn handle(&self, caller: &Caller, ListMembers { team: slug, after }: ListMembers) -> Result<Page<Member>> {
        let team = self.authorize_team(caller, &slug, Permission::Read).await?.team;
        let after = after.as_deref().map(paging::parse_cursor).transpose()?;
        let rows = db::teams::list_members(&self.db, team, after.as_ref(), PAGE_SIZE).await?;
        Ok(paging::page(rows))
    }
}

#[async_trait]
impl Handle<ListInvitations> for Service {
    async fn handle(&self, caller: &Caller, ListInvitations { team: slug }: ListInvitations) -> Result<Vec<Invitation>> {
        let team = self.authorize_admin(caller, &slug).await?.team;
        let open = db::invitations::list_by_team(&self.db, team, self.clock.now()).await?;
        let topics: Vec<_> = open.iter().map(|invitation| crate::notifications::outgoing_mail::Topic::Invitation(invitation.id)).collect();
        let with_mail = open.into_iter().zip(self.mail_reports(topics).await?);
        Ok(with_mail.map(|(invitation, report)| Invitation { mail: report.map(|report| report.delivery), ..invitation }).collect())
    }
}
