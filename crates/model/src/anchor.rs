//! Locating a thread's passage after the text changed: it stays attached, is reattached, or is detached.
//!
//! All offsets are UTF-16 code units.

use std::ops::Range;

use serde::{Deserialize, Serialize};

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
    /// Its positions resolve to nothing or to only a part of it, but the quote with its context matches in exactly one place.
    Reattached { from: u32, to: u32 },
    /// It is gone, or matches in several places.
    Detached,
}

/// Locates `passage` in `text`, given the range that its stored positions resolve to.
///
/// A non-empty range is trusted even if its text changed, because people rewrite what they discuss. The whole text is searched only for
/// an empty or unresolvable range, which delete and undo leaves on every peer except the peer that undid. If the passage was typed in
/// several steps, undo can leave a range that only overlaps it. It is then reattached if the quote and both sides of its context match.
pub fn locate(text: &str, resolved: Option<(u32, u32)>, passage: &Passage) -> Placement {
    let current = resolved.and_then(|(from, to)| Some((from, to, slice(text, from, to)?))).filter(|(.., current)| !current.is_empty());
    let found = match current {
        Some((from, to, current)) if current == passage.quote => return Placement::Attached { from, to, changed: false },
        Some((from, to, _)) => {
            let near = overlap_window(text, byte_offset(text, from)..byte_offset(text, to), &passage.quote);
            unique_match(text, near, passage, |before, after| before && after)
        }
        None => unique_match(text, 0..text.len(), passage, |before, after| before || after),
    };
    match (found, current) {
        (Some(start), _) => {
            let from = utf16_len(&text[..start]);
            Placement::Reattached { from, to: from + utf16_len(&passage.quote) }
        }
        (None, Some((from, to, _))) => Placement::Attached { from, to, changed: true },
        (None, None) => Placement::Detached,
    }
}

/// Returns the byte range that contains every occurrence of `quote` that overlaps `range`.
fn overlap_window(text: &str, range: Range<usize>, quote: &str) -> Range<usize> {
    let more = quote.len().saturating_sub(1);
    text.ceil_char_boundary(range.start.saturating_sub(more))..text.floor_char_boundary(range.end + more)
}

/// Returns the passage between two offsets, with its context. Offsets inside a character or past the end round down to a boundary.
pub fn passage_at(text: &str, from: u32, to: u32) -> Passage {
    let start = byte_offset(text, from);
    let end = byte_offset(text, to).max(start);
    let before = text[..start].char_indices().rev().take(CONTEXT_CHARS).last().map_or(start, |(at, _)| at);
    let after = text[end..].char_indices().nth(CONTEXT_CHARS).map_or(text.len(), |(at, _)| end + at);
    Passage { quote: text[start..end].into(), before: text[before..start].into(), after: text[end..after].into() }
}

/// Returns the byte offset of the only match of the quote in `within` that `fits` accepts, given which sides of the context match.
fn unique_match(text: &str, within: Range<usize>, passage: &Passage, fits: fn(bool, bool) -> bool) -> Option<usize> {
    let mut found = None;
    let step = passage.quote.chars().next()?.len_utf8();
    let mut search = within.start;
    // `match_indices` skips overlapping matches, but two overlapping matches are ambiguous too.
    while let Some(at) = text[search..within.end].find(&passage.quote).map(|at| at + search) {
        let (before, after) = context_matches(&text[..at], &text[at + passage.quote.len()..], passage);
        if fits(before, after) && found.replace(at).is_some() {
            return None;
        }
        search = at + step;
    }
    found
}

/// Returns whether the context matches before and after. An empty side was the edge of the text and matches only there.
fn context_matches(head: &str, tail: &str, passage: &Passage) -> (bool, bool) {
    let before = if passage.before.is_empty() { head.is_empty() } else { head.ends_with(&passage.before) };
    let after = if passage.after.is_empty() { tail.is_empty() } else { tail.starts_with(&passage.after) };
    (before, after)
}

/// Returns the text between two offsets, or `None` if they are reversed, past the end or inside a character.
pub fn slice(text: &str, from: u32, to: u32) -> Option<&str> {
    let (start, end) = (byte_offset(text, from), byte_offset(text, to));
    let exact = from <= to && utf16_len(&text[..start]) == from && utf16_len(&text[start..end]) == to - from;
    exact.then(|| &text[start..end])
}

/// Returns the byte offset of the last character boundary at or before a UTF-16 offset.
pub fn byte_offset(text: &str, offset: u32) -> usize {
    let mut seen = 0;
    for (at, c) in text.char_indices() {
        seen += c.len_utf16();
        if seen > offset as usize {
            return at;
        }
    }
    text.len()
}

/// Returns the length in UTF-16 units. Texts are limited to a few MB, so it fits in a `u32`.
fn utf16_len(text: &str) -> u32 {
    u32::try_from(text.chars().map(char::len_utf16).sum::<usize>()).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests;
