//! Writes the diff of two tables: one table with the columns and rows of both.

use std::fmt::Write as _;
use std::slice::from_ref;

use super::align::Step;
use super::columns::Column;
use super::{DiffSide, DiffWriter, align, columns, fingerprint};
use crate::tree::{Align, Block, BlockKind, TableRole};

impl DiffWriter<'_, '_> {
    pub(super) fn diff_table(&mut self, old: &Block<'_>, new: &Block<'_>) {
        self.open_block(new);
        if new.kind == BlockKind::FrontMatter {
            self.diff_rows(&old.blocks, &new.blocks, &columns::unchanged(2));
        } else {
            let columns = columns::align(&old.blocks, &new.blocks);
            // The header row stays the header row, however much it changed.
            self.diff_row(&old.blocks[0], &new.blocks[0], &columns);
            self.diff_rows(&old.blocks[1..], &new.blocks[1..], &columns);
        }
        self.writer.close(new);
    }

    fn diff_rows(&mut self, old: &[Block<'_>], new: &[Block<'_>], columns: &[Column]) {
        let (old_kept, new_kept) = columns::kept(columns);
        for step in align::rows((old, &old_kept), (new, &new_kept)) {
            match step {
                Step::Same(before, after) => self.diff_row(&old[before], &new[after], columns),
                Step::Edited(before, after) => self.diff_row(&old[before.start], &new[after.start], columns),
                Step::Removed(before) => self.mark_row(DiffSide::Old, "block", &old[before], columns),
                Step::Added(after) => self.mark_row(DiffSide::New, "block", &new[after], columns),
                Step::MovedFrom(before) => self.mark_row(DiffSide::Old, "block moved", &old[before], columns),
                Step::MovedTo(before, after) => {
                    self.label("Moved here");
                    self.diff_row(&old[before.start], &new[after.start], columns);
                }
            }
        }
    }

    fn diff_row(&mut self, old: &Block<'_>, new: &Block<'_>, columns: &[Column]) {
        let is_header = new.kind == BlockKind::Row(TableRole::Column);
        self.open_block(new);
        for &column in columns {
            self.start_change();
            if is_header {
                self.label_column(column, old, new);
            }
            let (side, cell) = match column {
                Column::Kept { old: before, new: after, .. } => {
                    self.diff_cell(&old.blocks[before], &new.blocks[after]);
                    continue;
                }
                Column::Removed(before) => (DiffSide::Old, &old.blocks[before]),
                Column::Added(after) => (DiffSide::New, &new.blocks[after]),
            };
            // A whole column is one change, which has its number in the header.
            self.numbered = !is_header && self.labels.is_empty();
            self.mark_block(side, "block", cell);
        }
        self.writer.close(new);
        self.start_change();
    }

    fn diff_cell(&mut self, old: &Block<'_>, new: &Block<'_>) {
        if self.labels.is_empty() && fingerprint::of([old]) == fingerprint::of([new]) {
            self.writer.block(new);
        } else {
            self.diff_words(from_ref(old), from_ref(new));
        }
    }

    fn label_column(&mut self, column: Column, old_header: &Block<'_>, new_header: &Block<'_>) {
        self.labels.extend(column.label().map(str::to_owned));
        let Column::Kept { old, new, .. } = column else { return };
        let (old, new) = (&old_header.blocks[old].kind, &new_header.blocks[new].kind);
        match new {
            _ if old == new => {}
            BlockKind::Cell(_, Align::Left) => self.label("Now aligned left"),
            BlockKind::Cell(_, Align::Centre) => self.label("Now centred"),
            BlockKind::Cell(_, Align::Right) => self.label("Now aligned right"),
            _ => self.label("No longer aligned"),
        }
    }

    /// Marks a row that only one table has. It has no cells in the other table's own columns.
    fn mark_row(&mut self, side: DiffSide, class: &str, row: &Block<'_>, columns: &[Column]) {
        self.open_on(side, row);
        let index = |column: &Column| match (side, *column) {
            (DiffSide::Old, Column::Kept { old, .. } | Column::Removed(old)) => Some(old),
            (DiffSide::New, Column::Kept { new, .. } | Column::Added(new)) => Some(new),
            _ => None,
        };
        for span in columns.chunk_by(|left, right| index(left).is_none() && index(right).is_none()) {
            match index(&span[0]) {
                Some(index) => self.mark_block(side, class, &row.blocks[index]),
                None => {
                    let _ = write!(self.writer.out, "<td colspan=\"{}\"></td>", span.len());
                }
            }
        }
        self.writer.close(row);
    }
}
