//! A decision's follow-ups, and "no" as a decision.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::account::Person;
use crate::ids::ThreadId;
use crate::proposal::ClosedAs;

/// Something that a person is to do by a date.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct FollowUp {
    pub thread: ThreadId,
    /// The number of the proposal whose page shows the thread.
    pub proposal: i32,
    pub words: String,
    /// `None` if they have left the team, or it was taken from them.
    pub person: Option<Person>,
    /// As `2027-01-31`.
    pub due: String,
    pub overdue: bool,
    /// Whether it is not done and its design has ended. It is then never overdue.
    pub paused: bool,
    pub done: bool,
    /// What it was finished with, as plain text. `None` while it is open, and if it was only ticked off.
    pub answer: Option<super::CommentExcerpt>,
}

/// A proposal that was closed with a "no".
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Refusal {
    pub closed_as: ClosedAs,
    /// The proposal's number.
    pub proposal: i32,
    pub reason: String,
    pub by: Person,
    /// Whether it arrived in this state with an archive.
    pub imported: bool,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}
