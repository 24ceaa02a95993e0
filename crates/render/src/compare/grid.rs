//! Lays two HTML tables over each other, so that every cell of both stays under its own heading, whatever it spans.

use std::ops::Range;

use self::layout::{Cell, Layout};
use super::DiffSide;
use super::align::{self, Step};
use super::columns::{self, Column};
use super::plan::{self, Change};
use crate::tree::Block;

mod layout;
mod write;

/// One table with the columns and rows of both.
pub struct Grid<'t> {
    captions: Vec<Change<'t>>,
    columns: Vec<Column>,
    rows: Vec<Row<'t>>,
}

struct Row<'t> {
    /// The new row, or else the old one.
    block: &'t Block<'t>,
    side: DiffSide,
    /// The old row that a new one was.
    was: Option<&'t Block<'t>>,
    is_moved: bool,
    cells: Vec<Slot<'t>>,
}

/// A cell of the comparison.
struct Slot<'t> {
    columns: Range<usize>,
    rows: usize,
    /// The free columns before it.
    gap: usize,
    change: Change<'t>,
}

/// An old cell in a row of the comparison.
struct OldCell<'t> {
    cell: Cell<'t>,
    column: usize,
    /// Whether it only shows where a moved row was.
    is_trace: bool,
}

/// For each column or row of the old and of the new table, its index in the comparison.
struct Places {
    old: Vec<usize>,
    new: Vec<usize>,
}

impl<'t> Grid<'t> {
    /// Returns `None` unless both blocks are HTML tables of a size that can be compared.
    pub fn new(old: &'t Block<'t>, new: &'t Block<'t>) -> Option<Self> {
        let (old, new) = (Layout::of(old)?, Layout::of(new)?);
        let columns = columns::align_words(&old.words(), &new.words());
        let across = Places::of_columns(&columns, old.width, new.width);
        let mut grid = Self { captions: plan::changes(old.captions, new.captions), columns, rows: Vec::new() };
        let steps = align::rows_by((old.rows, grid.kept_cells(&old, &across.old)), (new.rows, grid.kept_cells(&new, &across.new)));
        let mut down = Places { old: vec![0; old.rows.len()], new: vec![0; new.rows.len()] };
        let mut waiting: Vec<Vec<OldCell<'t>>> =
            steps.into_iter().map(|step| grid.add_row(step, (&old, &new), &across, &mut down)).collect();
        // A cell outlives its first row or column if it spans one that stays.
        for cell in old.cells.iter().flatten() {
            let row = down.old[cell.rows.clone()].iter().copied().find(|&row| grid.rows[row].was.is_some());
            let column = grid.first_kept(cell, &across.old).unwrap_or(across.old[cell.columns.start]);
            waiting[row.unwrap_or(down.old[cell.rows.start])].push(OldCell { cell: cell.clone(), column, is_trace: false });
        }
        for cell in new.cells.iter().flatten() {
            grid.add_new_cell(cell.block, (stretch(&cell.columns, &across.new), stretch(&cell.rows, &down.new)), &mut waiting);
        }
        grid.add_old_cells(waiting);
        Some(grid)
    }

    /// Returns what happened to the captions and the cells, in order.
    pub fn changes(&self) -> impl Iterator<Item = &Change<'t>> {
        self.captions.iter().chain(self.rows.iter().flat_map(|row| &row.cells).map(|slot| &slot.change))
    }

    fn first_kept(&self, cell: &Cell<'_>, places: &[usize]) -> Option<usize> {
        places[cell.columns.clone()].iter().copied().find(|&column| matches!(self.columns[column], Column::Kept { .. }))
    }

    /// Returns each row's cells in the columns that both tables have, in the order of the comparison.
    fn kept_cells(&self, table: &Layout<'t>, places: &[usize]) -> Vec<Vec<&'t Block<'t>>> {
        let of_row = |row: &Vec<Cell<'t>>| {
            let mut kept: Vec<_> = row.iter().filter_map(|cell| Some((self.first_kept(cell, places)?, cell.block))).collect();
            kept.sort_by_key(|&(column, _)| column);
            kept.into_iter().map(|(_, block)| block).collect()
        };
        table.cells.iter().map(of_row).collect()
    }

    /// Adds a row without cells. Returns the cells that show where a moved row was.
    fn add_row(&mut self, step: Step, (old, new): (&Layout<'t>, &Layout<'t>), across: &Places, down: &mut Places) -> Vec<OldCell<'t>> {
        let is_moved = matches!(step, Step::MovedTo(..));
        let mut add = |block, side, was| self.rows.push(Row { block, side, was, is_moved, cells: Vec::new() });
        let (before, after) = match step {
            Step::Same(before, after) => (Some(before), Some(after)),
            Step::Edited(before, after) | Step::MovedTo(before, after) => (Some(before.start), Some(after.start)),
            Step::Removed(before) => (Some(before), None),
            Step::Added(after) => (None, Some(after)),
            Step::MovedFrom(before) => {
                add(&old.rows[before], DiffSide::Old, None);
                let trace = |cell: &Cell<'t>| OldCell { cell: cell.clone(), column: across.old[cell.columns.start], is_trace: true };
                return old.cells[before].iter().map(trace).collect();
            }
        };
        match (before.map(|before| &old.rows[before]), after) {
            (was, Some(after)) => add(&new.rows[after], DiffSide::New, was),
            (Some(was), None) => add(was, DiffSide::Old, None),
            (None, None) => {}
        }
        for (places, index) in [(&mut down.old, before), (&mut down.new, after)] {
            if let Some(index) = index {
                places[index] = self.rows.len() - 1;
            }
        }
        Vec::new()
    }

    /// Adds a cell of the new table, and compares it with the old cells that it covers.
    fn add_new_cell(&mut self, new: &'t Block<'t>, (columns, rows): (Range<usize>, Range<usize>), waiting: &mut [Vec<OldCell<'t>>]) {
        let mut covered = Vec::new();
        for row in &mut waiting[rows.clone()] {
            covered.extend(row.extract_if(.., |old| columns.contains(&old.column)).filter(|old| !old.is_trace).map(|old| old.cell.block));
        }
        let row = &mut self.rows[rows.start];
        let change = plan::cell(&covered, new);
        let is_moved = !covered.is_empty() && (row.is_moved || matches!(self.columns[columns.start], Column::Kept { moved: true, .. }));
        let change = if is_moved { Change::MovedTo(Box::new(change)) } else { change };
        row.cells.push(Slot { columns, rows: rows.len(), gap: 0, change });
    }

    /// Adds the old cells that no new one covers, and measures the gaps.
    fn add_old_cells(&mut self, waiting: Vec<Vec<OldCell<'t>>>) {
        let mut taken_until = vec![0; self.columns.len()];
        for (index, (row, mut cells)) in self.rows.iter_mut().zip(waiting).enumerate() {
            for slot in &row.cells {
                taken_until[slot.columns.clone()].iter_mut().for_each(|until| *until = (index + slot.rows).max(*until));
            }
            // From the right, so that each cell ends before the next.
            cells.sort_by_key(|old| std::cmp::Reverse(old.column));
            for OldCell { cell, column, is_trace } in cells {
                let free = taken_until[column + 1..].iter().take(cell.columns.len() - 1).take_while(|&&until| until <= index).count();
                taken_until[column..=column + free].fill(index + 1);
                let change = if is_trace { Change::MovedFrom(cell.block) } else { Change::Removed(cell.block) };
                row.cells.push(Slot { columns: column..column + free + 1, rows: 1, gap: 0, change });
            }
            row.cells.sort_by_key(|slot| slot.columns.start);
            let mut from = 0;
            for slot in &mut row.cells {
                slot.gap = taken_until[from..slot.columns.start].iter().filter(|&&until| until <= index).count();
                from = slot.columns.start;
            }
        }
    }
}

impl Places {
    fn of_columns(columns: &[Column], old_width: usize, new_width: usize) -> Self {
        let mut places = Self { old: vec![0; old_width], new: vec![0; new_width] };
        for (index, column) in columns.iter().enumerate() {
            match *column {
                Column::Kept { old, new, .. } => (places.old[old], places.new[new]) = (index, index),
                Column::Removed(old) => places.old[old] = index,
                Column::Added(new) => places.new[new] = index,
            }
        }
        places
    }
}

/// Returns what a new cell's columns or rows are in the comparison, with the removed ones between them.
fn stretch(own: &Range<usize>, places: &[usize]) -> Range<usize> {
    places[own.start]..places[own.end - 1] + 1
}
