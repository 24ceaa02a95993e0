//! Collapses the unchanged blocks of a diff, keeping some context around each change.

use std::fmt::Write as _;

use super::DiffWriter;
use super::plan::Change;
use crate::tree::{Block, BlockKind};

/// Unchanged blocks shown before and after a change.
const CONTEXT_BLOCKS: usize = 1;
/// Fewer blocks than this are not folded, because that would save almost no space.
const MIN_FOLDED_BLOCKS: usize = 3;

impl DiffWriter<'_, '_> {
    /// Writes the top-level blocks of a diff and folds what is unchanged.
    pub(super) fn write_folded(&mut self, changes: &[Change<'_>]) {
        if changes.iter().all(is_same) {
            return self.write_changes(changes);
        }
        let (mut rest, mut begun) = (changes.iter().peekable(), false);
        while rest.peek().is_some() {
            let mut same = Vec::new();
            while let Some(Change::Same(block)) = rest.next_if(|change| is_same(change)) {
                same.push(*block);
            }
            self.write_unchanged(&same, begun, rest.peek().is_some());
            while let Some(change) = rest.next_if(|change| !is_same(change)) {
                self.write_change(change);
            }
            begun = true;
        }
    }

    /// Writes the unchanged blocks between two changes, or at the start or end of the text. The last heading before a change stays visible
    /// to orient the reader.
    fn write_unchanged(&mut self, same: &[&Block<'_>], change_before: bool, change_after: bool) {
        let before = if change_before { CONTEXT_BLOCKS.min(same.len()) } else { 0 };
        let after = if change_after { (same.len() - CONTEXT_BLOCKS.min(same.len())).max(before) } else { same.len() };
        self.write_blocks(&same[..before]);
        let middle = &same[before..after];
        let heading = middle.iter().rposition(|block| matches!(block.kind, BlockKind::Heading(_))).filter(|_| change_after);
        match heading {
            Some(at) => {
                self.fold(&middle[..at]);
                self.write_blocks(&middle[at..=at]);
                self.fold(&middle[at + 1..]);
            }
            None => self.fold(middle),
        }
        self.write_blocks(&same[after..]);
        self.start_change();
    }

    fn fold(&mut self, blocks: &[&Block<'_>]) {
        if blocks.len() < MIN_FOLDED_BLOCKS {
            return self.write_blocks(blocks);
        }
        let _ = write!(self.writer.out, "<details class=\"same\"><summary>{} unchanged parts</summary>", blocks.len());
        self.write_blocks(blocks);
        self.writer.out.push_str("</details>\n");
    }

    fn write_blocks(&mut self, blocks: &[&Block<'_>]) {
        for block in blocks {
            self.writer.block(block);
        }
    }
}

fn is_same(change: &Change<'_>) -> bool {
    matches!(change, Change::Same(_))
}
