//! The text of a model: reading, completing, formatting and editing it.

pub mod attributes;
pub mod block;
pub mod completion;
pub(crate) mod corrections;
pub(crate) mod decimal;
pub(crate) mod defaults;
pub mod edit;
pub mod format;
pub mod occurrences;
pub mod parse;
pub mod property;
pub mod span;
pub(crate) mod suggest;
pub(crate) mod token;
