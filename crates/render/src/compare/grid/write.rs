//! Writes the comparison of two HTML tables.

use std::fmt::Write as _;
use std::slice::from_ref;

use super::{Grid, Row, Slot};
use crate::compare::columns::Column;
use crate::compare::plan::Change;
use crate::compare::{DiffWriter, structure};

impl DiffWriter<'_, '_> {
    pub(in crate::compare) fn write_grid(&mut self, grid: &Grid<'_>) {
        self.write_changes(&grid.captions);
        let mut labels: Vec<Option<&str>> = grid.columns.iter().map(Column::label).collect();
        for row in &grid.rows {
            self.label_row(row);
            self.open_on(row.side, row.block);
            if row.cells.is_empty() && (row.is_moved || row.was.is_none_or(|was| was.kind != row.block.kind)) {
                self.mark_empty_row(row.side, row.block);
            }
            for slot in &row.cells {
                if slot.gap > 0 {
                    let _ = write!(self.writer.out, "<td colspan=\"{}\"></td>", slot.gap);
                }
                if row.was.is_some() {
                    self.start_cell(slot, grid.columns[slot.columns.start], &mut labels[slot.columns.start]);
                }
                self.write_slot(slot);
            }
            self.writer.close(row.block);
            if row.was.is_some() {
                self.start_change();
            }
        }
    }

    fn label_row(&mut self, row: &Row<'_>) {
        let Some(was) = row.was.filter(|_| !row.cells.is_empty()) else { return };
        if row.is_moved {
            self.label("Moved here");
        }
        self.labels.extend(structure::describe_change(from_ref(was), from_ref(row.block)));
    }

    /// A whole column is one change, which has its label and its number in its first cell.
    fn start_cell(&mut self, slot: &Slot<'_>, column: Column, label: &mut Option<&str>) {
        let is_in_column = slot.columns.len() == 1;
        if let Some(label) = label.take_if(|_| is_in_column) {
            self.label(label);
        }
        self.numbered = is_in_column && !matches!(column, Column::Kept { .. }) && self.labels.is_empty();
    }

    fn write_slot(&mut self, slot: &Slot<'_>) {
        self.writer.cell_span = Some((slot.columns.len(), slot.rows));
        match if let Change::MovedTo(change) = &slot.change { change } else { &slot.change } {
            Change::Same(_, new) if !self.labels.is_empty() => {
                self.open_block(new);
                self.writer.content(new);
                self.writer.close(new);
            }
            change => self.write_change(change),
        }
    }
}
