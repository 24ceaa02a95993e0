//! Revisions, reviews and the decision.

mod guest_answers;
pub mod guest_fixture;
mod guest_links;
