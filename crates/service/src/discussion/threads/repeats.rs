//! Finds what a token has already posted. A program sends a request again when it has missed the answer, or has forgotten it.

use db::comments::CommentRow;
use db::suggestions::EditRow;
use db::threads::ThreadRow;
use model::account::Person;
use model::ids::{AccountId, CommentId, ProposalId, ThreadId};
use model::thread::Outcome;

use super::MAX_OPEN_THREADS;
use super::post::ReadyThread;
use crate::Result;
use crate::change::Change;

/// What happens to words that are there already.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Repeats {
    Post,
    Skip,
}

pub(super) fn is_own_token(me: AccountId, by: &Person) -> bool {
    by.id == Some(me) && by.via.is_some()
}

/// Returns the caller's open thread that says the same about the same words.
pub(super) async fn find_same_thread(change: &mut Change, proposal: ProposalId, new: &ReadyThread) -> Result<Option<ThreadId>> {
    let me = change.by.account;
    let is_alike = |row: &&ThreadRow| {
        let is_open = row.resolved.is_none() && !row.detached;
        is_open && row.by.id == Some(me) && row.kind == new.kind && has_same_words(&row.passage.quote, &new.located.passage.quote)
    };
    let rows = db::threads::list_by_proposal(&mut *change.tx, proposal, MAX_OPEN_THREADS).await?;
    let alike: Vec<ThreadId> = rows.iter().filter(is_alike).map(|row| row.id).collect();
    let comments = db::comments::list_by_threads(&mut *change.tx, &alike).await?;
    let edits = db::suggestions::list_edits(&mut *change.tx, &alike).await?;
    let is_same = |thread: &ThreadId| {
        let first = comments.iter().find(|comment| comment.thread == *thread);
        let suggested = edits.iter().filter(|(of, _)| of == thread).map(|(_, edit)| replacement(edit));
        new.body.as_ref().is_none_or(|body| first.is_some_and(|first| says(first, me, body)))
            && suggested.eq(new.edits.iter().map(replacement))
    };
    Ok(alike.into_iter().find(is_same))
}

/// Returns the caller's reply that says the same, if it is the last in the thread.
pub(super) async fn find_same_reply(
    change: &mut Change,
    thread: &ThreadRow,
    (body, outcome): (&str, Option<Outcome>),
) -> Result<Option<CommentId>> {
    // A point that was handed back without a word needs its answer again.
    if outcome.is_some() && thread.answered.is_none() {
        return Ok(None);
    }
    find_last_reply(change, thread.id, (body, outcome)).await
}

/// Returns the thread's last comment, if the caller has said the same in it.
pub(super) async fn find_last_reply(
    change: &mut Change,
    thread: ThreadId,
    (body, outcome): (&str, Option<Outcome>),
) -> Result<Option<CommentId>> {
    let comments = db::comments::list_by_threads(&mut *change.tx, &[thread]).await?;
    let same = comments.last().filter(|last| last.outcome == outcome && says(last, change.by.account, body));
    Ok(same.map(|comment| comment.id))
}

fn says(comment: &CommentRow, me: AccountId, body: &str) -> bool {
    is_own_token(me, &comment.by) && comment.body.lines().eq(body.lines())
}

fn has_same_words(one: &str, other: &str) -> bool {
    one.split_whitespace().eq(other.split_whitespace())
}

fn replacement(edit: &EditRow) -> &str {
    &edit.replacement
}
