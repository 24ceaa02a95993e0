//! The passages that the editor or the reader highlights.

use serde::Serialize;

use crate::ids::ThreadId;
use crate::suggestion::SuggestionState;

/// A passage to highlight. The editor uses the relative positions and the reader uses the offsets.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ThreadMark<'a> {
    pub id: ThreadId,
    /// A UTF-16 offset in the Markdown source.
    pub from: u32,
    /// Exclusive. Equal to `from` if the passage was deleted.
    pub to: u32,
    /// Comparison only: the passage in the old text.
    pub old: Option<(u32, u32)>,
    /// An encoded relative position in base64, assoc 0.
    pub start: &'a str,
    /// An encoded relative position in base64, assoc -1. At `start` if the passage was deleted.
    pub end: &'a str,
    /// The thread's kind, such as `blocking`, or else `history`.
    pub kind: &'static str,
    pub resolved: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub suggestion: Option<MarkSuggestion<'a>>,
    /// The answer to the passage's follow-up, which the reader shows under a task if the margin has no room.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub answer: Option<String>,
}

/// A thread's suggestion, which the editor shows inline.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct MarkSuggestion<'a> {
    /// Whether the user made the suggestion.
    pub mine: bool,
    pub state: SuggestionState,
    /// Whether the suggestion no longer applied when the page last asked.
    pub outdated: bool,
    /// The edits are accepted or rejected together.
    pub edits: Vec<MarkEdit<'a>>,
}

/// One edit of a suggestion. Its positions are empty if it is detached.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct MarkEdit<'a> {
    pub start: &'a str,
    pub end: &'a str,
    pub original: &'a str,
    pub replacement: &'a str,
}
