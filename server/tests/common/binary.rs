//! The `quorum` program that tests start.

use std::ffi::OsString;

/// Returns the program that Cargo built, or the one in `QUORUM_BINARY`, so that the tests can prove a release.
pub fn binary() -> OsString {
    std::env::var_os("QUORUM_BINARY").unwrap_or_else(|| env!("CARGO_BIN_EXE_quorum").into())
}
