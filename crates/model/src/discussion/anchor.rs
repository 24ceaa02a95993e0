//! Locating a thread's passage after the text changed: it stays attached, is reattached, or is detached.
//!
//! All offsets are UTF-16 code units.

mod compact;
mod edit;
mod index;
mod markers;
mod outline;
mod place;
mod quoted;
mod replacement;
mod respace;
mod respell;
mod search;
mod surroundings;
mod twins;
mod words;

pub use compact::has_same_characters;
pub use edit::FittedEdit;
pub use index::IndexedText;
use serde::{Deserialize, Serialize};
pub use surroundings::{Surroundings, WHOLE_DIAGRAM};

/// Characters of context stored on each side of a quote.
const CONTEXT_CHARS: usize = 32;

/// A range of text as a pair of encoded Yjs relative positions. Draft suggestions store it as JSON.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AnchorRange {
    /// Encoded with assoc 0, so it sticks to the character after it.
    pub start: Vec<u8>,
    /// Encoded with assoc -1, so it sticks to the character before it.
    pub end: Vec<u8>,
}

/// The text that a thread was started on, with its context.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Passage {
    pub quote: String,
    /// Up to 32 characters before the quote; fewer only at the start of the text.
    pub before: String,
    /// Up to 32 characters after the quote; fewer only at the end of the text.
    pub after: String,
    /// `None` if an older release stored the passage.
    #[serde(default)]
    pub surroundings: Option<Surroundings>,
}

/// Where a passage is in the current text. `to` is exclusive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Placement {
    /// Its stored positions still resolve to text.
    Attached {
        from: u32,
        to: u32,
        /// Whether the text there differs from the quote.
        changed: bool,
    },
    /// Its positions resolve to nothing or to only a part of it, but the quote is found in exactly one place.
    Reattached { from: u32, to: u32 },
    /// It is gone, or matches in several places.
    Detached,
}

impl Placement {
    /// Returns its range, unless it is detached.
    pub fn range(self) -> Option<(u32, u32)> {
        match self {
            Self::Attached { from, to, .. } | Self::Reattached { from, to } => Some((from, to)),
            Self::Detached => None,
        }
    }

    /// Returns its range if that holds the quote.
    pub fn unchanged(self) -> Option<(u32, u32)> {
        self.range().filter(|_| !matches!(self, Self::Attached { changed: true, .. }))
    }
}

impl IndexedText<'_> {
    /// Locates `passage` letter for letter, given the range that its stored positions resolve to.
    ///
    /// A non-empty range is trusted even if its text changed, because people rewrite what they discuss. The whole text is searched only
    /// for an empty or unresolvable range, which cut and paste leaves, and delete and undo on every peer except the peer that undid. If
    /// the passage was typed in several steps, undo can leave a range that only overlaps it. It is then reattached if the quote and both
    /// sides of its context match. No passage moves to one of its twins.
    pub fn locate(&self, resolved: Option<(u32, u32)>, passage: &Passage) -> Placement {
        let current = resolved.and_then(|(from, to)| Some((from, to, self.slice(from, to)?))).filter(|(.., current)| !current.is_empty());
        let found = match current {
            Some((from, to, current)) if current == passage.quote => self.find_swapped((from, to), passage),
            Some((from, to, _)) => self.find_overlapping((from, to), passage),
            None => self.find_moved(passage),
        };
        match (found, current) {
            (Some((from, to)), _) => Placement::Reattached { from, to },
            (None, Some((from, to, current))) => Placement::Attached { from, to, changed: current != passage.quote },
            (None, None) => Placement::Detached,
        }
    }

    /// Returns the passage between two offsets, with its context. Offsets inside a character or past the end round down to a boundary.
    pub fn passage_at(&self, from: u32, to: u32) -> Passage {
        let passage = self.words_at(from, to);
        let position = self.words().position(self.word_range((from, to)));
        let surroundings = self.compact().surroundings(&self.compact_range((from, to)), passage.is_distinctive(), position);
        Passage { surroundings: Some(surroundings), ..passage }
    }

    /// Returns whether a range has the passage's quote and context.
    pub fn has_in_context(&self, (from, to): (u32, u32), passage: &Passage) -> bool {
        let Passage { quote, before, after, .. } = self.words_at(from, to);
        quote == passage.quote && before == passage.before && after == passage.after
    }

    fn words_at(&self, from: u32, to: u32) -> Passage {
        let (text, start) = (self.text, self.byte_offset(from));
        let end = self.byte_offset(to).max(start);
        let (before, after) = (context_before(&text[..start]), context_after(&text[end..]));
        Passage { quote: text[start..end].into(), before: before.into(), after: after.into(), surroundings: None }
    }
}

/// [`IndexedText::locate`] for a single passage.
pub fn locate(text: &str, resolved: Option<(u32, u32)>, passage: &Passage) -> Placement {
    IndexedText::new(text).locate(resolved, passage)
}

/// [`IndexedText::passage_at`] for a single passage.
pub fn passage_at(text: &str, from: u32, to: u32) -> Passage {
    IndexedText::new(text).passage_at(from, to)
}

/// [`IndexedText::slice`] for a single range.
pub fn slice(text: &str, from: u32, to: u32) -> Option<&str> {
    IndexedText::new(text).slice(from, to)
}

fn context_before(head: &str) -> &str {
    &head[head.char_indices().rev().take(CONTEXT_CHARS).last().map_or(0, |(at, _)| at)..]
}

fn context_after(tail: &str) -> &str {
    &tail[..tail.char_indices().nth(CONTEXT_CHARS).map_or(tail.len(), |(at, _)| at)]
}

/// Returns the length in UTF-16 units. Texts are limited to a few MB, so it fits in a `u32`.
pub fn utf16_len(text: &str) -> u32 {
    let units = if text.is_ascii() { text.len() } else { text.chars().map(char::len_utf16).sum() };
    u32::try_from(units).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod spelling_tests;
#[cfg(test)]
mod tests;
