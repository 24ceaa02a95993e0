//! The requirement that no blocking comment is open. It is overridden once an admin has dismissed each of them.

use serde::{Deserialize, Serialize};

use super::requirements::{met, not_applicable, unmet};
use super::{GateFacts, Override, Requirement, RequirementName};
use crate::account::Person;
use crate::ids::ThreadId;
use crate::sentence::list_names;

/// A blocking comment that is open, and that an admin has taken off the gate.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct DismissedComment {
    pub thread: ThreadId,
    pub starter: Person,
    pub dismissal: Override,
}

/// Detached threads count too.
pub(super) fn no_blocking_thread(facts: &GateFacts) -> Requirement {
    let name = RequirementName::NoBlockingThread;
    let are_all_dismissed = facts.blocking.is_empty();
    let (count, starters) = if are_all_dismissed {
        (facts.dismissed.len(), list_names(facts.dismissed.iter().map(|comment| &comment.starter)))
    } else {
        (facts.blocking.iter().map(|(_, count)| count).sum(), list_names(facts.blocking.iter().map(|(by, _)| by)))
    };
    let open = match count {
        0 => return met(name, "No blocking comment is open."),
        1 => format!("A blocking comment started by {starters} is open."),
        many => format!("{many} blocking comments are open, started by {starters}."),
    };
    let requirement = if facts.policy.threads_block {
        unmet(name, open, "Only the person who started a blocking comment can resolve it. An admin can dismiss it with a reason.")
    } else {
        not_applicable(name, format!("{open} Under the current rules, this does not block the merge."))
    };
    let overridden = facts.dismissed.last().filter(|_| are_all_dismissed).map(|last| last.dismissal.clone());
    Requirement { overridden, dismissed: facts.dismissed.clone(), ..requirement }
}
