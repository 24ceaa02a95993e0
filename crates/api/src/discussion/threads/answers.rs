//! The bodies of the REST answers. Clients rely on them, so fields may only be added.

use model::ids::ThreadId;
use model::suggestion::Suggestion;
use model::thread::{Anchor, Comment, LocatedThread};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use uuid::Uuid;

use crate::rest::{PersonRef, ToSchema, all, enums};

/// A new thread.
#[derive(Serialize, ToSchema)]
pub struct Created {
    id: Uuid,
}

impl From<ThreadId> for Created {
    fn from(id: ThreadId) -> Self {
        Self { id: id.0 }
    }
}

/// A proposal's threads.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ThreadList {
    /// In text order, detached threads last. At most 500.
    pub items: Vec<ThreadItem>,
}

impl From<Vec<LocatedThread>> for ThreadList {
    fn from(threads: Vec<LocatedThread>) -> Self {
        Self { items: all(threads) }
    }
}

/// A thread with its comments.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ThreadItem {
    pub id: Uuid,
    #[schema(value_type = enums::ShownThreadKinds, inline)]
    pub kind: String,
    /// `open`, `answered` (it waits for the person who started it) or `resolved`.
    pub state: String,
    /// Whether it is the turn of the token's account.
    pub your_turn: bool,
    /// The passage as it was when the thread began. Empty if the thread is about the whole proposal.
    pub quote: String,
    /// The passage as the live text has it now. Null without a place.
    pub passage: Option<String>,
    /// The passage's first line in the live text, starting at 1. Null without a place.
    pub line: Option<usize>,
    /// The heading above the passage. Null without a place, and before the first heading.
    pub section: Option<String>,
    /// The paragraph around the passage. A long one is cut, which `…` marks. Null without a place.
    pub paragraph: Option<String>,
    /// Whether its passage is no longer in the text, and nothing has taken its place.
    pub detached: bool,
    /// The revision that it was started on.
    pub revision: Option<i32>,
    pub resolved_by: Option<PersonRef>,
    pub assignee: Option<PersonRef>,
    /// The date of a follow-up, such as `2027-01-31`.
    pub due: Option<String>,
    pub suggestion: Option<SuggestionItem>,
    /// Oldest first.
    pub comments: Vec<CommentItem>,
}

impl ThreadItem {
    pub fn is_note(&self) -> bool {
        self.kind == model::thread::Kind::Note.as_str()
    }

    /// Returns whether it is a note to reviewers that somebody has replied to.
    pub fn is_note_with_replies(&self) -> bool {
        self.is_note() && self.comments.len() > 1
    }
}

impl From<LocatedThread> for ThreadItem {
    fn from(LocatedThread { thread, place, section, paragraph }: LocatedThread) -> Self {
        let (line, passage) = place.unzip();
        let state = match (&thread.resolved, &thread.answered) {
            (Some(_), _) => "resolved",
            (None, Some(_)) => "answered",
            (None, None) => "open",
        };
        Self {
            id: thread.id.0,
            kind: thread.kind.as_str().into(),
            state: state.into(),
            your_turn: thread.yours,
            quote: thread.quote,
            passage,
            line,
            section,
            paragraph,
            detached: thread.anchor == Anchor::Detached,
            revision: thread.revision,
            resolved_by: thread.resolved.map(|resolved| resolved.by.into()),
            assignee: thread.assignee.map(PersonRef::from),
            due: thread.due,
            suggestion: thread.suggestion.map(SuggestionItem::from),
            comments: all(thread.comments),
        }
    }
}

/// The edits that a thread suggests.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct SuggestionItem {
    pub by: PersonRef,
    /// `open`, `accepted`, `rejected` or `withdrawn`.
    pub state: String,
    /// Pass it to accept or reject exactly these edits.
    pub edition: i32,
    /// Whether every passage is unchanged, so that it can be accepted.
    pub applies: bool,
    pub edits: Vec<crate::texts::TextEdit>,
}

impl From<Suggestion> for SuggestionItem {
    fn from(suggestion: Suggestion) -> Self {
        let applies = suggestion.still_applies();
        let Suggestion { by, state, edition, edits, .. } = suggestion;
        let edits = edits.into_iter().map(|edit| crate::texts::TextEdit { old: edit.original, new: edit.replacement }).collect();
        Self { by: by.into(), state: state.as_str().into(), edition, applies, edits }
    }
}

/// A comment in a thread.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct CommentItem {
    pub id: Uuid,
    pub by: PersonRef,
    /// Markdown. It can be empty if there is an outcome.
    pub body: String,
    /// `done`, `wont_do`, `not_yet` or `disagree`; from a meeting `agreed`, `risk`, `follow_up` or `parked`.
    pub outcome: Option<String>,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    #[serde(with = "time::serde::rfc3339::option")]
    pub edited: Option<OffsetDateTime>,
}

impl From<Comment> for CommentItem {
    fn from(Comment { id, by, body, outcome, at, edited, .. }: Comment) -> Self {
        Self { id: id.0, by: by.into(), body, outcome: outcome.map(|outcome| outcome.as_str().into()), at, edited }
    }
}
