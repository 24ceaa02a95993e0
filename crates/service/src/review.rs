//! Revisions, reviews and the decision.

mod decision_log;
pub(crate) mod decisions;
pub(crate) mod gate_input;
pub(crate) mod guests;
pub(crate) mod merge;
pub(crate) mod next_steps;
pub(crate) mod practices;
pub(crate) mod reviewers;
pub(crate) mod reviews;
pub(crate) mod revisions;
pub(crate) mod shares;
mod snapshots;
pub(crate) mod statuses;
