//! Proposals and their live texts.

pub mod proposal;
