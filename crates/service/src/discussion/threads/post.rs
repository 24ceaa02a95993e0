//! Posts new threads at once, and notifies the authors of all of them together.

use api::points::Posted;
use bus::Hint;
use db::comments::NewComment;
use db::context::ProposalContext;
use db::suggestions::EditRow;
use model::ids::{CommentId, ThreadId};
use model::inbox::InboxDetail;
use model::thread::Kind;
use platform::clock::fresh_id;

use super::locate::LocatedPassage;
use super::mentions::notify_new_mentions;
use super::repeats::{Repeats, find_same_thread};
use super::start::{check_thread_limit, new_row, notify_authors};
use crate::Result;
use crate::change::Change;

/// A thread that is checked and placed.
pub(crate) struct ReadyThread {
    /// The id that the caller chose for the thread and its first comment.
    pub id: Option<ThreadId>,
    pub kind: Kind,
    pub located: LocatedPassage,
    /// Only a suggestion can do without.
    pub body: Option<String>,
    /// What it suggests, if anything.
    pub edits: Vec<EditRow>,
}

/// Returns one result for each thread.
pub(crate) async fn post_threads(
    change: &mut Change,
    context: &ProposalContext,
    threads: &[ReadyThread],
    repeats: Repeats,
) -> Result<Vec<Posted>> {
    let (mut posted, mut new, mut mentioned) = (Vec::new(), Vec::new(), Vec::new());
    for thread in threads {
        if repeats == Repeats::Skip
            && let Some(earlier) = find_same_thread(change, context.proposal, thread).await?
        {
            posted.push(Posted { id: earlier.0, repeated: true });
            continue;
        }
        let id = insert(change, context, thread).await?;
        let more = notify_new_mentions(change, context.proposal, id, &mentioned).await?;
        mentioned.extend(more);
        posted.push(Posted { id: id.0, repeated: false });
        new.push((id, thread));
    }
    if let Some((id, first)) = new.first() {
        let suggestions = new.iter().filter(|(_, thread)| !thread.edits.is_empty()).count();
        let detail = describe_threads(first.located.passage.subject(), new.len() - suggestions, suggestions);
        // A mention says all about one thread, but nothing about the others.
        notify_authors(change, context, *id, &detail, if new.len() == 1 { &mentioned } else { &[] }).await?;
        change.broadcast(Hint::Threads { team: context.team, id: context.proposal });
    }
    Ok(posted)
}

async fn insert(change: &mut Change, context: &ProposalContext, thread: &ReadyThread) -> Result<ThreadId> {
    check_thread_limit(&mut change.tx, context.proposal, 1).await?;
    let id = thread.id.unwrap_or_else(|| ThreadId(fresh_id()));
    let row = new_row(change, context, id, thread.kind, &thread.located).await?;
    db::threads::insert(&mut change.tx, row).await?;
    if !thread.edits.is_empty() {
        db::suggestions::insert(&mut change.tx, id, 1, &thread.edits).await?;
    }
    if let Some(body) = &thread.body {
        let first = CommentId(thread.id.map_or_else(fresh_id, |id| id.0));
        let comment = NewComment { id: first, thread: id, by: change.by.account, body, at: change.at };
        db::comments::insert(&mut change.tx, comment).await?;
    }
    Ok(id)
}

/// Returns the notification's detail for threads that were posted together. `quote` is that of the first.
pub(super) fn describe_threads(quote: &str, comments: usize, suggestions: usize) -> InboxDetail {
    let is_review = comments + suggestions > 1;
    InboxDetail {
        quote: (suggestions == 0).then(|| quote.to_owned()),
        started: comments > 0,
        suggested: suggestions > 0,
        comments: is_review.then_some(comments),
        suggestions: is_review.then_some(suggestions),
        ..InboxDetail::default()
    }
}
