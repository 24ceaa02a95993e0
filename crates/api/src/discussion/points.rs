//! A program has no drafts, so it posts the points of a review in one request, and can take a mistake back.

use model::ids::{CommentId, ProposalId, ThreadId};
use model::thread::Kind;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::rest::Route::{Delete, Post};
use crate::rest::{Answer, ToSchema, enums};

operations! {
    /// Starts several threads, all or none, with one notification. Role: commenter. Conflicts: as for [`crate::threads::CommentOnQuote`].
    #[derive(ToSchema)]
    #[schema(as = NewPoints, description = "The comments and suggestions of one review.")]
    PostPoints {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
        #[schema(min_items = 1, max_items = 50)]
        points: Vec<NewPoint>,
    } -> Vec<Posted>, limit: Text, rest: {
        route: Post("/proposals/{id}/points"), id: "post_points", tag: "threads",
        summary: "Start several threads, all or none, with one notification and no verdict. What you have posted before is left out.",
        answer: Answer::json::<Self, PostedList>(201, "The threads"),
        conflicts: Some("`quote-not-found`; `ambiguous-quote`; `passage-changed`; `too-many-threads`; `not-open`; `archived`"),
    };

    /// Deletes the caller's thread, unless a person has taken it up. Role: commenter. Conflicts: `discussed`, `too-old`.
    #[derive(ToSchema)]
    WithdrawThread {
        /// The thread's id
        #[schema(value_type = Uuid)]
        thread: ThreadId,
    } -> (), rest: {
        route: Delete("/threads/{thread}"), id: "withdraw_thread", tag: "threads",
        summary: "Take back a thread that one of your tokens started.",
        conflicts: Some("`discussed`: somebody has taken it up; `too-old`: after a week; `not-open`; `archived`"),
    };

    /// Deletes the caller's comment if it is its thread's last. Role: commenter. Conflicts: `discussed`, `too-old`.
    #[derive(ToSchema)]
    WithdrawComment {
        /// The comment's id
        #[schema(value_type = Uuid)]
        comment: CommentId,
    } -> (), rest: {
        route: Delete("/comments/{comment}"), id: "withdraw_comment", tag: "threads",
        summary: "Take back a thread's last comment, if one of your tokens wrote it.",
        conflicts: Some("`discussed`: somebody has taken it up; `too-old`: after a week; `not-open`; `archived`"),
    };
}

/// A comment or a suggestion.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct NewPoint {
    /// Markdown that occurs exactly once in the live text. Without it, the thread is about the whole proposal.
    #[serde(default)]
    pub quote: String,
    /// Markdown, at most 20,000 characters. It can be empty with a `replacement`.
    pub body: String,
    /// By default `question`. A `replacement` makes it a `suggestion`.
    #[serde(default)]
    #[schema(value_type = Option<enums::ThreadKinds>, inline)]
    pub kind: Option<Kind>,
    /// Words to suggest in place of the `quote`.
    #[serde(default)]
    pub replacement: Option<String>,
}

/// A thread or a comment.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize, ToSchema)]
pub struct Posted {
    pub id: Uuid,
    /// Whether one of your tokens had already posted the same, so that nothing was added.
    pub repeated: bool,
}

/// The threads of one review.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct PostedList {
    /// In the order of the request.
    pub items: Vec<Posted>,
}

impl From<Vec<Posted>> for PostedList {
    fn from(items: Vec<Posted>) -> Self {
        Self { items }
    }
}
