//! Writes trees as HTML, and keeps the HTML harmless.

pub mod escape;
pub mod sanitise;
pub mod write;
