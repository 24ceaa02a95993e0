//! A model and its analysis as drawings, sentences and JSON.

pub mod diagram;
pub(crate) mod layout;
pub(crate) mod neighbourhood;
pub mod overview;
pub mod report;
pub mod sentence;
pub mod tour;
