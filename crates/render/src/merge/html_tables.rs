//! Finds the rows and cells of HTML tables, and the column that each cell stands in. A table in a cell is part of that cell.

use std::collections::BTreeMap;
use std::ops::Range;

use pulldown_cmark::Event;

use crate::parse::markdown::Events;
use crate::parse::raw::{self, Piece, Tag};

/// No table has more columns or rows under one cell.
const MAX_SPAN: usize = 200;

#[derive(Default)]
pub struct HtmlTable {
    pub start_tag: Range<usize>,
    pub rows: Vec<HtmlRow>,
    /// Empty if the table is never closed.
    pub end_tag: Range<usize>,
}

pub struct HtmlRow {
    pub range: Range<usize>,
    pub cells: Vec<HtmlCell>,
}

#[derive(Clone, Debug)]
pub struct HtmlCell {
    /// With its tags, from the start of its row.
    pub range: Range<usize>,
    pub is_heading: bool,
    /// The first column that it covers.
    pub column: usize,
    /// How many columns and rows it covers.
    pub span: (usize, usize),
}

/// Gives the cells of one row after another their columns.
#[derive(Default)]
pub struct Grid {
    /// The cells that reach down into the next row, by their column: the column after each, and its remaining rows.
    covered: BTreeMap<usize, (usize, usize)>,
}

impl Grid {
    pub fn place(&mut self, cells: &[HtmlCell]) -> Vec<usize> {
        let (mut columns, mut column) = (Vec::new(), 0);
        for cell in cells {
            while let Some((after, _)) = self.covered.get(&column) {
                column = *after;
            }
            columns.push(column);
            self.covered.insert(column, (column + cell.span.0, cell.span.1));
        }
        self.covered.retain(|_, (_, rows)| {
            *rows -= 1;
            *rows > 0
        });
        columns
    }
}

#[derive(Default)]
struct Reader {
    tables: Vec<HtmlTable>,
    table: HtmlTable,
    /// The number of open tables.
    depth: usize,
    grid: Grid,
    /// The row and the cell that have not ended yet.
    row: Option<HtmlRow>,
    cell: Option<HtmlCell>,
}

/// Returns the tables of a text. Their offsets are greater by `shift`.
pub fn find(text: &str, shift: usize) -> Vec<HtmlTable> {
    if !has_table(text) {
        return Vec::new();
    }
    let mut reader = Reader::default();
    for (event, range) in Events::new(text) {
        let is_block = matches!(event, Event::Start(pulldown_cmark::Tag::HtmlBlock));
        if !is_block && !matches!(event, Event::InlineHtml(_)) {
            continue;
        }
        for (place, piece) in raw::pieces(&text[range.clone()]) {
            // In a paragraph only end tags have an effect.
            if let Piece::Tag(tag) = piece
                && (is_block || tag.is_end)
            {
                let (start, end) = (range.start + place.start, range.start + place.end);
                reader.read(&tag, shift + start..shift + end, shift + text[..start].trim_end().len());
            }
        }
    }
    if let Some(end) = reader.table.rows.last().map(|row| row.range.end) {
        reader.tables.push(HtmlTable { end_tag: end..end, ..reader.table });
    }
    reader.tables
}

pub fn has_table(text: &str) -> bool {
    text.split('<').skip(1).any(|tag| tag.get(.."table".len()).is_some_and(|name| name.eq_ignore_ascii_case("table")))
}

impl Reader {
    /// A row or cell without an end tag ends at `before`, where the white space before the next tag begins.
    fn read(&mut self, tag: &Tag<'_>, place: Range<usize>, before: usize) {
        match (tag.name.as_str(), tag.is_end, self.depth) {
            ("table", false, 0) => (self.table.start_tag, self.depth, self.grid) = (place, 1, Grid::default()),
            ("table", false, _) => self.depth += 1,
            ("table", true, 1) => {
                self.end_row(before);
                (self.table.end_tag, self.depth) = (place, 0);
                self.tables.push(std::mem::take(&mut self.table));
            }
            ("table", true, 2..) => self.depth -= 1,
            ("tr", false, 1) => {
                self.end_row(before);
                self.row = Some(HtmlRow { range: place, cells: Vec::new() });
            }
            ("tr", true, 1) => {
                self.end_cell(before);
                self.end_row(place.end);
            }
            ("td" | "th", false, 1) => {
                self.end_cell(before);
                self.row.get_or_insert_with(|| HtmlRow { range: place.clone(), cells: Vec::new() });
                let span = |name| tag.get(name).and_then(|count| count.parse().ok()).filter(|count| (1..=MAX_SPAN).contains(count));
                let span = (span("colspan").unwrap_or(1), span("rowspan").unwrap_or(1));
                self.cell = Some(HtmlCell { range: place, is_heading: tag.name == "th", column: 0, span });
            }
            ("td" | "th", true, 1) => self.end_cell(place.end),
            ("thead" | "tbody" | "tfoot" | "caption", _, 1) => self.end_row(before),
            _ => {}
        }
    }

    fn end_cell(&mut self, end: usize) {
        if let Some((cell, row)) = self.cell.take().zip(self.row.as_mut()) {
            row.cells.push(HtmlCell { range: cell.range.start - row.range.start..end - row.range.start, ..cell });
        }
    }

    fn end_row(&mut self, end: usize) {
        self.end_cell(end);
        let Some(HtmlRow { range, mut cells }) = self.row.take() else { return };
        for (index, column) in self.grid.place(&cells).into_iter().enumerate() {
            cells[index].column = column;
        }
        self.table.rows.push(HtmlRow { range: range.start..end, cells });
    }
}
