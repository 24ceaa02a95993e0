//! Threads, suggestions and mentions.

pub mod debates;
pub mod suggestions;
pub mod threads;
pub mod why;
