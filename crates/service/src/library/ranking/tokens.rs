//! Splits texts and queries into the tokens that the index holds. Pure.

use std::ops::Range;

use render::search::fold::fold;
use render::search::words::{self, is_unspaced};

/// Longer words, such as hashes, are told apart by their start.
const MAX_WORD_CHARS: usize = 40;

/// Returns the words of a text, where `C++`, `C#` and `10.42.7.19` are one each, and so is a run of letters without spaces.
fn split_words(text: &str) -> impl Iterator<Item = Range<usize>> {
    let mut rest = words::split(text).peekable();
    std::iter::from_fn(move || {
        let mut word = rest.next()?;
        let is_digit = |sign: char| sign.is_ascii_digit();
        while text[..word.end].ends_with(is_digit) && text[word.end..].strip_prefix('.').is_some_and(|after| after.starts_with(is_digit)) {
            word.end = rest.next()?.end;
        }
        if word.len() == 1 && text[word.start..].starts_with(char::is_alphabetic) {
            word.end += ["++", "#"].into_iter().find(|sign| text[word.end..].starts_with(sign)).map_or(0, str::len);
        }
        Some(word)
    })
}

/// Returns the words, but for a run without spaces, each stretch of up to `width` letters that begins at one of its letters.
fn split_runs(text: &str, width: usize) -> impl Iterator<Item = Range<usize>> {
    split_words(text).flat_map(move |word| {
        let run = if text[word.start..].starts_with(is_unspaced) { &text[word.clone()] } else { "" };
        let first = word.start;
        let stretches = run.char_indices().map(move |(at, _)| {
            let length: usize = run[at..].chars().take(width).map(char::len_utf8).sum();
            first + at..first + at + length
        });
        run.is_empty().then_some(word).into_iter().chain(stretches)
    })
}

/// Returns the tokens of a text. Finding the words of a script without spaces would take a dictionary, so its tokens are pairs of letters.
pub(super) fn split(text: &str) -> impl Iterator<Item = Range<usize>> {
    split_runs(text, 2)
}

/// Returns what a phrase is compared by: words, and single letters of scripts without spaces.
pub(super) fn split_for_phrases(text: &str) -> impl Iterator<Item = Range<usize>> {
    split_runs(text, 1)
}

/// Folds a token. A number loses its leading zeros, and a version its `v`.
pub(super) fn normalise(token: &str) -> String {
    let mut word = fold(token);
    word.truncate(word.char_indices().nth(MAX_WORD_CHARS).map_or(word.len(), |(end, _)| end));
    if word.bytes().all(|byte| byte.is_ascii_digit()) {
        word.drain(..word.find(|digit: char| digit != '0').unwrap_or(word.len().saturating_sub(1)));
    } else if word.starts_with('v') && word.contains('.') && word[1..].starts_with(|digit: char| digit.is_ascii_digit()) {
        word.remove(0);
    }
    word
}

/// Returns the bit that a stem's posting gets if this other stem comes before it.
pub(super) fn before(stem: &str) -> i32 {
    // FNV-1a. The bits are stored, so the hash can never change.
    let hash = stem.bytes().fold(0x811c_9dc5_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193));
    1 << ((hash ^ hash >> 16) % 16)
}

/// The same for the stem that comes after it.
pub(super) fn after(stem: &str) -> i32 {
    before(stem) << 16
}
