//! Revisions, reviews and the decision.

pub mod comment_times;
pub mod decision_log;
pub mod decisions;
pub mod gates;
pub mod next_steps;
pub mod overrides;
pub mod practices;
pub mod reading_lists;
pub mod request_notes;
pub mod review_requests;
pub mod reviews;
pub mod revisions;
pub mod shares;
pub mod statuses;
pub mod viewed;
