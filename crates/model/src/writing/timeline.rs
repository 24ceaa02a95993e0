//! A proposal's timeline: the events in its text, the text at each point, and who wrote each part.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::account::Person;
use crate::revision::ComparisonSide;

/// The kind of a timeline entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TimelineKind {
    /// The current text.
    Now,
    /// An editing session.
    Wrote,
    /// A revision was sent for review.
    Sent,
    /// An older text was restored.
    PutBack,
    /// A suggestion was accepted.
    Suggestion,
    /// A newer accepted version was merged into the proposal.
    Arrived,
    /// The proposal was merged.
    Merged,
    /// The proposal was opened.
    Began,
    /// Held, released, closed, reopened.
    Other,
}

/// A timeline entry.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct TimelineEntry {
    pub kind: TimelineKind,
    /// Empty if Quorum did it or the actor is unknown.
    pub who: Vec<Person>,
    /// The sentence that follows the names: "sent revision 2 of P-1 for review".
    pub what: String,
    /// The start of an editing session.
    #[serde(with = "time::serde::rfc3339::option")]
    pub began: Option<OffsetDateTime>,
    /// The time of the event, or the end of an editing session.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// The text at that point, if it was stored.
    pub text: Option<ComparisonSide>,
    /// The text to compare with to see what this event changed.
    pub before: Option<ComparisonSide>,
}

/// A description of the text at one point on the timeline.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct TimelinePoint {
    /// Its label: "Revision 2".
    pub name: String,
    /// The people who wrote or sent it, if known.
    pub who: Vec<Person>,
    /// The start of an editing session.
    #[serde(with = "time::serde::rfc3339::option")]
    pub began: Option<OffsetDateTime>,
    /// `None` for the current text, or if the time is unknown.
    #[serde(with = "time::serde::rfc3339::option")]
    pub at: Option<OffsetDateTime>,
}

/// The result of restoring an older text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestoreResult {
    /// The previous text, for undo. `None` if the text was already the same and nothing changed.
    pub before: Option<ComparisonSide>,
}

/// A span of text written by one Yjs client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ClientSpan {
    pub client: u64,
    /// The length in UTF-16 units.
    pub units: u32,
}

/// How a span of text got into the proposal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum TextOrigin {
    /// It was typed.
    Wrote,
    /// It comes from the file or template that the text started with.
    Brought,
    /// It comes from an older text that was restored.
    PutBack,
    /// It comes from this person's accepted suggestion.
    Suggested(Person),
    /// It comes from the accepted text.
    Accepted,
    /// It has not reached the server yet, or its author's account is deleted.
    Unknown,
}

/// The author and origin of a part of a passage.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Authorship {
    /// `None` if it was not written in this proposal, or the author is unknown.
    pub who: Option<Person>,
    pub how: TextOrigin,
    /// The length in UTF-16 units.
    pub units: u32,
    /// The earliest time at which it can have been written, if known.
    #[serde(with = "time::serde::rfc3339::option")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<String>"))]
    pub since: Option<OffsetDateTime>,
}
