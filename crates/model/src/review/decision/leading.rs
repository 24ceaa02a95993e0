//! The decision that a design's page leads with.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::account::Person;
use crate::ids::ThreadId;
use crate::proposal::ClosedAs;

/// A design's newest decision.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LeadingDecision {
    Accepted(Acceptance),
    /// Nothing is accepted or open, and a proposal was rejected or deferred.
    Refused(Refusal),
}

/// A merge, in short.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Acceptance {
    pub version: i32,
    /// The number of the merged proposal, whose page shows the threads.
    pub proposal: i32,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// What was decided or, if the merge did not say, the proposal's reason. Can be empty.
    pub summary: String,
    /// Whose approvals counted.
    pub approvers: Vec<Person>,
    pub risks: Vec<AcceptedRisk>,
    /// This decision's follow-ups, and those of earlier ones that are not done. Earliest date first.
    pub follow_ups: Vec<FollowUp>,
    /// Whether the caller may tick off follow-ups.
    pub can_tick: bool,
    /// Whether an import accepted it, and no review.
    pub imported: bool,
}

/// A point in spite of which a design was accepted.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct AcceptedRisk {
    pub thread: ThreadId,
    pub words: String,
    /// The name of the person who raised it.
    pub by: String,
    /// Whether its thread has been resolved since.
    pub resolved: bool,
}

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
    pub done: bool,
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
