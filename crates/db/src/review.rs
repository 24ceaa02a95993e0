//! Revisions, reviews and the decision.

pub mod decisions;
pub mod overrides;
pub mod practices;
pub mod reading_lists;
pub mod request_notes;
pub mod review_requests;
pub mod reviews;
pub mod revisions;
pub mod shares;
pub mod viewed;
