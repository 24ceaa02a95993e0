//! The decisions that authors and approvers are told of.

use serde::{Deserialize, Serialize};

use crate::design::DesignState;
use crate::proposal::ClosedAs;

/// How a proposal or a design ended. The serde names are stored, and `decision_stands` reads them in SQL.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Decided {
    Merged,
    Rejected,
    Deferred,
    Closed,
    Withdrawn,
    Superseded,
}

impl Decided {
    pub fn by_closing(closed_as: Option<ClosedAs>) -> Self {
        match closed_as {
            Some(ClosedAs::Rejected) => Self::Rejected,
            Some(ClosedAs::Deferred) => Self::Deferred,
            None => Self::Closed,
        }
    }

    /// Returns `None` if the state does not retire a design.
    pub fn by_state(state: DesignState) -> Option<Self> {
        match state {
            DesignState::Withdrawn => Some(Self::Withdrawn),
            DesignState::Superseded => Some(Self::Superseded),
            _ => None,
        }
    }

    pub(super) fn sentence(self, revision: &str) -> String {
        match self {
            Self::Merged => format!("merged {revision}"),
            Self::Rejected => "rejected this design".into(),
            Self::Deferred => "deferred this design".into(),
            Self::Closed => "closed it".into(),
            Self::Withdrawn => "withdrew this design".into(),
            Self::Superseded => "marked this design as superseded".into(),
        }
    }
}
