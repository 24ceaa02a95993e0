//! A text's words for places that do not show its HTML: lists, search, e-mail, chat and spreadsheets.

pub mod csv;
pub mod first_sentence;
pub mod lines;
pub mod plain;
pub mod rich_text;
pub mod search;
pub mod tasks;
