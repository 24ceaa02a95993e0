//! Cuts prose into sentences, for merges, comparisons and summaries alike.
//!
//! In doubt it does not cut. A missed end costs a conflict or a longer excerpt, but a false end lets a merge join the halves of two
//! people's sentences. Unicode's rules (UAX #29) cut at wrapped lines, after abbreviations and inside brackets.

use std::cell::LazyCell;
use std::ops::Range;

mod abbreviations;
mod enclosures;

/// Latin, Arabic, Urdu, Devanagari, Armenian and Ethiopic stops, which a space follows.
const SPACED_STOPS: [char; 9] = ['.', '!', '?', '؟', '۔', '।', '॥', '։', '።'];

/// Chinese and Japanese put no space after their stops.
const UNSPACED_STOPS: [char; 4] = ['。', '｡', '！', '？'];

const EMPHASIS: [char; 3] = ['*', '_', '~'];

/// Returns the byte ranges of the sentences of one paragraph, which is Markdown or plain text. How its lines are wrapped does not matter.
///
/// There is at least one. They cover all but the white space and the quotation's marks between them.
pub fn split_sentences(paragraph: &str) -> impl Iterator<Item = Range<usize>> {
    let enclosures = LazyCell::new(move || enclosures::find(paragraph));
    let mut next_start = Some(0);
    std::iter::from_fn(move || {
        let start = next_start.take()?;
        let offset = |rest: &str| paragraph.len() - rest.len();
        let mut rest = &paragraph[start..];
        while let Some(at) = rest.find(is_stop) {
            let stop = Stop::read(&rest[at..]);
            let (before, end) = (&paragraph[start..offset(rest) + at], offset(stop.rest));
            if stop.ends_sentence(before) && !enclosures.contain(end) {
                next_start = Some(offset(stop.next));
                return Some(start..end);
            }
            rest = stop.rest;
        }
        Some(start..paragraph.len())
    })
}

/// A run of stops, and what follows it.
struct Stop<'a> {
    signs: &'a str,
    /// Whether a bracket or a quotation closes right after it.
    is_enclosed: bool,
    /// The text after its closing marks and footnotes.
    rest: &'a str,
    /// The same, from the next word on.
    next: &'a str,
}

impl<'a> Stop<'a> {
    fn read(text: &'a str) -> Self {
        let (signs, after) = text.split_at(text.find(|sign| !is_stop(sign)).unwrap_or(text.len()));
        let rest = after.trim_start_matches(|sign| EMPHASIS.contains(&sign) || enclosures::can_close(sign));
        let is_enclosed = after[..after.len() - rest.len()].contains(enclosures::can_close);
        let rest = skip_footnotes(rest);
        // A no-break space says that the words belong together.
        let next = rest.trim_start_matches([' ', '\t', '\r']);
        let next = next.strip_prefix('\n').map_or(next, |line| line.trim_start_matches([' ', '\t', '>']));
        Self { signs, is_enclosed, rest, next }
    }

    /// `before` is the sentence up to the stop.
    fn ends_sentence(&self, before: &str) -> bool {
        // In `the "Why?" Panel` and `「はい。」と言った`, the stop is only the quotation's.
        if self.next.is_empty() || (self.is_enclosed && self.signs != ".") {
            return false;
        }
        if self.signs.ends_with(UNSPACED_STOPS) {
            return true;
        }
        // A sign between two spaces is an operator, as in `a ? B : C`.
        let follows_word = before.ends_with(|sign: char| !sign.is_whitespace());
        if !follows_word || self.next.len() == self.rest.len() || self.signs.contains("..") {
            return false;
        }
        first_letter(self.next).is_some_and(|next| !next.is_lowercase() && (self.signs != "." || !abbreviations::may_end(before, next)))
    }
}

fn is_stop(sign: char) -> bool {
    SPACED_STOPS.contains(&sign) || UNSPACED_STOPS.contains(&sign)
}

/// Returns the first word's first letter or digit. The case of code says nothing, so code gives its backtick.
fn first_letter(text: &str) -> Option<char> {
    text.chars().take_while(|sign| !sign.is_whitespace()).find(|sign| sign.is_alphanumeric() || *sign == '`')
}

fn skip_footnotes(mut text: &str) -> &str {
    let in_label = |sign: char| sign.is_alphanumeric() || matches!(sign, '-' | '_');
    while let Some(rest) = text.strip_prefix("[^").and_then(|label| label.trim_start_matches(in_label).strip_prefix(']')) {
        text = rest;
    }
    text
}
