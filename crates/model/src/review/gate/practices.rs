//! The checklist's requirement: every high-risk question needs a good answer.

use super::requirements::{met, not_applicable, unmet};
use super::{GateFacts, Requirement, RequirementName};
use crate::sentence::join_with_others;

/// The number of questions that a sentence lists before "and N others".
const MAX_LISTED: usize = 3;

/// Checks that each high-risk question is met or not applicable, and that the architecture does not contradict the answer.
pub(super) fn practices_met(facts: &GateFacts) -> Requirement {
    let name = RequirementName::PracticesMet;
    let Some(questions) = &facts.practices else {
        return not_applicable(name, "This design has no checklist.");
    };
    let mut open: Vec<String> = questions.iter().filter_map(|one| Some(format!("“{}” ({})", one.question.asks, one.blocker()?))).collect();
    if open.is_empty() {
        return met(name, "No high-risk questions are open.");
    }
    let others = open.len().saturating_sub(MAX_LISTED);
    open.truncate(MAX_LISTED);
    let why = format!("High-risk questions still open: {}.", join_with_others(open, others));
    unmet(name, why, "An editor can answer them under “Checklist”.")
}
