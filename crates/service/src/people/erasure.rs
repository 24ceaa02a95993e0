//! Erases a person on request. Their id stays, so that their texts, votes and the audit record still hold.

use api::hand_over::{ErasePerson, PlanErasure};
use async_trait::async_trait;
use db::accounts::Account;
use db::locks::TeamLock;
use model::account::Caller;
use model::hand_over::ErasurePlan;
use model::ids::AccountId;
use model::role::Role;

use super::hand_over::Heirs;
use super::teams::{remove, require_not_erased};
use crate::access::require_operator;
use crate::change::{Change, NoRole};
use crate::operating::audit::MemberEvent;
use crate::operating::security_events::Action;
use crate::{Actor, Error, Handle, Result, Service};

#[async_trait]
impl Handle<PlanErasure> for Service {
    async fn handle(&self, caller: &Caller, PlanErasure { account }: PlanErasure) -> Result<ErasurePlan> {
        require_operator(caller)?;
        self.plan_erasure(account, Some(caller.account)).await
    }
}

#[async_trait]
impl Handle<ErasePerson> for Service {
    async fn handle(&self, caller: &Caller, ErasePerson { account, confirm, successors }: ErasePerson) -> Result<()> {
        require_operator(caller)?;
        if account == caller.account {
            return Err(Error::conflict("oneself", "Another operator must do this for you."));
        }
        let email = self.find_to_erase(account).await?.email;
        if confirm.trim().to_lowercase() != email.to_lowercase() {
            return Err(Error::invalid("confirm", format!("To erase this person, type {email}.")));
        }
        self.erase(account, &self.choose_heirs(account, &successors).await?, caller.into()).await
    }
}

impl Service {
    /// Says what erasing somebody would leave behind, or why it cannot be done.
    pub async fn plan_erasure(&self, account: AccountId, viewer: Option<AccountId>) -> Result<ErasurePlan> {
        self.find_to_erase(account).await?;
        let traces = db::erasure::find_traces(&self.db, account, self.clock.now()).await?;
        let still_named_in = db::erasure::list_still_named(&self.db, account, &traces, viewer).await?;
        Ok(ErasurePlan { teams: self.list_holdings(account, viewer).await?, still_named_in })
    }

    /// Each step is whole by itself, so an erasure that stops halfway can be asked for again.
    pub async fn erase(&self, account: AccountId, heirs: &Heirs, actor: Actor) -> Result<()> {
        if !self.find_to_erase(account).await?.suspended {
            self.suspend(account, true, actor).await?;
        }
        self.hand_over_all(account, heirs, actor).await?;
        // A change of its own, because the events that it records still have their address.
        let mut change = self.change_as(actor).await?;
        let teams = db::erasure::find_traces(&mut *change.tx, account, change.at).await?.teams;
        leave_all_teams(&mut change, account).await?;
        change.commit().await?;

        let mut change = self.change_as(actor).await?;
        // The table refuses to erase an account that somebody has reactivated meanwhile.
        let mut traces = db::erasure::find_traces(&mut *change.tx, account, change.at).await?;
        traces.teams.extend(teams);
        db::erasure::erase(&mut change.tx, account, &traces, change.at).await?;
        change.log(Action::Erased, account, "");
        change.commit().await
    }

    /// Refuses what would leave a team without an admin, the instance without its operator, or a sample without who really acted.
    async fn find_to_erase(&self, account: AccountId) -> Result<Account> {
        let found = db::accounts::find_by_id(&self.db, account).await?.ok_or_else(|| Error::missing("There is no such account."))?;
        require_not_erased(&mut *self.db.acquire().await?, account).await?;
        if db::samples::find_home(&self.db, account).await?.is_some() {
            return Err(Error::conflict("sample", "This person was invented for the sample team. To delete them, remove the sample."));
        }
        if found.operator {
            return Err(Error::conflict("operator", "This person is an operator. Another operator must remove their operator role first."));
        }
        for team in db::holdings::list_teams(&self.db, account).await? {
            let is_admin = db::teams::find_role(&self.db, team.id, account).await? == Some(Role::Admin);
            if is_admin && !db::teams::has_other_admin(&self.db, team.id, account).await? {
                return Err(Error::conflict(
                    "last-admin",
                    format!("This person is the last admin of {}. Add another admin first.", team.slug),
                ));
            }
        }
        Ok(found)
    }
}

async fn leave_all_teams(change: &mut Change<NoRole>, account: AccountId) -> Result<()> {
    for team in db::holdings::list_teams(&mut *change.tx, account).await? {
        db::locks::team(&mut *change.tx, team.id, TeamLock::Members).await?;
        if db::teams::find_role(&mut *change.tx, team.id, account).await?.is_some() {
            remove(change, MemberEvent { team: team.id, account, by: change.actor.account }).await?;
        }
    }
    Ok(())
}
