//! The summary of a request for changes is also a point, so that the authors can answer it.

use bus::Hint;
use db::comments::NewComment;
use db::context::ProposalContext;
use db::threads::NewThreadRow;
use model::anchor::Passage;
use model::ids::{CommentId, ReviewId, ThreadId};
use model::review::Verdict;
use model::thread::Kind;

use super::replies::apply_reply;
use super::{MAX_COMMENTS, MAX_OPEN_THREADS};
use crate::Result;
use crate::change::Change;

/// Replies to the caller's open summary, or starts one. The comment gets the review's id, and the review's own notification announces it.
/// At a limit the summary stays only in the review, which must not fail for that.
pub(crate) async fn post_summary(
    change: &mut Change,
    context: &ProposalContext,
    (review, revision, verdict): (ReviewId, i32, Verdict),
    body: &str,
) -> Result<()> {
    let (&ProposalContext { team, design, proposal, .. }, by, at) = (context, change.by.account, change.at);
    let thread = match db::reviews::list_open_points(&mut *change.tx, proposal, by).await?.pop() {
        Some(open) if db::comments::list_participants(&mut *change.tx, open).await?.1 < MAX_COMMENTS => open,
        None if verdict == Verdict::RequestChanges && db::threads::count_open(&mut *change.tx, proposal).await? < MAX_OPEN_THREADS => {
            let (id, kind, passage) = (ThreadId(review.0), Kind::Question, &Passage::default());
            let new = NewThreadRow { id, team, design, proposal, kind, range: None, passage, revision: Some(revision), by, at };
            db::threads::insert(&mut change.tx, new).await?;
            id
        }
        _ => return Ok(()),
    };
    db::comments::insert(&mut change.tx, NewComment { id: CommentId(review.0), thread, by, body, at }).await?;
    db::reviews::update_point(&mut change.tx, review, thread).await?;
    apply_reply(change, context, thread, None).await?;
    change.broadcast(Hint::Threads { team, id: proposal });
    Ok(())
}
