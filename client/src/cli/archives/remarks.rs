//! Holds back a checkout's files that have remarks which Obsidian hides. Such files are sent byte for byte, so the remarks would show.

use archive::{Row, dialect};
use model::file_path::FileKind;

use super::source::Source;

pub const HAS_REMARKS: &str = "It has remarks between %% and %%, which Obsidian hides, so it was not sent. Remove them, or add \
                               --allow-remarks if every reader may see them.";

/// Returns whether the file, as it is sent, has a remark that none of the texts has which Quorum knows already.
pub fn would_publish(source: &Source, row: &Row, known: impl FnOnce() -> Vec<String>) -> bool {
    if !source.is_checkout || FileKind::of(&row.path) != FileKind::Markdown {
        return false;
    }
    // A file that cannot be read is named when it is sent.
    let remarks = dialect::hidden_remarks(&source.text(&row.path).unwrap_or_default());
    if remarks.is_empty() {
        return false;
    }
    let published: Vec<String> = known().iter().flat_map(|text| dialect::hidden_remarks(text)).collect();
    remarks.iter().any(|remark| !published.contains(remark))
}
