//! Writes the block-level diff: equal blocks as they are, edited blocks compared inside, added and removed blocks marked whole.

use super::plan::{Change, Inside};
use super::{DiffSide, DiffWriter, structure};
use crate::html::write::HeadingStyle;
use crate::tree::{Block, BlockKind};

impl DiffWriter<'_, '_> {
    pub(super) fn write_changes(&mut self, changes: &[Change<'_>]) {
        self.start_change();
        for change in changes {
            self.write_change(change);
        }
    }

    pub(super) fn write_change(&mut self, change: &Change<'_>) {
        match change {
            Change::Same(_, new) => {
                self.writer.block(new);
                self.start_change();
            }
            Change::Removed(old) => self.mark_block(DiffSide::Old, "block", old),
            Change::Added(new) => {
                // Each new section is a change of its own, or a glance at the first would count as having seen them all.
                if new.section().is_some() {
                    self.start_change();
                }
                self.mark_block(DiffSide::New, "block", new);
            }
            Change::MovedFrom(old) => self.mark_block(DiffSide::Old, "block moved", old),
            Change::MovedTo(moved) => self.write_moved(moved),
            Change::Edited { old, new, inside } => {
                self.start_change();
                self.write_edited(old, new, inside);
                self.start_change();
            }
        }
    }

    fn write_moved(&mut self, change: &Change<'_>) {
        match change {
            Change::Edited { new, .. } => {
                let framed = !new.iter().any(has_fixed_parent);
                self.writer.out.push_str(if framed { "<div class=\"moved\">" } else { "" });
                self.label("Moved here and edited");
                self.write_change(change);
                self.writer.out.push_str(if framed { "</div>" } else { "" });
            }
            Change::Same(_, new) => self.mark_block(DiffSide::New, "block moved", new),
            _ => self.write_change(change),
        }
    }

    fn write_edited(&mut self, old: &[Block<'_>], new: &[Block<'_>], inside: &Inside<'_>) {
        if let Some(sentence) = structure::describe_change(old, new) {
            self.label(&sentence);
        }
        match inside {
            Inside::Words => self.diff_words(old, new),
            Inside::Diagram => self.diff_diagram(&old[0], &new[0]),
            Inside::Cells => self.diff_table(&old[0], &new[0]),
            Inside::Grid(grid) => {
                self.open_block(&new[0]);
                self.write_grid(grid);
                self.writer.close(&new[0]);
            }
            Inside::Blocks(changes) => {
                self.open_block(&new[0]);
                self.write_changes(changes);
                self.writer.close(&new[0]);
            }
            Inside::Unwrapped(changes) => {
                self.write_labels();
                self.write_changes(changes);
            }
        }
    }

    /// Marks a whole block. For items and cells the mark goes inside, because lists and tables allow no other children.
    pub(super) fn mark_block(&mut self, side: DiffSide, class: &str, block: &Block<'_>) {
        if !has_fixed_parent(block) {
            self.write_labels();
            return self.write_marked(side, class, |marker| marker.writer.block(block));
        }
        self.open_on(side, block);
        if block.kind.required_child().is_some() {
            self.mark_empty_row(side, block);
            block.blocks.iter().for_each(|cell| self.mark_block(side, class, cell));
        } else {
            self.write_marked(side, class, |marker| marker.writer.content(block));
        }
        self.writer.close(block);
    }

    /// Gives a new or removed row without cells a cell, in which its mark can stand.
    pub(super) fn mark_empty_row(&mut self, side: DiffSide, row: &Block<'_>) {
        if row.blocks.is_empty() {
            self.writer.out.push_str("<td>");
            self.label(if side == DiffSide::Old { "Removed empty row" } else { "New empty row" });
            self.write_labels();
            self.writer.out.push_str("</td>");
        }
    }

    /// Opens a block outside any mark, where offsets and ids refer to the new text, so an old block gets none.
    pub(super) fn open_on(&mut self, side: DiffSide, block: &Block<'_>) {
        let before = (self.writer.units, self.writer.headings);
        if side == DiffSide::Old {
            self.writer.units = None;
            if self.writer.headings == HeadingStyle::Linked {
                self.writer.headings = HeadingStyle::Plain;
            }
        }
        self.open_block(block);
        (self.writer.units, self.writer.headings) = before;
    }

    /// Opens a block that holds a change. Waiting labels go before it, or else to the first place inside where HTML allows them.
    pub(super) fn open_block(&mut self, block: &Block<'_>) {
        if !has_fixed_parent(block) {
            self.write_labels();
        }
        let expanded = std::mem::replace(&mut self.writer.expanded, true);
        self.writer.open(block);
        self.writer.expanded = expanded;
        if !matches!(block.kind, BlockKind::Row(_)) && block.kind.required_child().is_none() {
            self.write_labels();
        }
    }
}

/// Returns whether nothing may come between a block and its parent.
fn has_fixed_parent(block: &Block<'_>) -> bool {
    match block.kind {
        BlockKind::Element(element) => !element.parents().is_empty(),
        _ => matches!(block.kind, BlockKind::Item | BlockKind::Summary | BlockKind::Row(_) | BlockKind::Cell(..)),
    }
}
