//! Searches a text for a quote that its stored positions no longer hold.

use std::ops::Range;

use memchr::memmem::Finder;

use super::compact::CompactPassage;
use super::twins::Lookup;
use super::{IndexedText, Passage, context_after, context_before};

/// A quote of about four words is no longer the same by chance, as a single term is.
const DISTINCTIVE_BYTES: usize = 20;

/// A sentence that stands more often than this is ambiguous, so the search ends there.
pub(super) const MAX_CANDIDATES: usize = 200;

/// What ends the context that moves with a quote when its sentence, list item or row is moved.
const SENTENCE_ENDS: [char; 4] = ['\n', '.', '!', '?'];

impl Passage {
    /// Returns whether the quote identifies the passage without any context.
    pub fn is_distinctive(&self) -> bool {
        self.quote.trim().len() >= DISTINCTIVE_BYTES
    }
}

impl IndexedText<'_> {
    /// Returns the range of a quote that stands exactly once.
    pub fn find_once(&self, quote: &str) -> Option<(u32, u32)> {
        only(self.occurrences(quote, 0..self.text.len())).map(|at| self.range_of(at..at + quote.len()))
    }

    /// Returns the only place of the quote with both sides of its context, or else with one side.
    fn find_in_context(&self, passage: &Passage) -> Option<(u32, u32)> {
        let with = |before, after| self.with_context(passage, before, after).into_iter();
        let at = only(with(true, true)).or_else(|| only(with(true, false).chain(with(false, true))))?;
        Some(self.range_of(at..at + passage.quote.len()))
    }

    /// Returns whether a range holds the quote, however it is wrapped, but may be one of the passage's twins.
    pub fn is_twin(&self, (from, to): (u32, u32), passage: &Passage) -> bool {
        if !passage.has_twins() {
            return false;
        }
        let (words, held) = (CompactPassage::new(passage), self.compact_range((from, to)));
        self.compact().text[held.clone()] == *words.quote() && self.lookup(passage, &words).is_some_and(|lookup| lookup.is_twin(held.start))
    }

    /// Returns whether the anchored quote at a compact offset has become one of the passage's twins.
    pub(super) fn has_slipped(&self, at: usize, passage: &Passage) -> bool {
        passage.has_twins() && self.lookup(passage, &CompactPassage::new(passage)).is_some_and(|lookup| lookup.has_slipped(at))
    }

    pub(super) fn lookup<'l>(&'l self, passage: &'l Passage, words: &'l CompactPassage) -> Option<Lookup<'l>> {
        Some(Lookup::new(self.compact(), words, passage.surroundings.as_ref()?, passage.is_distinctive()))
    }

    /// Returns where a passage is, if `range` holds its quote but has changed places with a twin.
    pub(super) fn find_swapped(&self, range: (u32, u32), passage: &Passage) -> Option<(u32, u32)> {
        let has_slipped = passage.has_twins() && self.has_slipped(self.compact_range(range).start, passage);
        if has_slipped { self.find_moved(passage).filter(|found| *found != range) } else { None }
    }

    /// Returns where a passage has moved.
    pub(super) fn find_moved(&self, passage: &Passage) -> Option<(u32, u32)> {
        let found = self.find_by_words(passage);
        if found.is_none() && !passage.has_twins() {
            return None;
        }
        let words = CompactPassage::new(passage);
        let Some(lookup) = self.lookup(passage, &words) else { return found };
        found.filter(|range| lookup.admits(self.compact_range(*range).start)).or_else(|| {
            let at = lookup.find().filter(|_| passage.has_twins())?;
            let mut places = self.occurrences(&passage.quote, self.compact().gap(at).start..self.text.len());
            places.next().filter(|start| self.compact().offset(*start) == at).map(|start| self.range_of(start..start + passage.quote.len()))
        })
    }

    /// A short quote needs its context or its sentence, or any mention of the same term would match.
    fn find_by_words(&self, passage: &Passage) -> Option<(u32, u32)> {
        let mut all = self.occurrences(&passage.quote, 0..self.text.len());
        let first = all.next()?;
        if passage.is_distinctive() && all.next().is_none() {
            return Some(self.range_of(first..first + passage.quote.len()));
        }
        self.find_in_context(passage).or_else(|| self.find_in_sentence(passage))
    }

    /// Returns the only place that overlaps `range` and has the quote with both sides of its context.
    pub(super) fn find_overlapping(&self, (from, to): (u32, u32), passage: &Passage) -> Option<(u32, u32)> {
        let (text, Passage { quote, before, after, .. }) = (self.text, passage);
        let more = quote.len().checked_sub(1)?;
        let near = self.byte_offset(from).saturating_sub(more + before.len())..text.len().min(self.byte_offset(to) + more + after.len());
        let whole = [before.as_str(), quote, after].concat();
        let fits = |at: &usize| (!before.is_empty() || *at == 0) && (!after.is_empty() || at + whole.len() == text.len());
        let at = only(self.occurrences(&whole, near).take(MAX_CANDIDATES).filter(fits))? + before.len();
        Some(self.range_of(at..at + quote.len()))
    }

    /// Returns the only place of the quote with the rest of its sentence, as far as the context has it.
    fn find_in_sentence(&self, passage: &Passage) -> Option<(u32, u32)> {
        let (text, quote) = (self.text, passage.quote.as_str());
        let (head, tail) = sentence_around(&passage.before, &passage.after);
        let sentence = [head, quote, tail].concat();
        let candidates: Vec<usize> = self.occurrences(&sentence, 0..text.len()).take(MAX_CANDIDATES + 1).collect();
        let fits = |at: &usize| sentence_around(context_before(&text[..*at]), context_after(&text[at + quote.len()..])) == (head, tail);
        let at = only(candidates.iter().map(|at| at + head.len()).filter(fits)).filter(|_| candidates.len() <= MAX_CANDIDATES)?;
        Some(self.range_of(at..at + quote.len()))
    }

    /// Returns up to two byte offsets of the quote with these sides of its context. An empty side was the edge of the text.
    fn with_context(&self, passage: &Passage, before: bool, after: bool) -> Vec<usize> {
        let (head, tail) = (if before { passage.before.as_str() } else { "" }, if after { passage.after.as_str() } else { "" });
        let (needle, length) = ([head, &passage.quote, tail].concat(), self.text.len());
        let start = if after && tail.is_empty() { length.saturating_sub(needle.len()) } else { 0 };
        let end = if before && head.is_empty() { length.min(needle.len()) } else { length };
        let wanted = if passage.quote.is_empty() { 0 } else { 2 };
        self.occurrences(&needle, start..end).take(wanted).map(|at| at + head.len()).collect()
    }

    pub(super) fn occurrences(&self, needle: &str, within: Range<usize>) -> impl Iterator<Item = usize> {
        occurrences(self.text, needle, within)
    }
}

/// Returns the byte offsets of `needle`. Overlapping ones count, because they are ambiguous too.
pub(super) fn occurrences(text: &str, needle: &str, within: Range<usize>) -> impl Iterator<Item = usize> {
    let (finder, bytes) = (Finder::new(needle), text.as_bytes());
    let (mut from, end) = ((!needle.is_empty()).then_some(within.start), within.end);
    std::iter::from_fn(move || {
        let start = from.take()?;
        let at = start + finder.find(bytes.get(start..end)?)?;
        from = Some(at + 1);
        Some(at)
    })
}

/// Cuts the context on both sides to the quote's own sentence.
fn sentence_around<'t>(before: &'t str, after: &'t str) -> (&'t str, &'t str) {
    let (head, tail) = (before.rsplit(SENTENCE_ENDS).next(), after.split(SENTENCE_ENDS).next());
    (head.unwrap_or_default().trim_start(), tail.unwrap_or_default().trim_end())
}

/// Returns the only offset, however often it comes.
pub(super) fn only(mut offsets: impl Iterator<Item = usize>) -> Option<usize> {
    let first = offsets.next()?;
    offsets.all(|other| other == first).then_some(first)
}
