//! Takes back what a token has posted. Whatever a person has answered, edited or marked stays.

use api::points::{WithdrawComment, WithdrawThread};
use async_trait::async_trait;
use bus::Hint;
use db::comments::CommentRow;
use db::context::ProposalContext;
use db::inbox::{DoneFilter, Notification};
use db::threads::ThreadRow;
use model::account::{Caller, Person};
use model::ids::{AccountId, CommentId, ProposalId, ThreadId};
use model::inbox::InboxReason;
use model::role::Permission;
use model::suggestion::SuggestionState;
use model::thread::{Kind, TurnState};
use model::token::Scope;
use time::{Duration, OffsetDateTime};

use super::MAX_OPEN_THREADS;
use super::notes::refuse_note;
use super::post::describe_threads;
use super::repeats::is_own_token;
use super::replies::turn_after;
use crate::access::{Grant, require_scope};
use crate::change::Change;
use crate::review::reviews::authors;
use crate::writing::state::require_open;
use crate::{Error, Handle, Result, Service};

/// Well within the 30 days for which events show what people have done in a thread.
const MAX_AGE: Duration = Duration::WEEK;

#[async_trait]
impl Handle<WithdrawThread> for Service {
    async fn handle(&self, caller: &Caller, WithdrawThread { thread }: WithdrawThread) -> Result<()> {
        let (grant, _) = self.authorize_thread(caller, thread, Permission::Discuss).await?;
        self.withdraw_words(caller, grant, thread, None).await
    }
}

#[async_trait]
impl Handle<WithdrawComment> for Service {
    async fn handle(&self, caller: &Caller, WithdrawComment { comment }: WithdrawComment) -> Result<()> {
        let (grant, thread, _) = self.authorize_comment(caller, comment, Permission::Discuss).await?;
        self.withdraw_words(caller, grant, thread, Some(comment)).await
    }
}

impl Service {
    /// Deletes a reply or, without one, the thread.
    async fn withdraw_words(&self, caller: &Caller, grant: Grant, thread: ThreadId, reply: Option<CommentId>) -> Result<()> {
        let (mut change, context, row) = self.change_thread(grant, thread).await?;
        require_open(context.state)?;
        let comments = db::comments::list_by_threads(&mut *change.tx, &[thread]).await?;
        let suggestion = db::suggestions::lock(&mut change.tx, thread).await?;
        // A thread goes with the only thing that it says.
        let reply = reply.filter(|reply| suggestion.is_some() || !matches!(&comments[..], [only] if only.id == *reply));
        let is_alone = if let Some(reply) = reply {
            let comment = comments.iter().find(|comment| comment.id == reply).ok_or_else(|| Error::not_found("comment"))?;
            require_own(caller, &comment.by, change.at - comment.at)?;
            comments.last().is_some_and(|last| last.id == reply)
        } else {
            let starter = suggestion.as_ref().map(|suggestion| &suggestion.by).or(comments.first().map(|first| &first.by));
            require_own(caller, starter.unwrap_or(&row.by), change.at - row.created)?;
            // It may be a person's objection from the command line, which their agent must not lift.
            if row.kind == Kind::Blocking && !is_this_token(&mut change, caller, starter.unwrap_or(&row.by)).await? {
                require_scope(caller, Scope::Write)?;
            }
            comments.iter().all(|comment| is_own_token(caller.account, &comment.by))
                && suggestion.is_none_or(|suggestion| suggestion.state == SuggestionState::Open && suggestion.edition == 1)
                && row.answered.is_none()
                && row.assignee.is_none()
        };
        if reply.is_none() {
            refuse_note(&row)?;
        }
        let is_resolved = row.resolved.is_some() && row.kind != Kind::Note;
        if !is_alone || is_resolved || is_taken_up(&mut change, context.proposal, thread, reply).await? {
            return Err(Error::conflict(
                "discussed",
                "Somebody has already acted on this comment, so you cannot take it back. Reply to correct it.",
            ));
        }
        match reply {
            Some(_) => undo_reply(&mut change, &context, &row, &comments).await?,
            None => undo_notifications(&mut change, context.proposal, &row).await?,
        }
        db::withdrawals::delete(&mut change.tx, thread, reply, caller.account).await?;
        change.commit().await
    }
}

fn require_own(caller: &Caller, by: &Person, age: Duration) -> Result<()> {
    if !is_own_token(caller.account, by) {
        return Err(Error::forbidden(
            "This token can only take back comments that a token of the same account posted. To take back a reply, use the reply's id.",
        ));
    }
    if age > MAX_AGE {
        return Err(Error::conflict(
            "too-old",
            "This comment was posted over a week ago, so you cannot take it back. Reply to correct it.",
        ));
    }
    Ok(())
}

/// A row keeps only its token's name.
async fn is_this_token(change: &mut Change, caller: &Caller, by: &Person) -> Result<bool> {
    let mut named = db::tokens::list_by_account(&mut *change.tx, caller.account, change.at).await?;
    named.retain(|token| by.via.as_ref() == Some(&token.name));
    Ok(matches!(&named[..], [only] if caller.token.is_some_and(|used| used.id == only.id)))
}

/// Returns whether a person has reacted to it, changed it, or drafted an answer.
async fn is_taken_up(change: &mut Change, proposal: ProposalId, thread: ThreadId, reply: Option<CommentId>) -> Result<bool> {
    let reactions = db::reactions::list_by_threads(&mut *change.tx, &[thread], change.by.account).await?;
    Ok(reactions.iter().any(|(comment, _)| reply.is_none_or(|reply| reply == *comment))
        || db::drafts::has_reply(&mut *change.tx, thread).await?
        || db::withdrawals::is_touched(&mut *change.tx, proposal, thread, reply).await?)
}

/// Gives the turn back if the last of the comments passed it, and ends the notifications of that comment.
async fn undo_reply(change: &mut Change, context: &ProposalContext, row: &ThreadRow, comments: &[CommentRow]) -> Result<()> {
    let (me, earlier) = (change.by.account, &comments[..comments.len() - 1]);
    let authors = authors(&mut *change.tx, context, i64::MAX).await?;
    match (find_answer(row, earlier, &authors), find_answer(row, comments, &authors)) {
        (None, Some(_)) => db::threads::reopen(&mut change.tx, row.id).await?,
        (Some((by, at)), None) => db::threads::mark_answered(&mut change.tx, row.id, by, at).await?,
        _ => {}
    }
    if earlier.last().map_or(row.by.id, |comment| comment.by.id) != Some(me) {
        change.clear_notifications(DoneFilter { thread: Some(row.id), actor: Some(me), ..DoneFilter::default() }).await?;
    }
    Ok(())
}

/// Returns who answered the point and when, as far as these comments tell.
fn find_answer(row: &ThreadRow, comments: &[CommentRow], authors: &[AccountId]) -> Option<(AccountId, OffsetDateTime)> {
    comments.iter().fold(None, |answer, comment| {
        let Some(by) = comment.by.id else { return answer };
        let before = TurnState { answered: answer.is_some(), ..row.turn_state() };
        turn_after(before, by, comment.outcome, authors).answered.then_some(answer.unwrap_or((by, comment.at)))
    })
}

/// Threads that were posted together share one notification, which goes on for the others.
async fn undo_notifications(change: &mut Change, proposal: ProposalId, row: &ThreadRow) -> Result<()> {
    let mut others = db::threads::list_by_proposal(&mut *change.tx, proposal, MAX_OPEN_THREADS).await?;
    others.retain(|other| other.id != row.id && other.by.id == row.by.id && other.created == row.created);
    let ids: Vec<ThreadId> = others.iter().map(|other| other.id).collect();
    let mut unread = Vec::new();
    for &thread in ids.iter().chain([&row.id]) {
        let filter = DoneFilter { reason: Some(InboxReason::Reply), thread: Some(thread), actor: row.by.id, ..DoneFilter::default() };
        unread.extend(db::inbox::mark_done(&mut change.tx, filter, change.at).await?);
    }
    for &account in &unread {
        change.broadcast(Hint::Inbox { account });
    }
    if let Some(first) = others.last().filter(|_| !unread.is_empty()) {
        let suggestions = db::suggestions::list_by_threads(&mut *change.tx, &ids).await?.len();
        let detail = describe_threads(first.passage.subject(), ids.len() - suggestions, suggestions);
        let notification = change.notification(proposal, InboxReason::Reply, &detail);
        change.notify(&unread, Notification { thread: Some(first.id), at: row.created, ..notification }).await?;
    }
    change.clear_notifications(DoneFilter { thread: Some(row.id), ..DoneFilter::default() }).await
}
