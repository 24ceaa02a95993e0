//! Changes a thread's kind, resolves it and reopens it.

use api::threads::{ResolveThread, SetThreadKind};
use async_trait::async_trait;
use db::inbox::DoneFilter;
use db::locks::TeamLock;
use model::account::Caller;
use model::gate::RequirementName;
use model::ids::ProposalId;
use model::inbox::InboxReason;
use model::role::Permission;
use model::suggestion::SuggestionState;
use model::thread::Kind;

use super::replies::end_turn;
use crate::change::Change;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<SetThreadKind> for Service {
    async fn handle(&self, caller: &Caller, SetThreadKind { thread, kind }: SetThreadKind) -> Result<()> {
        if let Some((grant, _)) = self.authorize_draft(caller, thread).await? {
            let mut change = self.change_team(grant, TeamLock::Shared).await?;
            // A draft that was published just now is a thread by now.
            if db::drafts::update_kind(&mut change.tx, thread, caller.account, kind).await? {
                return change.commit().await;
            }
        }
        let (grant, _) = self.authorize_thread(caller, thread, Permission::Judge).await?;
        let (mut change, _, row) = self.change_thread(grant, thread).await?;
        if row.by.id != Some(caller.account) && !change.by.role.may(Permission::Administer) {
            return Err(Error::forbidden("Only the person who started this thread, or an admin, can change its kind."));
        }
        db::threads::update_kind(&mut change.tx, thread, kind).await?;
        if row.kind != kind {
            end_blocking_override(&mut change, row.proposal, kind).await?;
        }
        change.commit().await
    }
}

#[async_trait]
impl Handle<ResolveThread> for Service {
    /// Reopening the thread of a rejected suggestion reopens the suggestion too.
    async fn handle(&self, caller: &Caller, ResolveThread { thread, resolved }: ResolveThread) -> Result<()> {
        let (grant, _) = self.authorize_thread(caller, thread, Permission::Judge).await?;
        let (mut change, _, row) = self.change_thread(grant, thread).await?;
        let suggestion = db::suggestions::lock(&mut change.tx, thread).await?;
        match (resolved, row.resolved.is_some()) {
            (true, false) if suggestion.as_ref().is_some_and(|suggestion| suggestion.state == SuggestionState::Open) => {
                return Err(Error::conflict("undecided", "This is a suggestion. Accept or reject it instead."));
            }
            (true, false) => {
                db::threads::resolve(&mut change.tx, thread, caller.account, change.at).await?;
                if let Some(assignee) = row.turn_state().assignee {
                    let assignment = DoneFilter {
                        account: Some(assignee),
                        reason: Some(InboxReason::Reply),
                        thread: Some(thread),
                        ..DoneFilter::default()
                    };
                    change.clear_notifications(assignment).await?;
                }
            }
            (false, true) => {
                db::threads::reopen(&mut change.tx, thread).await?;
                end_blocking_override(&mut change, row.proposal, row.kind).await?;
                if suggestion.is_some_and(|suggestion| suggestion.state != SuggestionState::Accepted) {
                    db::suggestions::update_state(&mut change.tx, thread, SuggestionState::Open).await?;
                }
            }
            (true, true) | (false, false) => {}
        }
        end_turn(&mut change, thread).await?;
        change.commit().await
    }
}

/// A new blocking thread ends an override of blocking threads, because the admin has not seen it.
pub(super) async fn end_blocking_override(change: &mut Change, proposal: Option<ProposalId>, kind: Kind) -> sqlx::Result<()> {
    if let Some(proposal) = proposal.filter(|_| kind == Kind::Blocking) {
        db::overrides::delete(&mut change.tx, proposal, RequirementName::NoBlockingThread).await?;
    }
    Ok(())
}
