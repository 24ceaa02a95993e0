//! Matches a list of old blocks to a list of new blocks: first the identical ones, then similar ones in place, then those that moved,
//! and last the pieces of blocks that were split or joined.

use std::ops::Range;

use super::fingerprint;
use super::similarity::{Overlap, WordHashes};
use crate::changes::diff;
use crate::tree::{Block, BlockKind};

mod in_place;
pub mod moves;
mod order;
mod regroup;

pub use order::longest_ascending;

/// Above every similarity, which ignores order, punctuation and formatting.
const IDENTICAL: u32 = 1001;

/// What happened to blocks, by their indices in the old and the new list.
pub enum Step {
    Same(usize, usize),
    Removed(usize),
    Added(usize),
    /// Edited, but still recognisable.
    Edited(Range<usize>, Range<usize>),
    /// The old position of a moved block.
    MovedFrom(usize),
    /// The new position of moved blocks, which may also be edited.
    MovedTo(Range<usize>, Range<usize>),
}

/// Aligns two lists of blocks in output order. Within a changed range the old blocks come first.
pub fn blocks(old: &[Block<'_>], new: &[Block<'_>]) -> Vec<Step> {
    align(Side::new(old, None), Side::new(new, None))
}

/// Aligns the rows of two tables by the cells in the given columns.
pub fn rows((old, old_columns): (&[Block<'_>], &[usize]), (new, new_columns): (&[Block<'_>], &[usize])) -> Vec<Step> {
    rows_by((old, cells_in(old, old_columns)), (new, cells_in(new, new_columns)))
}

/// Aligns the rows of two tables by the given cells of each.
pub fn rows_by<'t>((old, old_cells): (&'t [Block<'t>], Cells<'t>), (new, new_cells): (&'t [Block<'t>], Cells<'t>)) -> Vec<Step> {
    align(Side::new(old, Some(old_cells)), Side::new(new, Some(new_cells)))
}

/// Some cells of each row.
type Cells<'t> = Vec<Vec<&'t Block<'t>>>;

fn cells_in<'t>(rows: &'t [Block<'t>], columns: &[usize]) -> Cells<'t> {
    rows.iter().map(|row| columns.iter().filter_map(|&column| row.blocks.get(column)).collect()).collect()
}

fn align<'t>(old: Side<'t>, new: Side<'t>) -> Vec<Step> {
    let hunks = diff::lists(&old.fingerprints, &new.fingerprints);
    let mut matching = Matching { old, new, links: Vec::new() };
    let (old_end, new_end) = (matching.old.blocks.len(), matching.new.blocks.len());
    let mut at = (0, 0);
    for (old, new) in hunks.iter().map(|hunk| (hunk.old.clone(), hunk.new.clone())).chain([(old_end..old_end, new_end..new_end)]) {
        for (i, j) in (at.0..old.start).zip(at.1..new.start) {
            matching.link(i, j, IDENTICAL);
        }
        at = (old.end, new.end);
    }
    if hunks.iter().any(|hunk| !hunk.old.is_empty()) && hunks.iter().any(|hunk| !hunk.new.is_empty()) {
        matching.old.read_words();
        matching.new.read_words();
        let parts: Vec<_> = hunks.iter().flat_map(|hunk| matching.link_in_place(hunk)).collect();
        matching.link_identical_moves();
        matching.link_edited_moves();
        matching.regroup(&parts);
    }
    matching.into_steps()
}

/// The old or the new blocks.
struct Side<'t> {
    blocks: &'t [Block<'t>],
    /// For rows, the cells that count.
    cells: Option<Cells<'t>>,
    fingerprints: Vec<u64>,
    /// Empty for blocks that are unchanged and in place.
    words: Vec<WordHashes>,
    /// The index of each block's link.
    links: Vec<Option<usize>>,
}

impl<'t> Side<'t> {
    fn new(blocks: &'t [Block<'t>], cells: Option<Cells<'t>>) -> Self {
        let mut side = Self { blocks, cells, fingerprints: Vec::new(), words: Vec::new(), links: vec![None; blocks.len()] };
        side.fingerprints = (0..blocks.len()).map(|index| fingerprint::of(side.parts(index))).collect();
        side
    }

    fn read_words(&mut self) {
        let words = |index: usize| if self.is_free(index) { WordHashes::of(self.parts(index)) } else { WordHashes::default() };
        self.words = (0..self.blocks.len()).map(words).collect();
    }

    /// Returns a row's cells that count, or else the block itself.
    fn parts(&self, index: usize) -> impl Iterator<Item = &'t Block<'t>> {
        let cells = self.cells.iter().flat_map(move |cells| &cells[index]).copied();
        cells.chain(self.cells.is_none().then_some(&self.blocks[index]))
    }

    fn kind(&self, index: usize) -> &'t BlockKind {
        &self.blocks[index].kind
    }

    /// Returns whether a block exists and has no partner yet.
    fn is_free(&self, index: usize) -> bool {
        self.links.get(index) == Some(&None)
    }
}

/// Old blocks and the new blocks that they became.
#[derive(Clone)]
struct Link {
    old: Range<usize>,
    new: Range<usize>,
    score: u32,
}

/// The links found so far. Each block is in at most one.
struct Matching<'t> {
    old: Side<'t>,
    new: Side<'t>,
    /// `None` where a link was given up.
    links: Vec<Option<Link>>,
}

impl Matching<'_> {
    fn link(&mut self, old: usize, new: usize, score: u32) {
        self.add(Link { old: old..old + 1, new: new..new + 1, score });
    }

    fn add(&mut self, link: Link) {
        self.old.links[link.old.clone()].fill(Some(self.links.len()));
        self.new.links[link.new.clone()].fill(Some(self.links.len()));
        self.links.push(Some(link));
    }

    fn remove(&mut self, index: usize) -> Option<Link> {
        let link = self.links[index].take()?;
        self.old.links[link.old.clone()].fill(None);
        self.new.links[link.new.clone()].fill(None);
        Some(link)
    }

    fn overlap(&self, old: usize, new: usize) -> Overlap {
        self.old.words[old].overlap(&self.new.words[new])
    }

    fn score(&self, old: usize, new: usize) -> u32 {
        self.score_of(self.overlap(old, new), old, new)
    }

    fn score_of(&self, overlap: Overlap, old: usize, new: usize) -> u32 {
        let is_identical = self.old.fingerprints[old] == self.new.fingerprints[new];
        if is_identical { IDENTICAL } else { overlap.score(self.old.kind(old), self.new.kind(new)) }
    }
}
