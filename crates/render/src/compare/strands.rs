//! Which source of the old text became which source of the new text, as the rendered comparison pairs their blocks.

use std::ops::Range;

use super::align::Step;
use super::plan::{Change, Inside};
use super::{align, columns, plan};
use crate::changes::diff::Hunk;
use crate::tree;
use crate::tree::{Block, BlockKind};

/// Source that kept its order: the whole text, or blocks that moved together.
pub struct Strand {
    /// Byte ranges, like the pairs.
    pub whole: Hunk,
    /// The blocks inside it that became each other, ascending on both sides.
    pub pairs: Vec<Hunk>,
}

/// Returns the strand of the whole text, and then one for each move.
pub fn between(old: &str, new: &str) -> Vec<Strand> {
    let (before, after) = (tree::build(old).blocks, tree::build(new).blocks);
    let whole = Strand { whole: Hunk { old: 0..old.len(), new: 0..new.len() }, pairs: Vec::new() };
    let mut pairing = Pairing { old, new, strands: vec![whole], removed: Vec::new(), added: Vec::new() };
    pairing.changes(&plan::changes(&before, &after), 0);
    pairing.strands
}

struct Pairing<'a> {
    old: &'a str,
    new: &'a str,
    strands: Vec<Strand>,
    /// The blocks without a partner since the last pair.
    removed: Vec<Range<usize>>,
    added: Vec<Range<usize>>,
}

impl Pairing<'_> {
    fn changes<'c>(&mut self, changes: impl IntoIterator<Item = &'c Change<'c>>, strand: usize) {
        for change in changes {
            match change {
                Change::Removed(old) => self.removed.push(old.span.clone()),
                Change::Added(new) => self.added.push(new.span.clone()),
                Change::MovedFrom(_) => {}
                Change::MovedTo(moved) => self.moved(moved),
                Change::Same(old, new) => self.pair(Hunk { old: old.span.clone(), new: new.span.clone() }, strand),
                Change::Edited { old, new, inside } => {
                    self.pair_replaced(strand);
                    match inside {
                        Inside::Blocks(inner) | Inside::Unwrapped(inner) => self.changes(inner, strand),
                        Inside::Grid(grid) => self.changes(grid.changes(), strand),
                        Inside::Cells => self.table(&old[0], &new[0], strand),
                        Inside::Words | Inside::Diagram => self.pair(spans(old, new), strand),
                    }
                }
            }
        }
        self.pair_replaced(strand);
    }

    fn moved(&mut self, change: &Change<'_>) {
        let whole = match change {
            Change::Same(old, new) => Hunk { old: old.span.clone(), new: new.span.clone() },
            Change::Edited { old, new, .. } => spans(old, new),
            _ => return,
        };
        let strand = self.strand_for(whole);
        let waiting = (std::mem::take(&mut self.removed), std::mem::take(&mut self.added));
        self.changes(std::slice::from_ref(change), strand);
        (self.removed, self.added) = waiting;
    }

    fn table(&mut self, old: &Block<'_>, new: &Block<'_>, strand: usize) {
        let header = usize::from(new.kind != BlockKind::FrontMatter);
        let columns = if header == 0 { columns::unchanged(2) } else { columns::align(&old.blocks, &new.blocks) };
        let (old_kept, new_kept) = columns::kept(&columns);
        let (old, new) = (&old.blocks[header..], &new.blocks[header..]);
        for step in align::rows((old, &old_kept), (new, &new_kept)) {
            match step {
                Step::Same(before, after) => self.pair(spans(&old[before..=before], &new[after..=after]), strand),
                Step::Edited(before, after) => self.pair(spans(&old[before], &new[after]), strand),
                Step::Removed(before) => self.removed.push(old[before].span.clone()),
                Step::Added(after) => self.added.push(new[after].span.clone()),
                Step::MovedFrom(_) => {}
                Step::MovedTo(before, after) => {
                    let rows = spans(&old[before], &new[after]);
                    let strand = self.strand_for(rows.clone());
                    self.push(rows, strand);
                }
            }
        }
        self.pair_replaced(strand);
    }

    /// Starts a strand for moved blocks, unless they follow the last moved ones on both sides.
    fn strand_for(&mut self, moved: Hunk) -> usize {
        let is_blank = |text: &str, between: Range<usize>| text.get(between).is_some_and(|between| between.trim_start().is_empty());
        let last = self.strands.len() - 1;
        let whole = &mut self.strands[last].whole;
        if last > 0 && is_blank(self.old, whole.old.end..moved.old.start) && is_blank(self.new, whole.new.end..moved.new.start) {
            (whole.old.end, whole.new.end) = (moved.old.end, moved.new.end);
            return last;
        }
        self.strands.push(Strand { whole: moved, pairs: Vec::new() });
        last + 1
    }

    fn pair(&mut self, pair: Hunk, strand: usize) {
        self.pair_replaced(strand);
        self.push(pair, strand);
    }

    /// Where as many blocks were added as removed, each counts as the rewrite of one.
    fn pair_replaced(&mut self, strand: usize) {
        let (removed, added) = (std::mem::take(&mut self.removed), std::mem::take(&mut self.added));
        if removed.len() == added.len() {
            for (old, new) in removed.into_iter().zip(added) {
                self.push(Hunk { old, new }, strand);
            }
        }
    }

    /// Adds a pair, unless the parser gave it a range that overlaps the last one.
    fn push(&mut self, pair: Hunk, strand: usize) {
        let Strand { whole, pairs } = &mut self.strands[strand];
        let from = pairs.last().map_or((whole.old.start, whole.new.start), |last| (last.old.end, last.new.end));
        if [from.0, pair.old.start, pair.old.end, whole.old.end].is_sorted()
            && [from.1, pair.new.start, pair.new.end, whole.new.end].is_sorted()
        {
            pairs.push(pair);
        }
    }
}

fn spans(old: &[Block<'_>], new: &[Block<'_>]) -> Hunk {
    let span = |blocks: &[Block<'_>]| blocks[0].span.start..blocks[blocks.len() - 1].span.end.max(blocks[0].span.end);
    Hunk { old: span(old), new: span(new) }
}
