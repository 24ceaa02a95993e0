//! Whose turn a question about the accepted text is.

use db::context::ProposalContext;
use db::debates::LateComment;
use db::inbox::DoneFilter;
use db::threads::ThreadRow;
use model::debate::DebateStatus;
use model::ids::{AccountId, ThreadId};
use model::inbox::InboxReason;

use super::ask::find_owner;
use crate::Result;
use crate::change::Change;

/// Returns the question that still waits after these comments of a thread.
///
/// A reply answers it if its writer `may_answer`. Anybody else's may only join in, so it counts once the asker has no further question.
pub(super) fn find_waiting(late: &[LateComment], may_answer: impl Fn(Option<AccountId>) -> bool) -> Option<&LateComment> {
    let (mut waiting, mut has_reply): (Option<&LateComment>, bool) = (None, false);
    for comment in late {
        let is_asker = waiting.map(|question| question.by.id == comment.by.id);
        if is_asker == Some(false) && may_answer(comment.by.id) {
            waiting = None;
        } else if comment.question.is_some() {
            (waiting, has_reply) = (Some(comment), false);
        } else if is_asker == Some(false) {
            has_reply = true;
        } else if has_reply {
            waiting = None;
        }
    }
    waiting
}

/// Passes the turn after the caller's reply, and returns whom to notify. Returns `None` in a point of a review that is not settled.
///
/// A question in a settled thread leaves the thread resolved.
pub(super) async fn pass_question(
    change: &mut Change,
    context: &ProposalContext,
    row: &ThreadRow,
    authors: &[AccountId],
) -> Result<Option<Vec<AccountId>>> {
    if context.merged_version.is_none() {
        return Ok(None);
    }
    let debate = db::debates::find(&mut *change.tx, context.design, row.id).await?;
    let Some(debate) = debate.filter(|debate| debate.is_settled || debate.status == DebateStatus::Asked) else { return Ok(None) };
    let (me, late) = (change.by.account, db::debates::list_late(&mut *change.tx, &[row.id]).await?);
    let Some((posted, earlier)) = late.split_last() else { return Ok(None) };
    let owner = find_owner(&mut *change.tx, context.design).await?;
    let comments = db::comments::list_by_threads(&mut *change.tx, &[row.id]).await?;
    let reviewers = comments.iter().filter(|comment| comment.at <= debate.merged).filter_map(|comment| comment.by.id);
    let mut informed: Vec<AccountId> = reviewers.chain(row.by.id.filter(|_| debate.is_settled)).chain(context.by.id).collect();
    informed.extend(owner.into_iter().chain(row.turn_state().assignee));
    let may_answer = |writer: Option<AccountId>| writer.is_some_and(|writer| informed.contains(&writer) || authors.contains(&writer));
    let (was_waiting, is_waiting) = (find_waiting(earlier, may_answer).is_some(), find_waiting(&late, may_answer).is_some());
    let is_asking = is_waiting && posted.question.is_some();
    let mut concerned: Vec<AccountId> = earlier.iter().filter_map(|comment| comment.by.id).filter(|account| *account != me).collect();
    if was_waiting && !is_waiting {
        if row.resolved.is_none() && row.answered.is_none() {
            db::threads::mark_answered(&mut change.tx, row.id, me, change.at).await?;
        }
        end_question(change, row.id).await?;
        return Ok(Some(concerned));
    }
    if is_asking && row.resolved.is_none() && row.answered.is_some() {
        db::threads::reopen(&mut change.tx, row.id).await?;
    }
    let is_new_here = earlier.iter().all(|comment| comment.by.id != Some(me));
    if concerned.is_empty() || (is_new_here && (is_asking || !is_waiting)) {
        concerned.extend(&informed);
        concerned.extend(authors.iter().filter(|_| !debate.is_settled));
    } else if is_asking {
        concerned.extend(owner.into_iter().chain(row.turn_state().assignee));
    }
    Ok(Some(concerned))
}

/// Takes a thread of the accepted text off the Home of everyone who was asked.
pub(super) async fn end_question(change: &mut Change, thread: ThreadId) -> Result<()> {
    change.clear_notifications(DoneFilter { reason: Some(InboxReason::Reply), thread: Some(thread), ..DoneFilter::default() }).await
}
