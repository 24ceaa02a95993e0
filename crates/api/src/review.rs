//! Revisions, reviews and the decision.

pub mod decision_log;
pub mod practices;
pub mod reviews;
pub mod shares;
pub mod standing;
