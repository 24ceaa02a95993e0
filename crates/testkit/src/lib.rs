//! What the tests of several crates share. All tests of a program run as threads of one process, and [`test`] gives each what it needs.

#![expect(clippy::missing_panics_doc, reason = "a test fails by panicking")]

pub mod edited_design;
pub mod growth;
pub mod random;
pub mod whole_designs;

#[cfg(feature = "database")]
pub mod commits;
#[cfg(feature = "database")]
pub mod database;
#[cfg(feature = "database")]
pub mod lists;
#[cfg(feature = "database")]
pub mod locks;
#[cfg(feature = "database")]
pub mod outlet;
#[cfg(feature = "database")]
pub mod run;
#[cfg(feature = "database")]
pub mod world;

#[cfg(feature = "database")]
pub use testkit_macros::test;
