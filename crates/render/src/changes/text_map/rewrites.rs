//! Compares two stretches of source by sentences and then by words, without trusting the words that a rewrite shares by chance.

use std::ops::Range;

use unicode_segmentation::UnicodeSegmentation;

use super::sentences;
use crate::changes::diff;
use crate::changes::diff::{Hunk, trimmed};

/// This many equal words in a row are no coincidence.
const MIN_PHRASE_WORDS: usize = 4;

/// Appends pairs of byte ranges that cover `within` on both sides, in order. A pair is either the same text or a replacement.
pub fn compare(old: &str, new: &str, within: Hunk, pairs: &mut Vec<Hunk>) {
    if within.old.is_empty() || within.new.is_empty() || old[within.old.clone()] == new[within.new.clone()] {
        return pairs.push(within);
    }
    let (before, after) = (Side::new(old, &within.old), Side::new(new, &within.new));
    let changed = diff::lists(&before.sentences(), &after.sentences());
    let (old_end, new_end) = (before.bounds.len() - 1, after.bounds.len() - 1);
    let mut rewrite = Rewrite { old: before, new: after, pairs };
    let mut at = (0, 0);
    for hunk in changed.into_iter().chain([Hunk { old: old_end..old_end, new: new_end..new_end }]) {
        for (old, new) in (at.0..hunk.old.start).zip(at.1..hunk.new.start) {
            rewrite.push(rewrite.bytes(old..old + 1, new..new + 1));
        }
        at = (hunk.old.end, hunk.new.end);
        rewrite.by_words(&rewrite.bytes(hunk.old, hunk.new));
    }
}

struct Side<'a> {
    text: &'a str,
    /// The offset of each sentence in the stretch, and then its end.
    bounds: Vec<usize>,
}

impl<'a> Side<'a> {
    fn new(text: &'a str, within: &Range<usize>) -> Self {
        Self { text, bounds: sentences::bounds(&text[within.clone()]).into_iter().map(|at| within.start + at).collect() }
    }

    fn sentences(&self) -> Vec<&'a str> {
        self.bounds.windows(2).map(|pair| self.text[pair[0]..pair[1]].trim()).collect()
    }

    fn sentence_at(&self, at: usize) -> Range<usize> {
        let next = self.bounds.partition_point(|&bound| bound <= at);
        self.bounds[next - 1]..self.bounds[next]
    }

    /// Returns the bounds inside a range and at its edges.
    fn bounds_in(&self, range: &Range<usize>) -> &[usize] {
        &self.bounds[self.bounds.partition_point(|&bound| bound < range.start)..self.bounds.partition_point(|&bound| bound <= range.end)]
    }

    fn words(&self, range: &Range<usize>) -> usize {
        self.text[range.clone()].unicode_words().count()
    }
}

struct Rewrite<'a, 'p> {
    old: Side<'a>,
    new: Side<'a>,
    pairs: &'p mut Vec<Hunk>,
}

impl Rewrite<'_, '_> {
    fn bytes(&self, old: Range<usize>, new: Range<usize>) -> Hunk {
        Hunk { old: self.old.bounds[old.start]..self.old.bounds[old.end], new: self.new.bounds[new.start]..self.new.bounds[new.end] }
    }

    /// Keeps the equal words of two sentences that are alike, and whole phrases of any two.
    fn by_words(&mut self, within: &Hunk) {
        let mut at = (within.old.start, within.new.start);
        for shared in self.equal_parts(within).chunk_by(|(_, one), (_, other)| one == other) {
            let sentences = &shared[0].1;
            let count: usize = shared.iter().map(|(part, _)| self.old.words(&part.old)).sum();
            let are_alike = 2 * count >= self.old.words(&sentences.old).min(self.new.words(&sentences.new)).max(1);
            for (part, _) in shared {
                let is_blank = self.old.text[part.old.clone()].trim().is_empty();
                if are_alike && !is_blank || self.old.words(&part.old) >= MIN_PHRASE_WORDS {
                    self.replace(Hunk { old: at.0..part.old.start, new: at.1..part.new.start });
                    self.pairs.push(part.clone());
                    at = (part.old.end, part.new.end);
                }
            }
        }
        self.replace(Hunk { old: at.0..within.old.end, new: at.1..within.new.end });
    }

    /// Returns what the word diff leaves equal, cut at the ends of sentences, each part with the two sentences that it is in.
    fn equal_parts(&self, within: &Hunk) -> Vec<(Hunk, Hunk)> {
        let (old, new) = (&self.old.text[within.old.clone()], &self.new.text[within.new.clone()]);
        let (mut parts, mut at) = (Vec::new(), (within.old.start, within.new.start));
        for hunk in diff::words(old, new).into_iter().chain([Hunk { old: old.len()..old.len(), new: new.len()..new.len() }]) {
            let end = within.old.start + hunk.old.start;
            while at.0 < end {
                let sentences = Hunk { old: self.old.sentence_at(at.0), new: self.new.sentence_at(at.1) };
                let length = (end.min(sentences.old.end) - at.0).min(sentences.new.end - at.1);
                parts.push((Hunk { old: at.0..at.0 + length, new: at.1..at.1 + length }, sentences));
                at = (at.0 + length, at.1 + length);
            }
            at = (within.old.start + hunk.old.end, within.new.start + hunk.new.end);
        }
        parts
    }

    /// Adds a replacement. The rest of a sentence replaces the rest of one, and equally many whole sentences replace each other in turn.
    fn replace(&mut self, hunk: Hunk) {
        let (old, new) = (self.old.bounds_in(&hunk.old), self.new.bounds_in(&hunk.new));
        let mut cuts: Vec<(usize, usize)> = old.iter().copied().zip(new.iter().copied()).collect();
        if old.len() != new.len() && !cuts.is_empty() {
            cuts = vec![cuts[0], (old[old.len() - 1], new[new.len() - 1])];
        }
        let mut at = (hunk.old.start, hunk.new.start);
        for cut in cuts.into_iter().chain([(hunk.old.end, hunk.new.end)]) {
            self.push(Hunk { old: at.0..cut.0, new: at.1..cut.1 });
            at = cut;
        }
    }

    /// Adds a pair, and its white space and shared markers as pairs of their own, so that a range does not widen over them.
    fn push(&mut self, pair: Hunk) {
        let (old, new) = (trimmed(self.old.text, &pair.old), trimmed(self.new.text, &pair.new));
        let (before, after) = (&self.old.text[old.clone()], &self.new.text[new.clone()]);
        let start = shared_signs(before.chars(), after.chars());
        let end = shared_signs(before[start..].chars().rev(), after[start..].chars().rev());
        let cuts = |all: Range<usize>, text: Range<usize>| [all.start, text.start, text.start + start, text.end - end, text.end, all.end];
        let (old, new) = (cuts(pair.old, old), cuts(pair.new, new));
        let parts = old.windows(2).zip(new.windows(2)).map(|(old, new)| Hunk { old: old[0]..old[1], new: new[0]..new[1] });
        self.pairs.extend(parts.filter(|part| !(part.old.is_empty() && part.new.is_empty())));
    }
}

/// Returns how many bytes of punctuation and spaces two texts start with.
fn shared_signs(old: impl Iterator<Item = char>, new: impl Iterator<Item = char>) -> usize {
    old.zip(new).take_while(|(old, new)| old == new && (old.is_ascii_punctuation() || *old == ' ')).count()
}
