//! Revisions, reviews and the decision.

pub mod decision;
pub mod decision_log;
