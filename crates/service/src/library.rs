//! A team's designs, and the ways to find them.

pub(crate) mod architectures;
pub(crate) mod archives;
mod arrival;
pub(crate) mod designs;
mod edited;
pub(crate) mod help;
pub mod history;
pub(crate) mod labels;
mod listing;
pub(crate) mod maps;
pub(crate) mod pictures;
pub(crate) mod ranking;
pub(crate) mod readers;
pub(crate) mod references;
pub(crate) mod sharing;
pub(crate) mod templates;
