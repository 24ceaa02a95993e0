//! Fuzz check that a three-way merge makes up no word, and loses none that a side added.

use std::collections::BTreeSet;

use render::merge_texts;

/// Zero bytes divide the input into pieces, which go in turn to all texts, the base, mine and theirs.
///
/// # Panics
///
/// If an invariant is violated.
pub fn check(bytes: &[u8]) {
    // Texts are stored without carriage returns.
    let input = String::from_utf8_lossy(bytes).replace('\r', "");
    let pieces = || input.split('\0').zip((0..4).cycle());
    let [base, one, other]: [String; 3] =
        [1, 2, 3].map(|own| pieces().filter(|(_, turn)| [0, own].contains(turn)).map(|(piece, _)| piece).collect());
    check_merge([&base, &one, &other]);
    check_merge([&base, &other, &one]);
}

fn check_merge(texts: [&str; 3]) {
    let merged = merge_texts(texts[0], texts[1], texts[2]);
    assert!(merged.conflicts.is_sorted_by(|one, next| one.range.end <= next.range.start), "{texts:?} {merged:?}");
    let mut with_theirs = merged.text.clone();
    for conflict in merged.conflicts.iter().rev() {
        assert_ne!(merged.text[conflict.range.clone()], conflict.theirs, "{texts:?}");
        with_theirs.replace_range(conflict.range.clone(), &conflict.theirs);
    }
    let [base, mine, theirs] = texts.map(words);
    let written = &mine | &theirs;
    for (side, text) in [(&mine, &merged.text), (&theirs, &with_theirs)] {
        let kept = words(text);
        assert_eq!(kept.difference(&written).next(), None, "a word is made up: {texts:?} {merged:?}");
        assert_eq!(side.difference(&base).find(|word| !kept.contains(*word)), None, "a new word is lost: {texts:?} {merged:?}");
    }
}

/// Without digits, because a merge renumbers items and footnotes.
fn words(text: &str) -> BTreeSet<&str> {
    text.split(|letter: char| !letter.is_alphabetic()).filter(|word| !word.is_empty()).collect()
}
