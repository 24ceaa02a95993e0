//! Reads a merged text for words that nobody wrote. Broken markup can cut the three texts so differently that two words run together.

use std::collections::HashSet;

use super::MergedText;

/// Returns whether each word is one of the sides', both with my version of every conflict and with theirs.
pub fn has_only_words_of(merged: &MergedText, sides: [&str; 2]) -> bool {
    let written: HashSet<&str> = sides.into_iter().flat_map(words).collect();
    [&merged.text, &take_theirs(merged)].into_iter().flat_map(|text| words(text)).all(|word| written.contains(word))
}

fn take_theirs(MergedText { text, conflicts }: &MergedText) -> String {
    let (mut taken, mut at) = (String::new(), 0);
    for conflict in conflicts {
        taken.extend([&text[at..conflict.range.start], &conflict.theirs]);
        at = conflict.range.end;
    }
    taken + &text[at..]
}

/// Without digits, because a merge renumbers items and footnotes.
fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_alphabetic()).filter(|word| !word.is_empty())
}
