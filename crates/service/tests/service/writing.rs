//! Proposals and their live texts.

mod arrivals;
mod authors;
mod conflicts;
mod deletions;
mod fields;
mod log;
mod proposals;
mod read_only;
mod render_cache;
mod stored;
mod timeline;
pub mod unsent;
mod who_wrote;
