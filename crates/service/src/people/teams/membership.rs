//! Adds, changes, removes and suspends members. A team always keeps an admin who can sign in.

use api::teams::{ChangeRole, RemoveMember, SetSuspended};
use async_trait::async_trait;
use bus::Hint;
use db::accounts::AccountKind;
use db::locks::TeamLock;
use model::account::Caller;
use model::ids::{AccountId, TeamId};
use model::role::{Permission, Role};
use serde_json::json;
use sqlx::PgConnection;

use super::invitations::end_invitations_to;
use crate::access::{require_operator, require_session};
use crate::change::{Change, NoRole};
use crate::library::sharing::looks;
use crate::operating::audit;
use crate::operating::audit::MemberEvent;
use crate::operating::operations::lock_operator;
use crate::operating::security_events::Action;
use crate::people::samples::limits::require_possible_role;
use crate::{Actor, Error, Handle, Result, Service};

#[async_trait]
impl Handle<ChangeRole> for Service {
    async fn handle(&self, caller: &Caller, ChangeRole { team: slug, account, role }: ChangeRole) -> Result<()> {
        let grant = self.authorize_admin(caller, &slug).await?;
        let mut change = self.change_team(grant, TeamLock::Members).await?;
        if db::teams::is_by_rule(&mut *change.tx, grant.team, account).await? {
            return Err(Error::conflict(
                "by-rule",
                "A rule gives this person their role. Change the rule, or their groups at the provider.",
            ));
        }
        set_role(&mut change, MemberEvent { team: grant.team, account, by: Some(caller.account) }, role).await?;
        change.commit().await
    }
}

#[async_trait]
impl Handle<RemoveMember> for Service {
    async fn handle(&self, caller: &Caller, RemoveMember { team: slug, account }: RemoveMember) -> Result<()> {
        require_session(caller)?;
        let permission = if account == caller.account { Permission::Read } else { Permission::Administer };
        let grant = self.authorize_team(caller, &slug, permission).await?;
        let mut change = self.change_team(grant, TeamLock::Members).await?;
        remove(&mut change, MemberEvent { team: grant.team, account, by: Some(caller.account) }).await?;
        change.commit().await
    }
}

#[async_trait]
impl Handle<SetSuspended> for Service {
    async fn handle(&self, caller: &Caller, SetSuspended { account, suspended }: SetSuspended) -> Result<()> {
        require_operator(caller)?;
        if account == caller.account {
            return Err(Error::conflict("oneself", "You cannot suspend your own account."));
        }
        let mut change = self.change_as(caller).await?;
        lock_operator(&mut change, caller).await?;
        set_suspension(&mut change, account, suspended).await?;
        change.commit().await
    }
}

impl Service {
    /// Adds a member or changes their role, for the operator. Rules no longer decide about them.
    pub(crate) async fn set_member(&self, team: TeamId, account: AccountId, role: Role, actor: Actor) -> Result<()> {
        let member = MemberEvent { team, account, by: actor.account };
        let mut change = self.change_as(actor).await?;
        db::locks::team(&mut *change.tx, team, TeamLock::Members).await?;
        if db::accounts::find_by_id(&mut *change.tx, account).await?.is_some_and(|account| account.kind == AccountKind::Guest) {
            return Err(Error::invalid("email", "This address belongs to a guest. Invite them, or create their account first."));
        }
        if !add_member(&mut change, member, role).await? {
            set_role(&mut change, member, role).await?;
            db::teams::update_by_rule(&mut change.tx, team, account, false).await?;
        }
        change.commit().await
    }

    /// Suspends or reactivates an account on the command line.
    pub async fn suspend(&self, account: AccountId, suspended: bool, actor: Actor) -> Result<()> {
        let mut change = self.change_as(actor).await?;
        set_suspension(&mut change, account, suspended).await?;
        change.commit().await
    }
}

/// Suspends or reactivates an account. Its sessions, its password links for others, and invitations by it and to it end for good.
pub(crate) async fn set_suspension(change: &mut Change<NoRole>, account: AccountId, suspended: bool) -> Result<()> {
    db::locks::memberships(&mut *change.tx, account, None).await?;
    require_not_erased(&mut change.tx, account).await?;
    if !db::accounts::update_suspension(&mut change.tx, account, suspended.then_some(change.at)).await? {
        return Err(Error::missing("There is no such account."));
    }
    if suspended {
        db::sessions::delete_others(&mut change.tx, account, &[]).await?;
        db::invitations::revoke_by_inviter(&mut change.tx, None, account, change.at).await?;
        end_invitations_to(change, None, account).await?;
        db::password_resets::delete_by_maker(&mut change.tx, account).await?;
    }
    change.log(if suspended { Action::Suspended } else { Action::Reactivated }, account, "");
    change.access_changed(account);
    Ok(())
}

/// Adds a member. Returns false, and changes nothing, if they are one already.
pub(crate) async fn add_member<By>(change: &mut Change<By>, member: MemberEvent, role: Role) -> Result<bool> {
    require_not_erased(&mut change.tx, member.account).await?;
    require_possible_role(&mut *change.tx, member.team, member.account, role).await?;
    let added = db::teams::add_member(&mut change.tx, member.team, member.account, role, change.at).await?;
    if added {
        looks::welcome(change, member.team, member.account).await?;
        end_invitations_to(change, Some(member.team), member.account).await?;
        audit::log_member(change, member, "joined", json!({ "role": role }));
        log(change, Action::Joined, member, role).await?;
        // The first member's open pages still say that nobody else is in the team.
        if db::access::list_active_accounts(&mut *change.tx, member.team).await?.len() == 2 {
            change.team_access_changed(member.team).await?;
        }
    }
    Ok(added)
}

pub(crate) async fn set_role<By>(change: &mut Change<By>, member: MemberEvent, role: Role) -> Result<()> {
    let MemberEvent { team, account, .. } = member;
    let before = lock_member(&mut change.tx, team, account).await?;
    require_possible_role(&mut *change.tx, team, account, role).await?;
    if !role.may(Permission::Administer) {
        require_another_admin(&mut change.tx, team, account, before).await?;
        // A former admin must not get the role back through an invitation of their own.
        db::invitations::revoke_by_inviter(&mut change.tx, Some(team), account, change.at).await?;
    }
    if role != before {
        end_invitations_to(change, Some(team), account).await?;
        db::teams::update_role(&mut change.tx, team, account, role).await?;
        audit::log_member(change, member, "role_changed", json!({ "from": before, "to": role }));
        log(change, Action::RoleChanged, member, role).await?;
    }
    Ok(())
}

/// Removes a member, and ends their reviews, tokens, invitations and guest links.
pub(crate) async fn remove<By>(change: &mut Change<By>, member: MemberEvent) -> Result<()> {
    let MemberEvent { team, account, .. } = member;
    let role = lock_member(&mut change.tx, team, account).await?;
    require_another_admin(&mut change.tx, team, account, role).await?;
    for id in db::teams::expire_reviews(&mut change.tx, team, account, change.at).await? {
        change.broadcast(Hint::Proposal { team, id });
    }
    db::tokens::revoke_all(&mut change.tx, Some(team), account, change.at).await?;
    db::invitations::revoke_by_inviter(&mut change.tx, Some(team), account, change.at).await?;
    end_invitations_to(change, Some(team), account).await?;
    db::shares::revoke_by_maker(&mut change.tx, team, account, change.at).await?;
    db::teams::remove_member(&mut change.tx, team, account).await?;
    audit::log_member(change, member, "left", json!({ "role": role }));
    log(change, Action::Left, member, role).await
}

/// Records a change of a membership as a security event, and makes the member's sockets check their access.
async fn log<By>(change: &mut Change<By>, action: Action, member: MemberEvent, role: Role) -> Result<()> {
    let team = db::teams::find_by_id(&mut *change.tx, member.team).await?.ok_or_else(|| Error::not_found("team"))?;
    change.log(action, member.account, &format!("{} in {}", role.as_str(), team.slug));
    change.access_changed(member.account);
    Ok(())
}

/// Waits for the member's running writes, and returns their role.
async fn lock_member(tx: &mut PgConnection, team: TeamId, account: AccountId) -> Result<Role> {
    db::locks::memberships(&mut *tx, account, Some(team)).await?;
    db::teams::find_role(tx, team, account).await?.ok_or_else(no_member)
}

/// Refuses to leave the team without an admin.
async fn require_another_admin(tx: &mut PgConnection, team: TeamId, account: AccountId, role: Role) -> Result<()> {
    if !role.may(Permission::Administer) || db::teams::has_other_admin(tx, team, account).await? {
        return Ok(());
    }
    Err(Error::conflict("last-admin", "This is the team's last admin. Make someone else an admin first."))
}

pub(crate) async fn require_not_erased(tx: &mut PgConnection, account: AccountId) -> Result<()> {
    if db::erasure::is_erased(tx, account).await? {
        return Err(Error::conflict("erased", "This person was erased. If they come back, they need a new account."));
    }
    Ok(())
}

fn no_member() -> Error {
    Error::not_found("member")
}
