//! The scanners and the comparison.

mod compare;
mod random_edits;
mod scan;
