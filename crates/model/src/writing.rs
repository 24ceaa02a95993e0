//! Proposals and their live texts.

pub mod conflict;
pub mod diff;
pub mod invisible;
pub mod proposal;
pub mod save_state;
pub mod stored;
pub mod text_edit;
pub mod timeline;
pub mod unsent;
