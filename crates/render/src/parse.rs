//! Reads a text's source: the parser's setup, and the syntax that the parser does not know.

pub mod embedded;
pub mod front_matter;
pub mod heading_id;
pub mod markdown;
pub mod prompt;
pub mod raw;
