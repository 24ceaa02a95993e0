//! Revisions, reviews and the decision.

pub mod decisions;
pub mod overrides;
pub mod practices;
pub mod review_requests;
pub mod reviews;
pub mod revisions;
pub mod shares;
pub mod viewed;
