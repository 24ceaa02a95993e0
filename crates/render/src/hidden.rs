//! Finds what a reader would not see, so that a reviewer is shown all of a text.

pub mod invisible;
pub mod unseen;
