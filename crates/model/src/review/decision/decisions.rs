//! A design's decisions: the first, and what every later merge has added.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::{Correction, Disagreement, FollowUp, Refusal, Waiver};
use crate::account::Person;
use crate::ids::{RiskId, ThreadId};
use crate::origin::ImportFacts;
use crate::standing::{Source, Standing};

/// All of a design's decisions, added up. Empty while nothing is decided.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Decisions {
    /// What they come to today.
    pub standing: Standing,
    /// `None` while nothing is accepted.
    pub first: Option<FirstDecision>,
    /// Set while nothing is accepted or open, and a proposal was rejected or deferred.
    pub refusal: Option<Refusal>,
    /// Set if the design came with an archive.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub imported: Option<ImportFacts>,
    /// Those of every merge, retired ones too. Oldest first.
    pub risks: Vec<Risk>,
    /// Those of every merge, retired ones too. Oldest first.
    pub disagreements: Vec<Disagreement>,
    /// Those of every merge, done ones too. Earliest date first.
    pub follow_ups: Vec<FollowUp>,
    /// Newest first.
    pub amendments: Vec<Amendment>,
    /// The newest words for the whole decision. `None` if nobody has written any.
    pub summary: Option<Summary>,
    /// Of all summaries, oldest first.
    pub corrections: Vec<Correction>,
    /// The other members whose approvals counted in any merge, and who can still review the design.
    pub approvers: Vec<Person>,
    /// Whether the caller may tick off follow-ups.
    pub can_tick: bool,
    /// Whether the caller may retire risks and disagreements, and change summaries and follow-ups.
    pub can_retire: bool,
}

impl Decisions {
    pub fn is_decided(&self) -> bool {
        self.first.is_some() || self.refusal.is_some()
    }

    /// Returns the decision or the summary that has the leading words, or `None` while nothing is accepted.
    pub fn lead(&self) -> Option<Lead<'_>> {
        match self.standing.words.as_ref()?.source {
            Source::Decision => self.first.as_ref().map(Lead::First),
            Source::Summary => self.summary.as_ref().map(Lead::Summary),
            Source::Amendment => self.amendments.first().map(Lead::Amendment),
            Source::Closing => None,
        }
    }
}

/// What a reader of an accepted design sees first.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Lead<'a> {
    First(&'a FirstDecision),
    Summary(&'a Summary),
    /// Nobody has said whether the summary still holds after this amendment.
    Amendment(&'a Amendment),
}

impl Lead<'_> {
    /// Says who wrote its words. Empty without words, or if an import brought them.
    pub fn credit(self) -> String {
        match self {
            Self::First(FirstDecision { credit, .. }) | Self::Amendment(Amendment { credit, .. }) => credit.clone(),
            Self::Summary(summary) => summary.credit(),
        }
    }
}

/// What holds for a design as of one version, in one person's words. No approval covers those words.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Summary {
    pub version: i32,
    pub words: String,
    /// Who wrote the words.
    pub by: Person,
    /// Who said that earlier words still hold. `None` if the words are new.
    pub confirmed_by: Option<Person>,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

impl Summary {
    /// Returns "Summary by Mira" or "Summary by Mira, confirmed by Noor".
    pub fn credit(&self) -> String {
        let other = self.confirmed_by.as_ref().filter(|other| **other != self.by);
        format!("Summary by {}{}", self.by.signature(), other.map_or_default(|other| format!(", confirmed by {}", other.signature())))
    }
}

/// The merge that accepted a design.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct FirstDecision {
    pub version: i32,
    /// What was decided or, if the merge did not say, the proposal's reason. Can be empty.
    pub summary: String,
    /// Who wrote those words, as [`super::credit`] says it. Empty without words, or if an import accepted the text.
    pub credit: String,
    /// Whose approvals counted.
    pub approvers: Vec<Person>,
    /// Who wrote the merged revision.
    pub authors: Vec<Person>,
    /// The asked reviewers whose verdict the merge did not wait for.
    pub awaited: Vec<Person>,
    pub waivers: Vec<Waiver>,
    /// Whether an import or a move accepted it, and no review.
    pub imported: bool,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

/// A later merge.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Amendment {
    pub version: i32,
    /// The merged proposal's number.
    pub proposal: i32,
    /// The merged proposal's title.
    pub title: String,
    /// What changed and why or, if the merge did not say, the proposal's reason. Can be empty.
    pub summary: String,
    /// Who wrote those words, as [`super::credit`] says it. Empty without words, or if an import accepted the text.
    pub credit: String,
    /// Who proposed it.
    pub by: Person,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// Whose approvals counted.
    pub approvers: Vec<Person>,
    /// Who wrote the merged revision.
    pub authors: Vec<Person>,
    /// The asked reviewers whose verdict the merge did not wait for.
    pub awaited: Vec<Person>,
    pub waivers: Vec<Waiver>,
}

impl Amendment {
    /// Returns the summary or the reason, or else the title.
    pub fn words(&self) -> &str {
        if self.summary.is_empty() { &self.title } else { &self.summary }
    }
}

/// Something in spite of which a text was accepted.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Risk {
    pub id: RiskId,
    pub words: String,
    /// The name of the person who raised or added it. Empty if it moved here with the design.
    pub by: String,
    /// The name of the person who merged. Empty if the risk moved here with the design.
    pub accepted_by: String,
    /// The version whose merge accepted it.
    pub version: i32,
    /// The number of that merge's proposal, whose page shows the thread.
    pub proposal: i32,
    /// `None` if it was added at the merge.
    pub thread: Option<ThreadId>,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    pub retired: Option<Retirement>,
}

impl Risk {
    /// Returns "Raised by Fay, accepted by Mira".
    pub fn credit(&self) -> String {
        match (self.by.as_str(), self.accepted_by.as_str()) {
            ("", _) => String::new(),
            (by, accepter) if by == accepter => format!("Raised and accepted by {by}"),
            (by, accepter) => format!("Raised by {by}, accepted by {accepter}"),
        }
    }
}

/// Who said that a risk no longer applies, when and why.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Retirement {
    pub by: Person,
    /// Empty if its thread was resolved before risks could be retired.
    pub reason: String,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}
