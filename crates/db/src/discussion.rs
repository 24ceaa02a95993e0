//! Threads, suggestions and mentions.

pub mod anchors;
pub mod answer_changes;
pub mod comment_versions;
pub mod comments;
pub mod debates;
pub mod drafts;
pub mod mentions;
pub mod reactions;
pub mod suggestions;
pub mod threads;
pub mod why;
pub mod withdrawals;
