//! Suggestions: proposed edits that someone with write access accepts or rejects.

pub mod table_change;
pub mod wording;

use serde::{Deserialize, Serialize};

use super::thread::Anchor;
use crate::account::Person;
use crate::ids::ThreadId;

/// The state of a suggestion.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum SuggestionState {
    Open,
    /// Its edits are in the text. The person who accepted it becomes an author, and the person who suggested it is credited.
    Accepted,
    Rejected,
    Withdrawn,
}

impl SuggestionState {
    const ALL: [Self; 4] = [Self::Open, Self::Accepted, Self::Rejected, Self::Withdrawn];

    /// Returns the value used in the database.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Open => "open",
            Self::Accepted => "accepted",
            Self::Rejected => "rejected",
            Self::Withdrawn => "withdrawn",
        }
    }
}

impl std::str::FromStr for SuggestionState {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|state| state.as_str() == word).ok_or_else(|| format!("“{word}” is not a suggestion state"))
    }
}

/// A suggestion, as part of its thread.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Suggestion {
    pub by: Person,
    /// Whether the caller made it.
    pub mine: bool,
    pub state: SuggestionState,
    /// Incremented whenever its edits change.
    pub edition: i32,
    /// Its edits in text order. They are applied all or none.
    pub edits: Vec<AnchoredEdit>,
}

impl Suggestion {
    /// Returns whether the text of every edit is unchanged since it was suggested, apart from white space.
    pub fn still_applies(&self) -> bool {
        self.edits.iter().all(|edit| matches!(edit.anchor, Anchor::At { changed: false, .. } | Anchor::Whole))
    }
}

/// A single replacement in a suggestion.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct AnchoredEdit {
    /// Its current position; `Whole` if the text was empty.
    pub anchor: Anchor,
    /// The text to replace; while the suggestion is open, with the white space that it has now.
    /// Empty only in an empty text: a pure insertion includes the neighbouring character.
    pub original: String,
    pub replacement: String,
    /// Both texts as they were typed, if the edit still applies and its source has escapes or markers.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub words: Option<(String, String)>,
}

impl AnchoredEdit {
    /// Returns the removed and the added text, without their common leading and trailing words.
    pub fn trimmed(&self) -> (&str, &str) {
        trim(&self.original, &self.replacement)
    }

    /// Like `trimmed`, for people who read no Markdown.
    pub fn trimmed_words(&self) -> (&str, &str) {
        self.words.as_ref().map_or_else(|| self.trimmed(), |(old, new)| trim(old, new))
    }
}

fn trim<'a>(old: &'a str, new: &'a str) -> (&'a str, &'a str) {
    let head = common_prefix_len(old.chars().zip(new.chars()));
    let head = trim_to_word_boundary(head, |at| old[..at].chars().next_back(), |at| [old[at..].chars().next(), new[at..].chars().next()]);
    let (old, new) = (&old[head..], &new[head..]);
    let tail = common_prefix_len(old.chars().rev().zip(new.chars().rev()));
    let tail = trim_to_word_boundary(
        tail,
        |at| old[old.len() - at..].chars().next(),
        |at| [old[..old.len() - at].chars().next_back(), new[..new.len() - at].chars().next_back()],
    );
    (&old[..old.len() - tail], &new[..new.len() - tail])
}

/// Returns the length in bytes of the common prefix.
fn common_prefix_len(pairs: impl Iterator<Item = (char, char)>) -> usize {
    pairs.take_while(|(old, new)| old == new).map(|(same, _)| same.len_utf8()).sum()
}

/// Shrinks `bytes` so that it does not end inside a word. `last` gives the character before an offset, `next` those after it in both texts.
fn trim_to_word_boundary(mut bytes: usize, last: impl Fn(usize) -> Option<char>, next: impl Fn(usize) -> [Option<char>; 2]) -> usize {
    let inside = |char: Option<char>| char.is_some_and(char::is_alphanumeric);
    while let Some(char) = last(bytes).filter(|_| bytes > 0 && inside(last(bytes)) && next(bytes).into_iter().any(inside)) {
        bytes -= char.len_utf8();
    }
    bytes
}

/// A suggestion as the editor sends it. The editor resends all of it on every change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SuggestionInput {
    /// The thread's id. The client generates it, so that sending twice creates one thread.
    pub thread: ThreadId,
    /// An empty list withdraws the suggestion.
    pub edits: Vec<SuggestedEdit>,
    /// Whether to keep it although its passage has changed since it was typed, so that its words are not lost.
    #[serde(default)]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub outdated: bool,
}

/// A single replacement as the editor sends it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SuggestedEdit {
    /// Encoded relative position in base64, assoc 0.
    pub start: String,
    /// Encoded relative position in base64, assoc -1.
    pub end: String,
    /// The text to replace, as the suggester sees it.
    pub original: String,
    pub replacement: String,
}

/// The result of saving a suggestion.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum SuggestionSaveResult {
    /// It is stored durably.
    Kept,
    /// It was already accepted, rejected or withdrawn, so the update was discarded.
    Decided,
    /// The text has changed since the suggester saw it.
    Outdated,
}

/// A byte range of a text and its replacement.
pub type Replacement = (std::ops::Range<usize>, String);

/// Applies suggestions to a text, each entirely or not at all. One that overlaps an earlier one, or itself, is skipped.
pub fn apply_suggestions(text: &str, suggestions: Vec<Vec<Replacement>>) -> String {
    let mut changes: Vec<Replacement> = Vec::new();
    for mut edits in suggestions {
        edits.sort_by_key(|(range, _)| (range.start, range.end));
        let apart = |(one, _): &Replacement| changes.iter().all(|(other, _)| one.end <= other.start || other.end <= one.start);
        if edits.iter().all(apart) && edits.is_sorted_by(|(one, _), (next, _)| one.end <= next.start) {
            changes.extend(edits);
        }
    }
    changes.sort_by_key(|(range, _)| (range.start, range.end));
    let (mut made, mut at) = (String::with_capacity(text.len()), 0);
    for (range, replacement) in changes {
        made.push_str(&text[at..range.start]);
        made.push_str(&replacement);
        at = range.end;
    }
    made.push_str(&text[at..]);
    made
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn edit(original: &str, replacement: &str) -> AnchoredEdit {
        AnchoredEdit { anchor: Anchor::Detached, original: original.into(), replacement: replacement.into(), words: None }
    }

    #[test]
    fn an_edit_is_trimmed_to_the_words_that_differ() {
        for (original, replacement, core) in [
            ("5", "6", ("5", "6")),
            ("five times", "six times", ("five", "six")),
            ("s", " twice s", ("", " twice ")),
            ("twice", "three times", ("twice", "three times")),
            ("a cat sat", "a cart sat", ("cat", "cart")),
            ("a b", "a", (" b", "")),
            ("🦀", "🦀!", ("", "!")),
            ("é", "è", ("é", "è")),
        ] {
            assert_eq!(edit(original, replacement).trimmed(), core, "{original} → {replacement}");
        }
    }

    proptest! {
        #[test]
        fn applying_the_trimmed_edit_gives_the_replacement(original in "[ab🦀]{0,6}", replacement in "[ab🦀]{0,6}") {
            let edit = edit(&original, &replacement);
            let (old, new) = edit.trimmed();
            let places = original.char_indices().map(|(at, _)| at).chain([original.len()]);
            let made = places.filter(|at| original[*at..].starts_with(old));
            let mut made = made.map(|at| format!("{}{new}{}", &original[..at], &original[at + old.len()..]));
            prop_assert!(made.any(|made| made == replacement));
        }

        #[test]
        fn edits_that_do_not_overlap_are_all_applied(parts in prop::collection::vec(("[a-c]{0,4}", "[a-c]{1,3}", "[x-z]{0,3}"), 0..6)) {
            let (mut text, mut made, mut changes) = (String::new(), String::new(), Vec::new());
            for (kept, old, new) in &parts {
                text.push_str(kept);
                made.push_str(kept);
                changes.push((text.len()..text.len() + old.len(), new.clone()));
                text.push_str(old);
                made.push_str(new);
            }
            changes.reverse();
            prop_assert_eq!(apply_suggestions(&text, vec![changes]), made);
        }
    }

    #[test]
    fn a_suggestion_that_overlaps_an_earlier_one_is_skipped_entirely() {
        let (first, second) = (vec![(4..7, "2".into())], vec![(0..3, "1".into()), (5..6, "W".into())]);
        assert_eq!(apply_suggestions("one two", vec![first, second]), "one 2");
    }
}
