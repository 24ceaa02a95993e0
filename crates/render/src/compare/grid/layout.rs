//! The columns and rows that each cell of an HTML table covers, as a browser places them.

use std::ops::Range;

use crate::compare::columns::{ColumnWords, MAX_COLUMNS};
use crate::tree::{Block, BlockKind};

pub struct Layout<'t> {
    pub captions: &'t [Block<'t>],
    pub rows: &'t [Block<'t>],
    /// The cells that start in each row.
    pub cells: Vec<Vec<Cell<'t>>>,
    pub width: usize,
}

#[derive(Clone)]
pub struct Cell<'t> {
    pub block: &'t Block<'t>,
    pub columns: Range<usize>,
    pub rows: Range<usize>,
}

impl<'t> Layout<'t> {
    /// Returns `None` for another block, a table that is too wide, and one with a caption between its rows.
    pub fn of(table: &'t Block<'t>) -> Option<Self> {
        let (captions, rows) = table.blocks.split_at(table.blocks.iter().position(|row| row.kind.tag_name() == "tr")?);
        let (mut cells, mut taken_until) = (Vec::new(), [0; MAX_COLUMNS]);
        for (index, row) in rows.iter().enumerate() {
            let (mut own, mut next) = (Vec::new(), 0);
            for block in &row.blocks {
                let (BlockKind::Element(element), "td" | "th") = (&block.kind, block.kind.tag_name()) else { return None };
                let start = (next..MAX_COLUMNS).find(|&column| taken_until[column] <= index)?;
                let end = rows.len().min(index + usize::from(element.span.1));
                next = MAX_COLUMNS.min(start + usize::from(element.span.0));
                taken_until[start..next].iter_mut().for_each(|until| *until = end.max(*until));
                own.push(Cell { block, columns: start..next, rows: index..end });
            }
            cells.push(own);
        }
        // `colspan="99"` is a usual way to say "all columns".
        let width = cells.iter().flatten().map(|cell| cell.columns.start + 1).max()?;
        cells.iter_mut().flatten().for_each(|cell| cell.columns.end = width.min(cell.columns.end));
        Some(Self { captions, rows, cells, width })
    }

    /// Returns the words of each column, without the cells that several columns share.
    pub fn words(&self) -> Vec<ColumnWords> {
        let header = self.cells.iter().take_while(|row| row.iter().all(|cell| cell.block.kind.tag_name() == "th")).count();
        let mut columns = vec![(Vec::new(), Vec::new()); self.width];
        for cell in self.cells.iter().flatten().filter(|cell| cell.columns.len() == 1) {
            let (head, body) = &mut columns[cell.columns.start];
            if cell.rows.start < header { head.push(cell.block) } else { body.push(cell.block) }
        }
        columns.iter().map(|(head, body)| ColumnWords::new(head, body)).collect()
    }
}
