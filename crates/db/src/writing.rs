//! Proposals and their live texts.

pub mod authors;
pub mod checkpoints;
pub mod conflicts;
pub mod context;
pub mod documents;
pub mod field_drafts;
pub mod log;
pub mod proposals;
pub mod returned_edits;
pub mod stored;
pub mod timeline;
