//! The index of all searches and of related designs. `migrations/0068_ranking.sql` describes its tables.

use serde::{Deserialize, Serialize};

mod lookup;
mod queue;
mod shown;
mod sources;
mod store;

pub use lookup::{IndexPart, Posting, StemRange, TeamIndex, find_team_index, list_postings};
pub use queue::{Claim, DueDesign, claim, count_unindexed_imports, list_due, list_due_among};
pub use shown::{DecisionLine, IndexedDesign, IndexedRemark, list_decision_lines, list_designs, list_remarks};
pub use sources::{
    DecisionSource, DesignSource, DraftSource, ProposalSource, RemarkSource, find_design, find_draft, list_decisions, list_new_remarks,
    list_proposals,
};
pub use store::{DesignEntry, Term, delete_changed_remarks, insert_remark, upsert_design};

/// One of a design's texts or decisions.
#[derive(Debug, Serialize, Deserialize)]
pub struct IndexedText {
    pub place: TextPlace,
    /// Without the lines that an earlier text of the design has.
    pub lines: String,
    /// All lines of the newest open proposal, if it follows an accepted text.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub all_lines: Option<String>,
}

/// Where a text can be read. The serde names are stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum TextPlace {
    Accepted,
    /// The latest text of the open proposal with this number.
    Proposal(i32),
    /// The same of one that was rejected, deferred or closed.
    ClosedProposal(i32),
    /// The decision that created this version.
    Decision(i32),
    /// Why the proposal with this number was rejected or deferred.
    Refusal(i32),
    /// Why the design was superseded or withdrawn.
    End,
}

impl TextPlace {
    /// Returns whether it has words about the design, and not the design's own.
    pub fn is_decision(self) -> bool {
        matches!(self, Self::Decision(_) | Self::Refusal(_) | Self::End)
    }
}
