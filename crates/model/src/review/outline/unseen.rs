//! Names the sections whose changes a reviewer has not had on the screen.

use crate::sentence::join_with_others;

/// More would not fit the popover.
const MAX_SECTIONS: usize = 3;

/// Takes each change's number and its section's heading. With `only_others`, they are those outside the reviewer's points.
pub fn describe_unseen(changes: &[(u32, String)], only_others: bool) -> Option<String> {
    let name = |(_, heading): &(u32, String)| if heading.is_empty() { "the opening text".into() } else { format!("“{heading}”") };
    let mut sections: Vec<String> = changes.iter().map(name).collect();
    sections.dedup();
    let others = sections.len().saturating_sub(MAX_SECTIONS);
    sections.truncate(MAX_SECTIONS);
    let (plural, outside) = (if changes.len() == 1 { "" } else { "s" }, if only_others { " outside your points" } else { "" });
    (!changes.is_empty())
        .then(|| format!("You have not seen {} change{plural}{outside}, in {}", changes.len(), join_with_others(sections, others)))
}

#[cfg(test)]
mod tests {
    use super::describe_unseen;

    #[test]
    fn unseen_changes_are_named_by_their_sections() {
        let changes: Vec<(u32, String)> = (1..).zip(["", "Goals", "Goals", "Storage", "Rollout", "Risks"].map(String::from)).collect();
        assert_eq!(describe_unseen(&[], true), None);
        assert_eq!(describe_unseen(&changes[1..2], true).unwrap(), "You have not seen 1 change outside your points, in “Goals”");
        assert_eq!(
            describe_unseen(&changes, false).unwrap(),
            "You have not seen 6 changes, in the opening text, “Goals”, “Storage” and 2 others"
        );
    }
}
