//! The draft threads and replies that are published with the caller's review.

use super::Thread;
use crate::ids::ThreadId;
use crate::sentence::describe_draft_counts;

impl Thread {
    /// Returns whether the thread or any of its replies is a draft of the caller's.
    pub fn has_drafts(&self) -> bool {
        self.draft || self.comments.iter().any(|comment| comment.draft && comment.mine)
    }

    /// Returns the thread's id if it is a draft, or else the id and body of each draft reply.
    pub fn drafts(&self) -> Vec<(ThreadId, Option<String>)> {
        if self.draft {
            // A resolved draft is a withdrawn suggestion.
            return if self.resolved.is_none() { vec![(self.id, None)] } else { Vec::new() };
        }
        let replies = self.comments.iter().filter(|comment| comment.draft && comment.mine);
        replies.map(|reply| (ThreadId(reply.id.0), Some(reply.body.clone()))).collect()
    }
}

/// Describes the drafts that the review will publish: "with 2 comments and 1 suggestion". Empty if there are none.
pub fn describe_drafts(threads: &[Thread]) -> String {
    let comments = threads.iter().flat_map(|thread| &thread.comments).filter(|comment| comment.draft && comment.mine).count();
    let suggests = |thread: &&Thread| thread.draft && thread.suggestion.is_some() && thread.resolved.is_none();
    describe_draft_counts(comments, threads.iter().filter(suggests).count())
}
