//! Proposals and their live texts.

pub(crate) mod conflicts;
pub(crate) mod edits;
pub(crate) mod field_drafts;
pub(crate) mod pictures;
pub(crate) mod proposals;
pub(crate) mod state;
pub mod texts;
pub(crate) mod timelines;
pub(crate) mod unsent;
pub(crate) mod warm_up;
