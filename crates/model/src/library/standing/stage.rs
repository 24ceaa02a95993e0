//! The one word on the badge of a design, of one of its decisions, or of a proposal.

use serde::{Deserialize, Serialize};

use super::Standing;
use crate::design::DesignState;
use crate::lifecycle::is_retired;
use crate::proposal::ProposalPage;
use crate::status::Status;

/// Only a [`Standing`] or a proposal's page makes one that calls a design accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(type = "string"))]
pub struct Stage(Word);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
enum Word {
    Draft,
    InReview,
    ChangesRequested,
    Ready,
    /// An open proposal of an ended design.
    Paused,
    Merged,
    Rejected,
    Deferred,
    Closed,
    Accepted,
    Implemented,
    /// A decision that a later one has changed.
    Amended,
    Superseded,
    Withdrawn,
    Moved,
}

/// The meaning of a badge's colour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// Not begun, or over.
    Plain,
    Waiting,
    Blocked,
    Ready,
    /// It holds today.
    Holds,
}

impl Stage {
    /// Returns the stage of a proposal, which says nothing of its design.
    pub fn of_proposal(status: Status) -> Self {
        Self(match status {
            Status::Draft => Word::Draft,
            Status::InReview => Word::InReview,
            Status::ChangesRequested => Word::ChangesRequested,
            Status::Ready => Word::Ready,
            Status::Accepted => Word::Merged,
            Status::Rejected => Word::Rejected,
            Status::Deferred => Word::Deferred,
            Status::Closed => Word::Closed,
        })
    }

    /// Adds what the review of an undecided design has come to, which takes its gate to find out.
    #[must_use]
    pub fn reviewed(self, shown: Status) -> Self {
        if self.0 == Word::InReview && matches!(shown, Status::ChangesRequested | Status::Ready) { Self::of_proposal(shown) } else { self }
    }

    pub fn label(self) -> &'static str {
        match self.0 {
            Word::Draft => "Draft",
            Word::InReview => "In review",
            Word::ChangesRequested => "Changes requested",
            Word::Ready => "Ready",
            Word::Paused => "Paused",
            Word::Merged => "Merged",
            Word::Rejected => "Rejected",
            Word::Deferred => "Deferred",
            Word::Closed => "Closed",
            Word::Accepted => "Accepted",
            Word::Implemented => "Implemented",
            Word::Amended => "Amended",
            Word::Superseded => "Superseded",
            Word::Withdrawn => "Withdrawn",
            Word::Moved => "Moved",
        }
    }

    pub fn tone(self) -> Tone {
        match self.0 {
            Word::InReview => Tone::Waiting,
            Word::ChangesRequested => Tone::Blocked,
            Word::Ready => Tone::Ready,
            Word::Accepted | Word::Implemented => Tone::Holds,
            _ => Tone::Plain,
        }
    }

    fn of_state(state: DesignState) -> Self {
        Self(match state {
            DesignState::Proposed => Word::Draft,
            DesignState::Accepted => Word::Accepted,
            DesignState::Implemented => Word::Implemented,
            DesignState::Superseded => Word::Superseded,
            DesignState::Withdrawn => Word::Withdrawn,
        })
    }
}

impl Standing {
    /// A design without an accepted text has its proposal's status.
    pub fn stage(&self) -> Stage {
        match self.proposal {
            _ if self.moved_to.is_some() => Stage(Word::Moved),
            Some(proposal) if self.state == DesignState::Proposed => Stage::of_proposal(Status::of(proposal, self.closed_as)),
            _ => Stage::of_state(self.state),
        }
    }

    /// Returns what has become of the decision that made a version.
    pub fn stage_of_version(&self, version: i32) -> Stage {
        if version < self.version && self.notice().is_none() { Stage(Word::Amended) } else { self.stage() }
    }

    /// Returns the stage of one of the design's proposals that is not merged.
    pub fn stage_of_proposal(&self, shown: Status) -> Stage {
        unmerged(self.state, self.version, shown)
    }
}

impl ProposalPage {
    pub fn stage(&self) -> Stage {
        match (self.merged_version, self.retired) {
            (Some(_), Some(ended)) => Stage::of_state(ended),
            (Some(version), None) if version < self.version => Stage(Word::Amended),
            (Some(_), None) if !self.archived => Stage(Word::Accepted),
            (_, ended) => unmerged(ended.unwrap_or_default(), self.version, self.status().shown(!self.awaited.is_empty())),
        }
    }

    /// Returns whether it is open while its design is ended, so that it asks nothing of anybody.
    pub fn is_paused(&self) -> bool {
        self.retired.is_some() && self.state.is_open()
    }
}

fn unmerged(design: DesignState, version: i32, shown: Status) -> Stage {
    let is_open = matches!(shown, Status::Draft | Status::InReview | Status::ChangesRequested | Status::Ready);
    match is_retired(design) {
        true if version == 0 => Stage::of_state(design),
        true if is_open => Stage(Word::Paused),
        _ => Stage::of_proposal(shown),
    }
}
