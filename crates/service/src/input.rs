//! Checks of what people type, and cursors of lists.

pub mod addresses;
pub mod identifiers;
pub mod keyset;
