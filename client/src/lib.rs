//! Quorum for programs: the commands that work on local files, and the tools of the Model Context Protocol.
//!
//! Both use only the REST API, so the server decides what a token may do. The server's binary includes them.

pub mod api;
pub mod cli;
mod comparison;
mod decided_before;
mod error;
mod invisible;
pub mod io;
pub mod mcp;
pub mod name;
mod overview;
mod paging;
mod report;
mod reviewers;
mod turn;

pub use error::{Error, Result};
