//! The bodies of the REST answers. Clients rely on them, so fields may only be added.

use model::why::{EntryEnding, HistoryEntry, PassageHistory, before_and_after};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use uuid::Uuid;

use crate::rest::{PersonRef, ToSchema, all};
use crate::threads::answers::CommentItem;

/// The passages that have a history.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct PassageList {
    /// In text order. Comments on the whole text come first.
    pub items: Vec<PassageItem>,
}

impl From<Vec<PassageHistory>> for PassageList {
    fn from(passages: Vec<PassageHistory>) -> Self {
        Self { items: all(passages) }
    }
}

/// A sentence, table row or line of code with its history.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct PassageItem {
    /// Its line in the accepted text, starting at 1. Null for a comment on the whole text.
    pub line: Option<usize>,
    /// Its Markdown. Empty where text was deleted, or is proposed to be added.
    pub passage: Option<String>,
    /// Unanswered questions, then open proposals, then the rest, each newest first.
    pub history: Vec<PassageEvent>,
}

impl From<PassageHistory> for PassageItem {
    fn from(PassageHistory { source, entries, .. }: PassageHistory) -> Self {
        let (line, passage) = source.unzip();
        Self { line, passage, history: all(entries) }
    }
}

/// Something that happened to a passage.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct PassageEvent {
    /// `amended`, `proposed` (by an open proposal), `settled` or `left_open` (in a review), `open_question` or `question`.
    pub kind: String,
    pub by: PersonRef,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// The version that its proposal became. Null while that is open.
    pub version: Option<i32>,
    /// 2 for P-2.
    pub proposal: i32,
    /// The proposal's title.
    pub title: String,
    /// Why the words were changed. Null for a thread.
    pub reason: Option<String>,
    /// The changed words among their neighbours, as they were. Null for a thread.
    pub before: Option<String>,
    /// The same, as they became.
    pub after: Option<String>,
    /// Whether a later amendment changed the words that this is about, so that it may no longer hold.
    pub outdated: bool,
    pub thread: Option<Uuid>,
    /// The words that the thread was started on.
    pub quote: Option<String>,
    /// How the point ended. Null unless the kind is `settled` or `left_open`.
    #[serde(default)]
    pub ending: Option<PointEnding>,
    /// Oldest first.
    pub comments: Vec<CommentItem>,
}

/// How a point of a review ended, as plain text.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct PointEnding {
    /// `changed`, `done` (with no known change), `declined`, `disagreed`, `overruled`, `answered`, `agreed` (in a meeting), `withdrawn`,
    /// `settled` (without an answer), `risk` or `follow_up`.
    pub kind: String,
    /// The same for people, such as "Mira kept this".
    pub label: String,
    /// The words that follow the label, such as the author's last answer. They can be empty.
    pub words: String,
    /// What the point's starter said when they gave way.
    pub disagreement: Option<String>,
}

impl From<EntryEnding> for PointEnding {
    fn from(EntryEnding { kind, label, words, disagreement }: EntryEnding) -> Self {
        Self { kind: kind.as_str().into(), label, words, disagreement }
    }
}

impl From<HistoryEntry> for PassageEvent {
    fn from(HistoryEntry { kind, by, at, version, proposal, title, reason, change, is_outdated, thread }: HistoryEntry) -> Self {
        let (before, after) = thread.is_none().then(|| before_and_after(&change)).unzip();
        Self {
            kind: kind.as_str().into(),
            by: by.into(),
            at,
            version,
            proposal,
            title,
            reason: thread.is_none().then_some(reason),
            before,
            after,
            outdated: is_outdated,
            thread: thread.as_ref().map(|thread| thread.id.0),
            quote: thread.as_ref().map(|thread| thread.quote.clone()),
            ending: thread.as_ref().and_then(|thread| thread.ending.clone()).map(Into::into),
            comments: thread.map_or_default(|thread| all(thread.comments)),
        }
    }
}
