//! Renames, archives and deletes teams.

use api::team_life::{GetTeamLife, RenameTeam, SetTeamState};
use async_trait::async_trait;
use db::locks::TeamLock;
use model::account::Caller;
use model::error::AppError;
use model::ids::TeamId;
use model::role::{Permission, Role};
use model::team_life::{GRACE, TeamLife, TeamState};
use serde_json::json;

use crate::access::require_session;
use crate::change::{Change, NoRole};
use crate::input::identifiers;
use crate::operating::security_events::Action;
use crate::{Actor, Error, Handle, Result, Service};

#[async_trait]
impl Handle<GetTeamLife> for Service {
    async fn handle(&self, caller: &Caller, GetTeamLife { team }: GetTeamLife) -> Result<TeamLife> {
        let team = self.authorize_team(caller, &team, Permission::Read).await?.team;
        let (state, deleted_at) = db::team_life::find_state(&self.db, team).await?;
        let may_change = db::teams::find_role(&self.db, team, caller.account).await? == Some(Role::Admin);
        Ok(TeamLife { state, removed_at: deleted_at.map(|at| at + GRACE), may_change })
    }
}

#[async_trait]
impl Handle<RenameTeam> for Service {
    async fn handle(&self, caller: &Caller, RenameTeam { team, name, slug }: RenameTeam) -> Result<()> {
        let grant = self.authorize_admin(caller, &team).await?;
        // The slug is a key of the team's row.
        let mut change = self.change_team(grant, TeamLock::Exclusive).await?;
        rename(&mut change, grant.team, name.as_deref(), slug.as_deref()).await?;
        change.commit().await
    }
}

#[async_trait]
impl Handle<SetTeamState> for Service {
    async fn handle(&self, caller: &Caller, SetTeamState { team, state, confirm }: SetTeamState) -> Result<()> {
        require_session(caller)?;
        // An archived team makes its admins viewers, so the stored role decides.
        let team = self.authorize_team(caller, &team, Permission::Read).await?.team;
        require_admin(db::teams::find_role(&self.db, team, caller.account).await?)?;
        let slug = self.slug_of(team).await?;
        if state == TeamState::Deleted && confirm.trim() != slug {
            return Err(Error::invalid("confirm", format!("To delete this team, type {slug}.")));
        }
        let mut change = self.change_whole_team(team, caller.into()).await?;
        db::locks::own_membership(&mut *change.tx, team, caller.account).await?;
        db::access::role_in_team(&mut *change.tx, team, None, caller.account).await?.ok_or_else(|| Error::not_found("team"))?;
        require_admin(db::teams::find_role(&mut *change.tx, team, caller.account).await?)?;
        set_state(change, (team, &slug), state).await
    }
}

impl Service {
    /// Changes a team's name, its slug or both, on the command line.
    pub async fn rename_team(&self, team: &str, name: Option<&str>, slug: Option<&str>) -> Result<()> {
        let team = self.team_by_slug(team).await?;
        let mut change = self.change_without_role().await?;
        db::locks::team(&mut *change.tx, team, TeamLock::Exclusive).await?;
        rename(&mut change, team, name, slug).await?;
        change.commit().await
    }

    /// Archives or deletes a team, or undoes that, on the command line.
    pub async fn set_team_state(&self, slug: &str, state: TeamState) -> Result<()> {
        let team = self.team_by_slug(slug).await?;
        set_state(self.change_whole_team(team, Actor::default()).await?, (team, slug), state).await
    }

    /// Removes the teams whose deletion can no longer be undone.
    pub(crate) async fn purge_deleted_teams(&self) -> Result<()> {
        for team in db::team_life::list_deleted_before(&self.db, self.clock.now() - GRACE).await? {
            self.purge_team(team, Actor::default()).await?;
        }
        Ok(())
    }

    /// Removes a deleted team with all that it holds.
    pub(crate) async fn purge_team(&self, team: TeamId, actor: Actor) -> Result<()> {
        self.delete_team_pictures(team).await?;
        let mut change = self.change_as(actor).await?;
        change.team_access_changed(team).await?;
        let entries = db::audit::find_head(&mut *change.tx, team).await?.map_or(0, |(nth, _)| nth);
        if let Some(slug) = db::team_life::purge(&mut change.tx, team).await? {
            change.log(Action::TeamPurged, None, &format!("{slug}, with {entries} audit entries"));
        }
        change.commit().await
    }

    /// Returns the slug that a team has now.
    pub(crate) async fn slug_of(&self, team: TeamId) -> Result<String> {
        Ok(db::teams::find_by_id(&self.db, team).await?.ok_or_else(|| Error::not_found("team"))?.slug)
    }

    /// Begins a change that waits for every other write in the team.
    pub(crate) async fn change_whole_team(&self, team: TeamId, actor: Actor) -> Result<Change<NoRole>> {
        let mut change = self.change_as(actor).await?;
        db::team_life::lock_designs(&mut change.tx, team).await?;
        db::locks::team(&mut *change.tx, team, TeamLock::Exclusive).await?;
        Ok(change)
    }
}

fn require_admin(role: Option<Role>) -> Result<()> {
    crate::access::require(role.unwrap_or(Role::Viewer), Permission::Administer)
}

async fn rename<By>(change: &mut Change<By>, team: TeamId, name: Option<&str>, slug: Option<&str>) -> Result<()> {
    let old = db::teams::find_by_id(&mut *change.tx, team).await?.ok_or_else(|| Error::not_found("team"))?;
    let (name, slug) = (identifiers::name("name", name.unwrap_or(&old.name))?, identifiers::slug(slug.unwrap_or(&old.slug).trim())?);
    if name == old.name && slug == old.slug {
        return Ok(());
    }
    let taken = || AppError::invalid("slug", format!("“{slug}” is or was the address of another team. Choose another."));
    db::team_life::rename(&mut change.tx, team, name, slug, taken).await?;
    change.audit_in(team, "team_renamed", json!({ "from": { "name": old.name, "slug": old.slug }, "to": { "name": name, "slug": slug } }));
    change.log(Action::TeamRenamed, None, &format!("“{}” ({}) is now “{name}” ({slug})", old.name, old.slug));
    change.team_access_changed(team).await
}

/// Deletes a team, in a change that has the whole team.
pub(crate) async fn mark_deleted(mut change: Change<NoRole>, team: TeamId) -> Result<()> {
    let slug = db::teams::find_by_id(&mut *change.tx, team).await?.ok_or_else(|| Error::not_found("team"))?.slug;
    set_state(change, (team, &slug), TeamState::Deleted).await
}

async fn set_state(mut change: Change<NoRole>, (team, slug): (TeamId, &str), state: TeamState) -> Result<()> {
    let (before, deleted_at) = db::team_life::find_state(&mut *change.tx, team).await?;
    if before == state {
        return Ok(());
    }
    if deleted_at.is_some_and(|at| at + GRACE <= change.at) {
        return Err(Error::conflict("removed", "This team was deleted more than 30 days ago, and is being removed."));
    }
    // Before and after, for those who lose the team and those who get it back.
    change.team_access_changed(team).await?;
    for document in db::team_life::update_state(&mut change.tx, team, state, change.at).await? {
        change.document_changed(team, document);
    }
    change.team_access_changed(team).await?;
    let action = match (before, state) {
        (_, TeamState::Deleted) => Action::TeamDeleted,
        (TeamState::Deleted, _) => Action::TeamRestored,
        (_, TeamState::Archived) => Action::TeamArchived,
        (_, TeamState::Active) => Action::TeamUnarchived,
    };
    change.log(action, None, slug);
    change.audit_in(team, "team_state", json!({ "from": before, "to": state }));
    change.commit().await
}
