//! The stored form of a decision's gate. Rows are never rewritten, so older rows without a `state` must stay readable.

use model::gate::{DismissedComment, Override, Requirement, RequirementName, RequirementStatus};
use serde::{Deserialize, Serialize};

/// One requirement of a decision's gate.
#[derive(Debug, Serialize, Deserialize)]
pub(super) struct StoredRequirement {
    name: RequirementName,
    /// The outcome in the rows that have no `state`.
    #[serde(skip_serializing_if = "Option::is_none")]
    met: Option<bool>,
    state: Option<RequirementStatus>,
    why: String,
    who: String,
    overridden: Option<Override>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    dismissed: Vec<DismissedComment>,
}

impl StoredRequirement {
    pub fn new(requirement: &Requirement) -> Self {
        let Requirement { name, state, why, who, overridden, dismissed, .. } = requirement.clone();
        Self { name, met: None, state: Some(state), why, who, overridden, dismissed }
    }

    pub fn into_requirement(self) -> Requirement {
        let Self { name, met, state, why, who, overridden, dismissed } = self;
        Requirement {
            name,
            state: state.unwrap_or(if met == Some(true) { RequirementStatus::Met } else { RequirementStatus::Unmet }),
            why,
            who,
            overridden,
            dismissed,
            until: None,
        }
    }
}
