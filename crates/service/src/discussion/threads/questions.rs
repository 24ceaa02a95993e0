//! Whose turn a question about the accepted text is. Anybody else's reply answers it, because its authors may have moved on.

use db::context::ProposalContext;
use db::inbox::DoneFilter;
use db::threads::ThreadRow;
use model::debate::Standing;
use model::ids::{AccountId, ThreadId};
use model::inbox::InboxReason;

use super::ask::find_owner;
use crate::Result;
use crate::change::Change;

/// Passes the turn after the caller's reply, and returns whom to notify. Returns `None` if the thread is no such question.
///
/// What is written in a settled thread after the merge is a question too, and leaves the thread resolved.
pub(super) async fn pass_question(
    change: &mut Change,
    context: &ProposalContext,
    row: &ThreadRow,
    authors: &[AccountId],
) -> Result<Option<Vec<AccountId>>> {
    if context.merged_version.is_none() {
        return Ok(None);
    }
    let debate = db::debates::list(&mut *change.tx, context.design, Some(row.id), 1).await?.pop();
    let Some(debate) = debate.filter(|debate| debate.standing != Standing::LeftOpen) else { return Ok(None) };
    let (me, comments) = (change.by.account, db::comments::list_by_threads(&mut *change.tx, &[row.id]).await?);
    let late: Vec<Option<AccountId>> = comments.iter().filter(|comment| comment.at > debate.merged).map(|comment| comment.by.id).collect();
    let mut concerned: Vec<AccountId> = late.iter().flatten().copied().filter(|account| *account != me).collect();
    if late.first().is_some_and(|asker| *asker != Some(me)) {
        if row.resolved.is_none() && row.answered.is_none() {
            db::threads::mark_answered(&mut change.tx, row.id, me, change.at).await?;
        }
        end_question(change, row.id).await?;
        return Ok(Some(concerned));
    }
    if row.resolved.is_none() && row.answered.is_some() {
        db::threads::reopen(&mut change.tx, row.id).await?;
    }
    if concerned.is_empty() {
        concerned.extend(comments.iter().filter_map(|comment| comment.by.id).chain(row.by.id).chain(context.by.id));
        concerned.extend(authors.iter().filter(|_| debate.standing == Standing::Asked));
        concerned.extend(find_owner(&mut *change.tx, context.design).await?);
    }
    concerned.extend(row.turn_state().assignee);
    Ok(Some(concerned))
}

/// Takes a thread of the accepted text off the Home of everyone who was asked.
pub(super) async fn end_question(change: &mut Change, thread: ThreadId) -> Result<()> {
    change.clear_notifications(DoneFilter { reason: Some(InboxReason::Reply), thread: Some(thread), ..DoneFilter::default() }).await
}
