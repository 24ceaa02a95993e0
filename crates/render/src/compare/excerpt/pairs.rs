//! Which old blocks the page's comparison sets against which new ones, so that an excerpt never says otherwise.

use std::ops::Range;
use std::slice::from_ref;

use crate::changes::diff::{Hunk, trimmed};
use crate::compare::plan::{self, Change, Inside};
use crate::tree::{Block, BlockKind};

/// Some new blocks and where they come from, as byte ranges.
pub struct Pair {
    /// `None` for added blocks.
    pub old: Option<Range<usize>>,
    pub new: Range<usize>,
    pub is_moved: bool,
}

/// In the order of the new text.
pub struct Pairs {
    all: Vec<Pair>,
    /// The blocks that differ. A removed block stands at the end of the new block before it.
    pub changed: Vec<Hunk>,
}

impl Pairs {
    pub fn new(old: &[Block<'_>], new: &[Block<'_>]) -> Self {
        let mut pairs = Self { all: Vec::new(), changed: Vec::new() };
        pairs.collect(&plan::changes(old, new), false);
        pairs.all.sort_by_key(|pair| pair.new.start);
        pairs
    }

    /// Returns the pair that holds an offset of the new text.
    pub fn at(&self, offset: usize) -> Option<&Pair> {
        self.all[..self.all.partition_point(|pair| pair.new.start <= offset)].last().filter(|pair| offset < pair.new.end)
    }

    /// Returns whether a passage kept its words while its block was rewritten so much that it counts as removed and added in one place.
    pub fn is_rewritten_around(&self, (old, new): (&str, &str), passage: &Hunk) -> bool {
        let (was, is) = (trimmed(old, &passage.old), trimmed(new, &passage.new));
        let Some(added) = self.at(is.start).filter(|pair| pair.old.is_none() && !is.is_empty() && old[was.clone()] == new[is]) else {
            return false;
        };
        let is_beside = |at: usize| {
            let gap = if at <= added.new.start { at..added.new.start } else { added.new.end..at };
            new.get(gap).is_some_and(|gap| !gap.contains(char::is_alphabetic))
        };
        self.changed.iter().any(|removed| removed.new.is_empty() && removed.old.contains(&was.start) && is_beside(removed.new.start))
    }

    /// Returns the blocks that have moved without another change.
    pub fn moved(&self) -> impl Iterator<Item = Hunk> {
        let moved = self.all.iter().filter(|pair| pair.is_moved && self.changed.iter().all(|changed| changed.new != pair.new));
        moved.filter_map(|pair| Some(Hunk { old: pair.old.clone()?, new: pair.new.clone() }))
    }

    fn collect<'c>(&mut self, changes: impl IntoIterator<Item = &'c Change<'c>>, is_moved: bool) {
        for change in changes {
            match change {
                Change::Removed(old) | Change::MovedFrom(old) => {
                    let at = self.all.last().map_or(0, |pair| pair.new.end);
                    self.changed.extend(matches!(change, Change::Removed(_)).then(|| Hunk { old: old.span.clone(), new: at..at }));
                }
                Change::Added(new) => {
                    self.all.push(Pair { old: None, new: new.span.clone(), is_moved: false });
                    self.changed.push(Hunk { old: 0..0, new: new.span.clone() });
                }
                Change::Same(old, new) => self.link(from_ref(*old), from_ref(*new), is_moved),
                Change::MovedTo(inner) => self.collect(from_ref(&**inner), true),
                Change::Edited { old, new, inside } => match inside {
                    Inside::Blocks(inner) | Inside::Unwrapped(inner) if !matches!(new[0].kind, BlockKind::Row(_)) => {
                        self.collect(inner, is_moved);
                    }
                    Inside::Grid(grid) => self.collect(grid.changes(), is_moved),
                    Inside::Cells if old[0].kind == new[0].kind => self.collect(&plan::changes(&old[0].blocks, &new[0].blocks), is_moved),
                    _ => {
                        self.link(old, new, is_moved);
                        self.changed.extend(span(old).zip(span(new)).map(|(old, new)| Hunk { old, new }));
                    }
                },
            }
        }
    }

    fn link(&mut self, old: &[Block<'_>], new: &[Block<'_>], is_moved: bool) {
        self.all.extend(span(new).map(|new| Pair { old: span(old), new, is_moved }));
    }
}

fn span(blocks: &[Block<'_>]) -> Option<Range<usize>> {
    Some(blocks.first()?.span.start..blocks.last()?.span.end)
}
