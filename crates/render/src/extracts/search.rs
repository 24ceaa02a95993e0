//! The words of a search, and the snippets that show where they were found.

pub mod fold;
pub mod snippet;
mod terms;
pub mod words;

pub use terms::SearchTerms;
