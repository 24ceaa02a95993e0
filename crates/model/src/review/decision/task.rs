//! The unticked tasks of a text, which its merge can make follow-ups.

use serde::{Deserialize, Serialize};

use crate::ids::AccountId;

/// A task with its person and date, as a merge offers it and is given it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TaskFollowUp {
    /// The task's words, or some of them.
    pub quote: String,
    /// Which of the tasks with these words is meant, from 1.
    #[serde(default)]
    pub occurrence: Option<usize>,
    pub person: Option<AccountId>,
    /// As `2027-01-31`, in the team's time zone.
    pub due: String,
}

impl TaskFollowUp {
    pub fn is_same_task(&self, other: &Self) -> bool {
        self.quote == other.quote && self.occurrence == other.occurrence
    }
}
