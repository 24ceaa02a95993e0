//! Removes the sample team at once. One that was shared is deleted as any other team, which can be undone for 30 days.

use api::samples::{PlanSampleRemoval, RemoveSample};
use async_trait::async_trait;
use model::account::Caller;
use model::ids::TeamId;
use model::role::{Permission, Role};
use model::sample::Removal;
use model::team_life::TeamState;
use sqlx::PgConnection;

use crate::access::{require, require_session};
use crate::change::{Change, NoRole};
use crate::people::teams::mark_deleted;
use crate::{Actor, Error, Handle, Result, Service};

#[async_trait]
impl Handle<PlanSampleRemoval> for Service {
    async fn handle(&self, caller: &Caller, PlanSampleRemoval { team }: PlanSampleRemoval) -> Result<Removal> {
        let team = self.authorize_loader(caller, &team).await?;
        if db::team_life::find_state(&self.db, team).await?.0 == TeamState::Deleted {
            return Err(Error::not_found("team"));
        }
        Ok(db::samples::plan_removal(&self.db, team).await?)
    }
}

#[async_trait]
impl Handle<RemoveSample> for Service {
    async fn handle(&self, caller: &Caller, RemoveSample { team }: RemoveSample) -> Result<()> {
        let team = self.authorize_loader(caller, &team).await?;
        let mut change = self.change_whole_team(team, caller.into()).await?;
        require_loader(&mut change.tx, team, caller).await?;
        if db::samples::plan_removal(&mut *change.tx, team).await?.was_shared {
            return mark_deleted(change, team).await;
        }
        self.delete_and_purge(change, team).await
    }
}

impl Service {
    /// Removes a sample team whose loading has failed.
    pub(crate) async fn remove_sample(&self, team: TeamId, actor: Actor) -> Result<()> {
        self.delete_and_purge(self.change_whole_team(team, actor).await?, team).await
    }

    async fn authorize_loader(&self, caller: &Caller, slug: &str) -> Result<TeamId> {
        require_session(caller)?;
        let team = self.authorize_team(caller, slug, Permission::Read).await?.team;
        require_loader(&mut *self.db.acquire().await?, team, caller).await?;
        Ok(team)
    }

    /// Deleting comes first, so that nothing is written while the pictures go. If the rest fails, the team is purged as any deleted one.
    async fn delete_and_purge(&self, change: Change<NoRole>, team: TeamId) -> Result<()> {
        let actor = change.actor;
        mark_deleted(change, team).await?;
        self.purge_team(team, actor).await
    }
}

async fn require_loader(db: &mut PgConnection, team: TeamId, caller: &Caller) -> Result<()> {
    // An archived team makes its admins viewers, so the stored role decides.
    require(db::teams::find_role(&mut *db, team, caller.account).await?.unwrap_or(Role::Viewer), Permission::Administer)?;
    if !db::samples::is_loader(db, team, caller.account).await? {
        return Err(Error::conflict("not-your-sample", "This is not a sample team that you loaded. You can delete it in its settings."));
    }
    Ok(())
}
