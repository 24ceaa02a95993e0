//! What admins took off the gate, so that a revision could be merged.

use serde::{Deserialize, Serialize};

use crate::gate::{Override, Requirement, RequirementStatus};

/// An overridden requirement, or a dismissed blocking comment.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Waiver {
    /// "The requirement “Approved” was overridden", to stand before "by Di".
    pub what: String,
    pub how: Override,
}

/// Leaves out an override that the merge no longer needed.
pub fn waivers(gate: &[Requirement]) -> Vec<Waiver> {
    let mut all = Vec::new();
    for Requirement { name, state, overridden, dismissed, .. } in gate {
        for comment in dismissed {
            let what = format!("{}’s blocking comment was dismissed", comment.starter.name);
            all.push(Waiver { what, how: comment.dismissal.clone() });
        }
        // If every blocking comment was dismissed, the override only repeats the last dismissal.
        let own = overridden.clone().filter(|how| dismissed.iter().all(|comment| comment.dismissal != *how));
        if let (RequirementStatus::Overridden, Some(how)) = (state, own) {
            all.push(Waiver { what: format!("The requirement “{}” was overridden", name.title()), how });
        }
    }
    all
}
