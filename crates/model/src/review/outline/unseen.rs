//! Names the sections whose changes a reviewer has not checked.

use serde::Deserialize;

use crate::invisible::spell_out;
use crate::sentence::{join_with_others, truncate_quote};
use crate::thread::Blocks;

/// More would not fit the popover.
const MAX_SECTIONS: usize = 3;

/// A row is spoken whenever it gets the focus. Showing its changes speaks the rest.
const MAX_SPOKEN_CHARS: usize = 600;

/// A change in a comparison.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TextChange {
    pub number: u32,
    /// The heading of its section.
    pub heading: String,
    /// A hash of its words, so that a later edit makes it another change.
    pub key: String,
    pub blocks: Blocks,
    /// What it removes and adds, for screen readers.
    pub words: String,
}

/// Takes each change's number and its section's heading.
pub fn describe_unseen(changes: &[(u32, String)]) -> Option<String> {
    let name = |(_, heading): &(u32, String)| if heading.is_empty() { "the opening text".into() } else { format!("“{heading}”") };
    let mut sections: Vec<String> = changes.iter().map(name).collect();
    sections.dedup();
    let others = sections.len().saturating_sub(MAX_SECTIONS);
    sections.truncate(MAX_SECTIONS);
    let plural = if changes.len() == 1 { "" } else { "s" };
    (!changes.is_empty())
        .then(|| format!("You have not checked {} change{plural}, in {}", changes.len(), join_with_others(sections, others)))
}

/// Returns the words of a row's changes.
pub fn say_changes<'a>(changes: impl Iterator<Item = &'a TextChange>) -> String {
    truncate_quote(&changes.map(|change| change.words.as_str()).collect::<Vec<_>>().join(" "), MAX_SPOKEN_CHARS)
}

/// Returns a heading as a sentence names its section.
pub fn section_name(heading: &str) -> String {
    if heading.is_empty() { "the opening text".into() } else { spell_out(heading) }
}

#[cfg(test)]
mod tests {
    use super::describe_unseen;

    #[test]
    fn unseen_changes_are_named_by_their_sections() {
        let changes: Vec<(u32, String)> = (1..).zip(["", "Goals", "Goals", "Storage", "Rollout", "Risks"].map(String::from)).collect();
        assert_eq!(describe_unseen(&[]), None);
        assert_eq!(describe_unseen(&changes[1..2]).unwrap(), "You have not checked 1 change, in “Goals”");
        assert_eq!(
            describe_unseen(&changes).unwrap(),
            "You have not checked 6 changes, in the opening text, “Goals”, “Storage” and 2 others"
        );
    }
}
