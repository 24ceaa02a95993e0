//! Design labels: short words, shown with a `#`, that categorise designs and can carry their own merge rules.

use serde::{Deserialize, Serialize};

use super::owner::Owner;
use super::policy::Policy;

/// A team's rules for designs with a label.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Label {
    pub name: String,
    /// Replaces the team's policy for these designs.
    pub policy: Option<Policy>,
    /// The people and groups who are asked to review every such design, and must approve.
    pub owners: Vec<Owner>,
}

/// The maximum number of labels on a design. More would not help to categorise it.
const MAX_LABELS: usize = 10;

/// The maximum length of a label, in characters.
const MAX_LABEL_CHARS: usize = 39;

/// Turns typed labels, with or without `#`, into a sorted list without duplicates. Returns `None` if any is invalid or there are too many.
pub fn parse_labels(typed: &[impl AsRef<str>]) -> Option<Vec<String>> {
    let words = typed.iter().map(|word| word.as_ref().trim().trim_start_matches('#')).filter(|word| !word.is_empty());
    let mut labels: Vec<String> = words.map(str::to_ascii_lowercase).collect();
    labels.sort_unstable();
    labels.dedup();
    let letters = |label: &String| label.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    let is_valid = |label: &String| label.len() <= MAX_LABEL_CHARS && !label.starts_with('-') && letters(label);
    (labels.len() <= MAX_LABELS && labels.iter().all(is_valid)).then_some(labels)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typed_labels_are_normalised() {
        for (text, labels) in [
            ("", Some(&[][..])),
            (" , ", Some(&[])),
            ("billing", Some(&["billing"])),
            ("#PCI, billing pci", Some(&["billing", "pci"])),
            ("two-words", Some(&["two-words"])),
            ("-x", None),
            ("é", None),
            ("a\0b", None),
            ("a b c d e f g h i j k", None),
        ] {
            assert_eq!(
                parse_labels(&text.split([',', ' ']).collect::<Vec<_>>()),
                labels.map(|labels| labels.iter().copied().map(String::from).collect()),
                "{text}"
            );
        }
        assert!(parse_labels(&["a".repeat(39)]).is_some() && parse_labels(&["a".repeat(40)]).is_none());
    }
}
