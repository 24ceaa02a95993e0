//! What stands beside an accepted text: the debates that led to it, questions about it, and the changes that are proposed.

use serde::{Deserialize, Serialize};

use super::thread::{Comment, Kind};
use crate::account::Person;
use crate::ids::ThreadId;

/// How a thread relates to the merge of its proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum DebateStatus {
    /// It was resolved before the merge.
    Settled,
    /// It was open at the merge, whose decision says what became of it.
    LeftOpen,
    /// It was started on the accepted text.
    Asked,
}

/// A thread of a merged proposal, as a line beside the accepted text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DebateMark {
    pub thread: ThreadId,
    /// In UTF-16 offsets of the shown version. Empty where the passage was deleted, and `None` if it has no passage there.
    pub place: Option<(u32, u32)>,
    /// The start of its first comment.
    pub words: String,
    pub status: DebateStatus,
    pub resolved: bool,
}

/// A thread of a merged proposal in full.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Debate {
    pub mark: DebateMark,
    pub kind: Kind,
    /// The version that its proposal became.
    pub version: i32,
    /// The text that it was started on.
    pub quote: String,
    /// How its passage changed until the merge, if it did. Sanitised, with `<del>` and `<ins>`.
    pub change: Option<String>,
    /// Oldest first.
    pub comments: Vec<Comment>,
}

/// A passage of the accepted text that an open proposal changes.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ProposedChange {
    /// The 2 in P-2.
    pub proposal: i32,
    pub title: String,
    pub by: Person,
    /// Where the passage starts, as a UTF-16 offset.
    pub at: u32,
}
