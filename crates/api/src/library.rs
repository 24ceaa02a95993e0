//! A team's designs, and the ways to find them.

pub mod architectures;
pub mod archives;
pub mod designs;
pub mod help;
pub mod labels;
pub mod maps;
pub mod pictures;
pub mod readers;
pub mod search;
pub mod sharing;
pub mod templates;
