//! Assigns threads, which passes the turn to other people.

use api::threads::AssignThread;
use async_trait::async_trait;
use db::inbox::{DoneFilter, Notification};
use db::threads::ThreadRow;
use model::account::Caller;
use model::ids::{AccountId, ProposalId, ThreadId};
use model::inbox::{InboxDetail, InboxReason, ThreadHandover};
use model::role::Permission;

use super::resolve::end_follow_up;
use crate::change::Change;
use crate::review::reviews::authors;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<AssignThread> for Service {
    async fn handle(&self, caller: &Caller, AssignThread { thread, to }: AssignThread) -> Result<()> {
        let (grant, _) = self.authorize_thread(caller, thread, Permission::Write).await?;
        let (mut change, context, row) = self.change_thread(grant, thread).await?;
        require_unresolved(&row)?;
        if let Some(to) = to
            && db::context::filter_eligible_reviewers(&mut *change.tx, context.proposal, &[to]).await?.is_empty()
        {
            return Err(Error::invalid("to", "Choose a team member who can comment."));
        }
        db::threads::assign(&mut change.tx, thread, to).await?;
        end_follow_up(&mut change, thread).await?;
        let authors = authors(&mut *change.tx, &context, i64::MAX).await?;
        pass_turn(&mut change, context.proposal, thread, &authors, ThreadHandover::Assigned).await?;
        change.commit().await
    }
}

/// Refuses a resolved thread, which is no one's turn.
pub(crate) fn require_unresolved(row: &ThreadRow) -> Result<()> {
    if row.resolved.is_some() {
        return Err(Error::conflict("resolved", "This comment is resolved. Reopen it first."));
    }
    Ok(())
}

/// Ends everyone's turn in a thread, and notifies the people whose turn it is now.
pub(crate) async fn pass_turn(
    change: &mut Change,
    proposal: ProposalId,
    thread: ThreadId,
    authors: &[AccountId],
    handover: ThreadHandover,
) -> Result<()> {
    let row = db::threads::find(&mut *change.tx, thread).await?.ok_or_else(|| Error::not_found("thread"))?;
    change.clear_notifications(DoneFilter { reason: Some(InboxReason::Reply), thread: Some(thread), ..DoneFilter::default() }).await?;
    let people: Vec<AccountId> = row.turn_state().whose_turn(authors).into_iter().filter(|account| *account != change.by.account).collect();
    let detail = InboxDetail { quote: Some(row.passage.subject().into()), handed: Some(handover), ..InboxDetail::default() };
    change.notify(&people, Notification { thread: Some(thread), ..change.notification(proposal, InboxReason::Reply, &detail) }).await
}
