//! Threads, suggestions and mentions.

pub mod anchor;
pub mod debate;
pub mod reaction;
pub mod suggestion;
pub mod thread;
pub mod why;
