//! The reasons that Quorum writes for the proposals that it opens itself.

use crate::decision::MAX_SUMMARY;

/// The file and its authors follow. An erasure masks their names only in a proposal's reason.
pub const FROM_FILE: &str = "Changed in the file ";

/// The revision's number follows.
pub const AFTER_REVISION: &str = "Edits made after revision ";

pub const AFTER_MERGE: &str = "Changes that arrived after the text was merged.";
pub const AFTER_CLOSING: &str = "Changes that arrived after the text was closed.";
pub const UNSAVED: &str = "Changes that could not be saved where they were written.";

/// Whether a merge's summary can start as this reason: a person wrote it, and it is short enough.
pub fn suits_summary(why: &str) -> bool {
    let is_generated = [FROM_FILE, AFTER_REVISION, AFTER_MERGE, AFTER_CLOSING, UNSAVED].iter().any(|start| why.starts_with(start));
    !is_generated && why.chars().count() <= MAX_SUMMARY
}
