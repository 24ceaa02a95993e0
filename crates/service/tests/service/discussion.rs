//! Threads, suggestions and mentions.

mod accepted_threads;
mod comments;
mod debates;
mod draft_suggestions;
mod drafts;
mod formatting;
mod late_drafts;
mod mentions;
mod places;
mod points;
mod repeated_comments;
mod repeated_suggestions;
mod replacements;
mod respacing;
mod suggestions;
mod threads;
mod twins;
mod why;
