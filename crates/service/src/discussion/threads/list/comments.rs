//! The comments of listed threads, as pages show them.

use std::collections::HashMap;

use model::ids::{AccountId, CommentId, ThreadId};
use model::reaction::ReactionSummary;
use model::thread::Comment;
use render::Targets;

/// Renders the comments and groups them by thread, oldest first.
pub(crate) fn by_thread(
    comments: Vec<db::comments::CommentRow>,
    mut reactions_by_comment: HashMap<CommentId, Vec<ReactionSummary>>,
    viewer: AccountId,
    targets: &Targets,
) -> HashMap<ThreadId, Vec<Comment>> {
    let mut threads: HashMap<ThreadId, Vec<Comment>> = HashMap::new();
    for row in comments {
        let mine = row.by.id == Some(viewer);
        let html = render::comment_with_links(&row.body, targets);
        let reactions = reactions_by_comment.remove(&row.id).unwrap_or_default();
        let db::comments::CommentRow { id, thread, draft, by, body, outcome, at, edited } = row;
        let comment = Comment { id, draft, is_shared: false, by, html, body, at, edited, mine, outcome, reactions, is_provisional: false };
        threads.entry(thread).or_default().push(comment);
    }
    threads
}
