//! Tests of a reader's share on an outline of four levels.

use super::*;
use crate::diff::SectionChange;

/// Every section takes two minutes, and every change one.
fn outline(changed: &[&str]) -> Vec<OutlineEntry> {
    let entry = |path: &str| {
        let path: Vec<String> = path.split('/').map(String::from).collect();
        let heading = path[path.len() - 1].clone();
        let change = changed.contains(&heading.as_str()).then_some(SectionChange::Changed);
        OutlineEntry {
            level: u8::try_from(path.len()).unwrap(),
            anchor: Some(heading.clone()),
            heading,
            path,
            from: 0,
            words: 440,
            changed_words: if change.is_some() { 220 } else { 0 },
            wording: String::new(),
            viewed: false,
            is_empty: false,
            change,
        }
    };
    ["T", "T/a", "T/a/b", "T/a/b/c", "T/a/d", "T/a/d/e", "T/f"].map(entry).into()
}

fn label(changed: &[&str], asked: &[&str]) -> String {
    Share::of(&outline(changed), &asked.iter().map(ToString::to_string).collect::<Vec<_>>()).describe(true)
}

#[test]
fn two_levels_below_the_title_are_shown_and_whatever_changed_or_was_asked_for() {
    let folded = |changed: &[&str], asked: &[String]| Vec::from_iter(folded_at_first(&outline(changed), asked));
    assert_eq!(folded(&[], &[]), ["b", "c", "d", "e"]);
    assert_eq!(folded(&["c"], &["e".into()]), ["c", "e"]);
}

#[test]
fn a_title_without_text_gets_no_row() {
    let mut outline = outline(&[]);
    (outline[0].heading, outline[0].words) = ("KEP-1040: Fairness".into(), 3);
    assert_eq!(listed_sections(&outline).len(), 6);
    assert_eq!(Vec::from_iter(folded_at_first(&outline, &[])), ["b", "c", "d", "e"]);
}

#[test]
fn the_count_and_the_minutes_are_those_of_the_readers_share() {
    assert_eq!(label(&[], &[]), "0 of 5 viewed · 14 min to read");
    assert_eq!(label(&[], &["b", "f"]), "0 of 2 for you viewed · 6 min");
    assert_eq!(label(&["c", "e", "f"], &[]), "0 of 3 changes viewed · 3 min");
    assert_eq!(label(&["c", "e", "f"], &["b"]), "0 of 1 for you viewed · 1 min");
    assert_eq!(label(&["f"], &["b"]), "0 of 1 change viewed · 1 min", "nothing changed in their section");
    assert_eq!(Share::of(&outline(&["c", "f"]), &[]).describe(false), "2 sections changed");
}
