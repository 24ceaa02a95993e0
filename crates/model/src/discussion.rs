//! Threads, suggestions and mentions.

pub mod anchor;
pub mod comment_pictures;
pub mod debate;
pub mod outgoing;
pub mod rail;
pub mod reaction;
pub mod selection;
pub mod suggestion;
pub mod thread;
pub mod unsent_answers;
pub mod why;
