//! Diffs of texts and lists as pairs of ranges: the basis of everything that shows or applies a change.

use std::collections::HashMap;
use std::hash::Hash;
use std::ops::Range;
use std::time::{Duration, Instant};

use similar::algorithms::{Capture, Compact, Replace, myers};
use similar::{DiffTag, TextDiff};
use unicode_segmentation::UnicodeSegmentation;

pub mod paragraphs;

/// After this long a search gives up and reports the rest as changed. Only crafted input comes close.
const DIFF_TIMEOUT: Duration = Duration::from_millis(150);

/// The worst-case number of piece pairs that one word diff may compare, about a quarter of a second. Past it, whole lines count as changed.
const BUDGET: usize = 40_000_000;

/// A range of the old side that was replaced by a range of the new side. Either may be empty, but not both.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hunk {
    pub old: Range<usize>,
    pub new: Range<usize>,
}

/// Returns the hunks between two lists, in order.
pub fn lists<T: Hash + Eq>(old: &[T], new: &[T]) -> Vec<Hunk> {
    let mut known = HashMap::with_capacity(old.len());
    let mut number = |item| {
        let next = known.len();
        *known.entry(item).or_insert(next)
    };
    let numbers: Vec<usize> = old.iter().chain(new).map(&mut number).collect();
    let (old, new) = numbers.split_at(old.len());
    numbered_lists(old, new)
}

/// Not generic over the items, so that the search is compiled once.
fn numbered_lists(old: &[usize], new: &[usize]) -> Vec<Hunk> {
    let mut found = Compact::new(Replace::new(Capture::new()), old, new);
    let Ok(()) = myers::diff_deadline(&mut found, old, 0..old.len(), new, 0..new.len(), Some(Instant::now() + DIFF_TIMEOUT));
    let changed = found.into_inner().into_inner().into_ops().into_iter().filter(|operation| operation.tag() != DiffTag::Equal);
    let mut hunks: Vec<Hunk> = Vec::new();
    for operation in changed {
        match hunks.last_mut() {
            Some(last) if last.old.end == operation.old_range().start && last.new.end == operation.new_range().start => {
                last.old.end = operation.old_range().end;
                last.new.end = operation.new_range().end;
            }
            _ => hunks.push(Hunk { old: operation.old_range(), new: operation.new_range() }),
        }
    }
    hunks
}

/// Returns the percentage of two words' bytes that they share in order, rounded down.
pub fn likeness(one: &str, other: &str) -> usize {
    let changed: usize = lists(one.as_bytes(), other.as_bytes()).iter().map(|hunk| hunk.old.len() + hunk.new.len()).sum();
    let all = one.len() + other.len();
    (100 * (all - changed)).checked_div(all).unwrap_or(100)
}

/// Returns the line diff of two texts as byte ranges of whole lines.
pub fn lines(old: &str, new: &str) -> Vec<Hunk> {
    diff_pieces(old, new, line_pieces)
}

/// Returns the line diff of two texts in the unified format, without file names.
pub fn unified_diff(old: &str, new: &str) -> String {
    TextDiff::configure().timeout(DIFF_TIMEOUT).diff_lines(old, new).unified_diff().to_string()
}

/// Returns the word diff of two texts as byte ranges. Uses Unicode word boundaries (UAX #29), so no character is split.
pub fn words(old: &str, new: &str) -> Vec<Hunk> {
    let mut search = DiffSearch { old, new, budget: BUDGET, hunks: Vec::new() };
    search.refine(&Hunk { old: 0..old.len(), new: 0..new.len() }, &[line_pieces, clause_pieces, word_pieces]);
    search.hunks
}

/// Splits a text into words and separators.
pub fn word_pieces(text: &str) -> Vec<&str> {
    text.split_word_bounds().collect()
}

/// Returns a byte range without the white space at its ends.
pub fn trimmed(text: &str, range: &Range<usize>) -> Range<usize> {
    let rest = text[range.clone()].trim_start();
    let start = range.end - rest.len();
    start..start + rest.trim_end().len()
}

fn line_pieces(text: &str) -> Vec<&str> {
    text.split_inclusive('\n').collect()
}

/// Splits a text into clauses, for paragraphs written on one long line.
fn clause_pieces(text: &str) -> Vec<&str> {
    text.split_inclusive(['.', ',', ';', '|', '\n']).collect()
}

type Splitter = fn(&str) -> Vec<&str>;

/// Diffs two texts after splitting both with the given function.
fn diff_pieces(old: &str, new: &str, cut: Splitter) -> Vec<Hunk> {
    let (old, new) = (cut(old), cut(new));
    let (old_starts, new_starts) = (starts(&old), starts(&new));
    let bytes = |range: Range<usize>, starts: &[usize]| starts[range.start]..starts[range.end];
    lists(&old, &new).into_iter().map(|hunk| Hunk { old: bytes(hunk.old, &old_starts), new: bytes(hunk.new, &new_starts) }).collect()
}

/// Returns the start of each piece, then the end of the last.
fn starts(pieces: &[&str]) -> Vec<usize> {
    let ends = pieces.iter().scan(0, |end, piece| {
        *end += piece.len();
        Some(*end)
    });
    std::iter::once(0).chain(ends).collect()
}

/// A coarse-to-fine diff, which splits finely only where the coarse pieces differ.
struct DiffSearch<'a> {
    old: &'a str,
    new: &'a str,
    budget: usize,
    hunks: Vec<Hunk>,
}

impl DiffSearch<'_> {
    fn refine(&mut self, hunk: &Hunk, cuts: &[Splitter]) {
        let (old, new) = (&self.old[hunk.old.clone()], &self.new[hunk.new.clone()]);
        let Some((cut, finer)) = cuts.split_first() else { return self.hunks.push(hunk.clone()) };
        if old.is_empty() || new.is_empty() {
            if !(old.is_empty() && new.is_empty()) {
                self.hunks.push(hunk.clone());
            }
            return;
        }
        if finer.is_empty() && !self.spend_budget(old, new) {
            return self.line_by_line(hunk);
        }
        for part in diff_pieces(old, new, *cut) {
            let shift = |range: &Range<usize>, by: usize| range.start + by..range.end + by;
            self.refine(&Hunk { old: shift(&part.old, hunk.old.start), new: shift(&part.new, hunk.new.start) }, finer);
        }
    }

    /// Deducts the worst-case cost of a word diff from the budget, if it fits. A piece is about five bytes.
    fn spend_budget(&mut self, old: &str, new: &str) -> bool {
        let cost = (old.len() / 5 + 1).saturating_mul(new.len() / 5 + 1);
        let affordable = cost <= self.budget;
        if affordable {
            self.budget -= cost;
        }
        affordable
    }

    /// Handles a hunk that is over budget. With equal line counts it assumes that each line was edited; otherwise the whole hunk counts as
    /// changed.
    fn line_by_line(&mut self, hunk: &Hunk) {
        let (old, new) = (line_pieces(&self.old[hunk.old.clone()]), line_pieces(&self.new[hunk.new.clone()]));
        if old.len() != new.len() || old.len() == 1 {
            return self.hunks.push(hunk.clone());
        }
        let (mut at_old, mut at_new) = (hunk.old.start, hunk.new.start);
        for (old, new) in old.iter().zip(&new) {
            let line = Hunk { old: at_old..at_old + old.len(), new: at_new..at_new + new.len() };
            (at_old, at_new) = (line.old.end, line.new.end);
            if old != new {
                self.refine(&line, &[word_pieces]);
            }
        }
    }
}
