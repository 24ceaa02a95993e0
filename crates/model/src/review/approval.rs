//! Which verdicts are current, and what an approval covers.
//!
//! Under no policy does an approval count for text that the reviewer could not have seen, or for an author's own text.

use serde::{Deserialize, Serialize};

use super::section::Section;
use crate::account::Person;
use crate::ids::AccountId;
use crate::review::Verdict;

mod carry_forward;
mod coverage;
mod uncounted;

pub use carry_forward::{EditorialRevision, carry_forward_source};
pub use coverage::{AcceptedSnapshot, ChangeLocation, Coverage, CoverageInput, compute_coverage, shows_every_change};
pub use uncounted::{Uncounted, UncountedApproval, say_approvals};

/// The parts of a revision that approvals depend on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RevisionSnapshot {
    /// Starts at 1.
    pub number: i32,
    /// The accepted version that reviewers compared it with.
    pub base: i32,
    pub title: String,
    /// SHA-256 over title and text, hex.
    pub content_hash: String,
    pub sections: Vec<Section>,
}

impl RevisionSnapshot {
    /// Returns whether `other` is the same revision, or has the same title, text and sections on the same base. On a later base the same
    /// text would undo what was accepted in between.
    pub fn has_same_content(&self, other: &Self) -> bool {
        self.number == other.number
            || (self.base == other.base && self.content_hash == other.content_hash && self.sections == other.sections)
    }
}

/// What happened to a verdict after it was submitted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VerdictOutcome {
    Active,
    /// The reviewer withdrew it.
    Withdrawn,
    /// An admin dismissed it.
    Dismissed,
    /// The reviewer left the team.
    ReviewerLeft,
    /// It is an approval by someone who currently cannot review.
    Ineligible(IneligibleReason),
}

/// Why a team member cannot review.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum IneligibleReason {
    Viewer,
    Suspended,
    /// The design is restricted to others.
    NoReader,
    /// They approved with a token, and the rules have come to need a browser.
    Token,
    /// They are a machine account, and the rules count only people.
    Machine,
}

impl IneligibleReason {
    /// Returns the words that follow "is" or "was" in a sentence.
    pub fn phrase(self) -> &'static str {
        match self {
            Self::Viewer => "a viewer",
            Self::Suspended => "suspended",
            Self::NoReader => "unable to read this design",
            Self::Token => "required to approve in a browser",
            Self::Machine => "a machine account",
        }
    }
}

impl std::str::FromStr for IneligibleReason {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        match word {
            "viewer" => Ok(Self::Viewer),
            "suspended" => Ok(Self::Suspended),
            "no_reader" => Ok(Self::NoReader),
            _ => Err(format!("“{word}” is not a reason why someone cannot review")),
        }
    }
}

/// A verdict that a reviewer submitted on a revision.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SubmittedVerdict {
    pub by: Person,
    pub revision: i32,
    pub verdict: Verdict,
    pub outcome: VerdictOutcome,
}

impl SubmittedVerdict {
    /// Returns whether this verdict replaces `earlier`, a previous verdict by the same person.
    ///
    /// A comment replaces nothing, and a request for changes replaces everything. An approval replaces verdicts on the same or an older
    /// revision: approving revision 1 does not withdraw a request for changes on revision 2.
    fn replaces(&self, earlier: &Self) -> bool {
        match self.verdict {
            Verdict::Comment => false,
            Verdict::RequestChanges => true,
            Verdict::Approve => self.revision >= earlier.revision,
        }
    }
}

/// Returns whether a later verdict by the same person replaced the verdict at `index`. The list is ordered oldest first.
///
/// A verdict stays replaced even if its replacement is withdrawn. A comment is never replaced.
pub fn is_replaced(submitted: &[SubmittedVerdict], index: usize) -> bool {
    let this = &submitted[index];
    this.verdict != Verdict::Comment
        && this.by.id.is_some()
        && submitted[index + 1..].iter().any(|later| later.by.id == this.by.id && later.replaces(this))
}

/// Returns whether the verdict at `index` is current. The list is ordered oldest first. A deleted account's verdicts are never current.
pub fn is_current(submitted: &[SubmittedVerdict], index: usize) -> bool {
    submitted[index].outcome == VerdictOutcome::Active && submitted[index].by.id.is_some() && !is_replaced(submitted, index)
}

/// Returns the current verdicts, oldest first. Comments are left out because they neither allow nor block a merge.
pub fn current_verdicts(submitted: &[SubmittedVerdict]) -> impl Iterator<Item = &SubmittedVerdict> {
    (0..submitted.len())
        .filter(|&index| submitted[index].verdict != Verdict::Comment && is_current(submitted, index))
        .map(|index| &submitted[index])
}

/// Returns the verdict to show next to a person: their current verdict on the newest revision that has one.
pub fn current_verdict_of(submitted: &[SubmittedVerdict], account: AccountId) -> Option<(Verdict, i32)> {
    let own = current_verdicts(submitted).filter(|submitted| submitted.by.id == Some(account));
    own.max_by_key(|submitted| submitted.revision).map(|submitted| (submitted.verdict, submitted.revision))
}

#[cfg(test)]
mod tests;
