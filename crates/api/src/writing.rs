//! Proposals and their live texts.

pub mod conflicts;
pub mod fields;
pub mod proposals;
pub mod texts;
pub mod timelines;
pub mod unsent;
