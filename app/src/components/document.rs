//! The text of a document: the mounted editor or reader, its outline, save status and diff.

pub mod diff_view;
pub mod marks;
pub mod mount_point;
pub mod outline;
pub mod position;
pub mod status_line;
pub mod text_event;
pub mod title;
