//! Finds the blocks that an excerpt compares: the paragraphs, headings, code blocks and table rows that a passage touches.

use std::cell::OnceCell;
use std::ops::Range;

use super::pairs::Pairs;
use crate::changes::diff::{Hunk, trimmed};
use crate::compare::fingerprint;
use crate::compare::similarity::WordHashes;
use crate::hidden::unseen::ONLY_IN_SOURCE;
use crate::tree::{Block, BlockAnchor, BlockKind, Marks};

/// Of a passage over more blocks only this many are compared, which is more than an excerpt has room for.
pub const MAX_UNITS: usize = 24;
/// A shorter neighbour is too often made of the missing words by chance.
const MIN_NEIGHBOUR_WORDS: usize = 3;

/// A text's innermost blocks in order, each with its fingerprint once that is needed. A table row counts as one.
pub struct Units<'t> {
    pub text: &'t str,
    all: Vec<(&'t Block<'t>, OnceCell<u64>)>,
    /// How many blocks enclose each unit.
    depths: Vec<usize>,
}

impl<'t> Units<'t> {
    pub fn new(text: &'t str, blocks: &'t [Block<'t>]) -> Self {
        let mut units = Self { text, all: Vec::new(), depths: Vec::new() };
        units.collect(blocks, 0);
        units
    }

    fn collect(&mut self, blocks: &'t [Block<'t>], depth: usize) {
        for block in blocks {
            if matches!(block.kind, BlockKind::Row(_)) || !block.runs.is_empty() {
                self.all.push((block, OnceCell::new()));
                self.depths.push(depth);
            } else {
                self.collect(&block.blocks, depth + 1);
            }
        }
    }

    pub fn depths(&self, units: &Range<usize>) -> &[usize] {
        &self.depths[units.clone()]
    }

    pub fn blocks(&self, units: &Range<usize>) -> Vec<&'t Block<'t>> {
        self.all[units.clone()].iter().map(|(block, _)| *block).collect()
    }

    /// Returns the lines of a passage that is in no unit, such as a link's definition, as a block.
    pub fn source(&self, units: &Range<usize>, passage: &Range<usize>) -> Option<Block<'t>> {
        let passage = Some(trimmed(self.text, passage)).filter(|passage| units.is_empty() && !passage.is_empty())?;
        let start = self.text[..passage.start].rfind('\n').map_or(0, |at| at + 1);
        let span = start..self.text[passage.end..].find('\n').map_or(self.text.len(), |at| passage.end + at);
        let runs = vec![Block::exact(self.text, span.clone(), Marks::default())];
        Some(Block { kind: BlockKind::Unseen(ONLY_IN_SOURCE), anchor: BlockAnchor::None, span, blocks: Vec::new(), runs })
    }

    /// Returns the heading of the section at an offset.
    pub fn heading_at(&self, offset: usize) -> &'t str {
        let above = &self.all[..self.all.partition_point(|(block, _)| block.span.start <= offset)];
        above.iter().rev().find_map(|(block, _)| Some(block.section()?.name.as_str())).unwrap_or_default()
    }

    /// Returns the whole lines of some blocks with the blank lines after them, which a list item's range includes.
    pub fn lines(&self, blocks: &[&Block<'_>]) -> Range<usize> {
        let Some((first, last)) = blocks.first().zip(blocks.last()) else { return 0..0 };
        let end = trimmed(self.text, &last.span).end;
        self.text[..first.span.start].rfind('\n').map_or(0, |at| at + 1)..self.text.len() - self.text[end..].trim_start().len()
    }

    /// Returns the units that a range overlaps. An empty range touches a unit only from inside.
    pub fn touched(&self, range: &Range<usize>) -> Range<usize> {
        let start = self.all.partition_point(|(block, _)| trimmed(self.text, &block.span).end <= range.start);
        start..self.all.partition_point(|(block, _)| block.span.start < range.end).max(start)
    }

    fn fingerprint(&self, index: usize) -> Option<u64> {
        self.all.get(index).map(|(block, known)| *known.get_or_init(|| fingerprint::of([*block])))
    }

    fn words(&self, units: &Range<usize>) -> WordHashes {
        WordHashes::of(self.blocks(units))
    }

    /// Returns whether units have no words outside a range.
    fn are_within(&self, units: &Range<usize>, range: &Range<usize>) -> bool {
        let has_words = |outside: Range<usize>| self.text.get(outside).is_some_and(|outside| outside.contains(char::is_alphabetic));
        self.all[units.clone()].iter().all(|(block, _)| !has_words(block.span.start..range.start) && !has_words(range.end..block.span.end))
    }

    /// Adds the neighbours that hold the rest of the other side's units, as after a split or when a first or last sentence was deleted.
    fn widened(&self, mut units: Range<usize>, other: &Self, others: &Range<usize>) -> Range<usize> {
        for (index, counterpart) in [(units.end, others.end), (units.start.wrapping_sub(1), others.start.wrapping_sub(1))] {
            if self.fingerprint(index).is_none_or(|own| Some(own) == other.fingerprint(counterpart)) {
                continue;
            }
            let words = self.words(&(index..index + 1));
            let supplied = other.words(others).without(&self.words(&units)).overlap(&words).common;
            if supplied >= if units.is_empty() { 1 } else { MIN_NEIGHBOUR_WORDS } && 3 * supplied >= 2 * words.count() {
                units = units.start.min(index)..units.end.max(index + 1);
            }
        }
        units
    }
}

/// The units that one excerpt compares.
#[derive(PartialEq)]
pub struct Selection {
    pub old: Range<usize>,
    pub new: Range<usize>,
    /// Whether units of the passage were left out at its start, and at its end.
    pub is_cut: (bool, bool),
    /// Whether the passage stands somewhere else now.
    pub is_moved: bool,
}

impl Selection {
    /// A passage that went into another block loses its old range, because the page compares that block with its own earlier text.
    pub fn new(before: &Units<'_>, after: &Units<'_>, pairs: &Pairs, passage: &mut Hunk) -> Self {
        let (was, is) = (trimmed(before.text, &passage.old), trimmed(after.text, &passage.new));
        let Some(pair) = pairs.at(is.start).filter(|_| !is.is_empty()) else { return Self::in_place(before, after, passage) };
        let has_stayed = pair.old.as_ref().is_some_and(|old| old.start < was.end && was.start < old.end);
        if !has_stayed && before.text[was] == after.text[is.clone()] && !pairs.is_rewritten_around((before.text, after.text), passage) {
            let old = pair.old.as_ref().map_or(0..0, |old| before.touched(old));
            let new = if old.is_empty() { after.touched(&is) } else { after.touched(&(pair.new.start..pair.new.end.max(is.end))) };
            if old.len().max(new.len()) <= MAX_UNITS {
                passage.old = 0..0;
                return Self { old, new, is_cut: (false, false), is_moved: true };
            }
        }
        Self { is_moved: pair.is_moved && has_stayed, ..Self::in_place(before, after, passage) }
    }

    fn in_place(before: &Units<'_>, after: &Units<'_>, passage: &Hunk) -> Self {
        let (mut old, mut new) = (before.touched(&passage.old), after.touched(&passage.new));
        if old.len().max(new.len()) > MAX_UNITS {
            return Self::from_first_difference(before, after, &old, &new);
        }
        if !before.are_within(&old, &passage.old) {
            new = after.widened(new, before, &old);
        } else if passage.new.is_empty() {
            new.end = new.start;
        }
        if !after.are_within(&new, &passage.new) {
            old = before.widened(old, after, &new);
        } else if passage.old.is_empty() {
            old.end = old.start;
        }
        Self { old, new, is_cut: (false, false), is_moved: false }
    }

    fn from_first_difference(before: &Units<'_>, after: &Units<'_>, old: &Range<usize>, new: &Range<usize>) -> Self {
        let same = old.clone().zip(new.clone()).take_while(|&(old, new)| before.fingerprint(old) == after.fingerprint(new)).count();
        // The last equal unit stays as context.
        let skipped = if same == old.len().max(new.len()) { 0 } else { same.saturating_sub(1) };
        let part = |all: &Range<usize>| all.start + skipped..all.end.min(all.start + skipped + MAX_UNITS);
        Self { old: part(old), new: part(new), is_cut: (skipped > 0, part(old).end < old.end || part(new).end < new.end), is_moved: false }
    }
}
