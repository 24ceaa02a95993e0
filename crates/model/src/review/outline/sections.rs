//! The sections that a reviewer can be asked to read, and how long they take.

use super::{OutlineEntry, reading_minutes};

/// A longer list of sections would be no help in choosing, so deeper levels are left out until it is this short.
const MAX_CHOICES: usize = 40;

/// A section's heading and those above it.
pub type Path = Vec<String>;

/// Returns the sections that can be chosen.
pub fn choices(mut outline: Vec<OutlineEntry>) -> Vec<OutlineEntry> {
    outline.retain(|entry| entry.level > 0);
    for depth in (2..6).rev() {
        if outline.len() > MAX_CHOICES {
            outline.retain(|entry| entry.path.len() <= depth);
        }
    }
    outline
}

/// Returns "Everything · 14 min", "Goals · 2 min" or "3 sections · 6 min".
pub fn describe(outline: &[OutlineEntry], sections: &[Path], reads_changes: bool) -> String {
    let named: Vec<&OutlineEntry> = outline.iter().filter(|entry| sections.contains(&entry.path)).collect();
    let is_read = |entry: &&OutlineEntry| named.is_empty() || named.iter().any(|section| entry.path.starts_with(&section.path));
    let only_changes = reads_changes && outline.iter().any(|entry| entry.change.is_some());
    let words = |entry: &OutlineEntry| if only_changes { entry.changed_words } else { entry.words };
    let minutes = reading_minutes(outline.iter().filter(is_read).map(words).sum()).max(1);
    match named[..] {
        [] if outline.is_empty() => String::new(),
        [] => format!("Everything · {minutes} min"),
        [one] => format!("{} · {minutes} min", one.heading),
        _ => format!("{} sections · {minutes} min", named.len()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn entry(path: &[&str], words: u32) -> OutlineEntry {
        OutlineEntry {
            heading: path[path.len() - 1].into(),
            level: 2,
            anchor: None,
            path: path.iter().map(|&heading| heading.into()).collect(),
            from: 0,
            words,
            changed_words: 0,
            wording: String::new(),
            viewed: false,
            is_empty: false,
            change: None,
        }
    }

    #[test]
    fn the_reading_time_counts_subsections_once_and_ignores_sections_that_are_gone() {
        let outline = [entry(&["Goals"], 220), entry(&["Goals", "Later"], 220), entry(&["Rollout"], 440)];
        let of = |paths: &[&[&str]]| describe(&outline, &paths.iter().map(|path| entry(path, 0).path).collect::<Vec<_>>(), true);
        assert_eq!(of(&[&["Goals"]]), "Goals · 2 min");
        assert_eq!(of(&[&["Goals"], &["Goals", "Later"]]), "2 sections · 2 min");
        assert_eq!(of(&[&["Gone"]]), "Everything · 4 min");
    }

    #[test]
    fn whoever_is_shown_the_changes_needs_only_their_time() {
        let changed = OutlineEntry { change: Some(crate::diff::SectionChange::Changed), changed_words: 300, ..entry(&["Goals"], 2200) };
        let outline = [changed, entry(&["Rollout"], 2200)];
        assert_eq!(
            [true, false].map(|reads_changes| describe(&outline, &[], reads_changes)),
            ["Everything · 2 min", "Everything · 20 min"]
        );
    }
}
