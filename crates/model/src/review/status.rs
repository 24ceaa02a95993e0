//! A proposal's status: the one word for it in every list, row and bar.

use serde::{Deserialize, Serialize};

use crate::proposal::{ClosedAs, ProposalState};

/// Computed from the state, the reviews and the gate, and never stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Status {
    Draft,
    InReview,
    /// A current review requests changes on the newest revision.
    ChangesRequested,
    /// The gate is met, and the text was not edited since.
    Ready,
    Accepted,
    Rejected,
    Deferred,
    Closed,
}

impl Status {
    /// Returns the status without regard to reviews.
    pub fn of(state: ProposalState, closed_as: Option<ClosedAs>) -> Self {
        match (state, closed_as) {
            (ProposalState::Draft, _) => Self::Draft,
            (ProposalState::InReview, _) => Self::InReview,
            (ProposalState::Merged, _) => Self::Accepted,
            (ProposalState::Closed, Some(ClosedAs::Rejected)) => Self::Rejected,
            (ProposalState::Closed, Some(ClosedAs::Deferred)) => Self::Deferred,
            (ProposalState::Closed, None) => Self::Closed,
        }
    }

    /// Adds what the review has come to. Ready wins, because a team's rules can allow a merge over a request for changes.
    #[must_use]
    pub fn reviewed(self, ready: bool, changes_requested: bool) -> Self {
        match self {
            Self::InReview if ready => Self::Ready,
            Self::InReview if changes_requested => Self::ChangesRequested,
            status => status,
        }
    }

    /// Returns the status that pages and messages show. People come before the gate, so a proposal that awaits a review is not Ready.
    #[must_use]
    pub fn shown(self, is_awaited: bool) -> Self {
        if self == Self::Ready && is_awaited { Self::InReview } else { self }
    }

    /// Returns the label shown to users.
    pub fn label(self) -> &'static str {
        match self {
            Self::Draft => "Draft",
            Self::InReview => "In review",
            Self::ChangesRequested => "Changes requested",
            Self::Ready => "Ready",
            Self::Accepted => "Accepted",
            Self::Rejected => "Rejected",
            Self::Deferred => "Deferred",
            Self::Closed => "Closed",
        }
    }
}
