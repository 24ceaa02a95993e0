//! Merges a table row cell by cell, following columns that one side added, removed or moved.

use std::borrow::Cow;
use std::ops::Range;

use super::columns::Columns;
use super::html_tables::has_table;
use super::units::{Kind, Unit, is_indentation};
use super::{BASE, MINE, THEIRS, winner};
use crate::changes::diff;
use crate::parse::raw::{self, Piece};

/// A row with the edits of both sides.
#[derive(Debug)]
pub struct MergedCells {
    pub body: String,
    /// The cells that both changed differently: where my text is in the body, and their text.
    pub conflicts: Vec<(Range<usize>, String)>,
}

/// Returns the ranges of a row's cells, with their padding or their tags.
pub fn split(unit: &Unit<'_>) -> Vec<Range<usize>> {
    if unit.kind == Kind::HtmlRow {
        return unit.html_cells.iter().map(|cell| cell.range.clone()).collect();
    }
    let row = unit.body;
    let pipes = row.match_indices('|').map(|(at, _)| at).filter(|at| !row[..*at].ends_with('\\'));
    let mut start = 0;
    let mut cells: Vec<Range<usize>> = pipes.chain([row.len()]).map(|end| std::mem::replace(&mut start, end + 1)..end).collect();
    cells.pop_if(|last| last.start > 0 && row[last.clone()].trim().is_empty());
    if row.starts_with('|') {
        cells.remove(0);
    }
    cells
}

/// Returns a cell without its padding.
pub fn key(kind: Kind, cell: &str) -> Cow<'_, str> {
    if kind == Kind::TableDelimiter { cell.trim().replacen('-', "=", 1).replace('-', "").into() } else { cell.trim().into() }
}

/// Returns what each cell of a row says, with the columns that the cell covers.
pub fn contents(unit: &Unit<'_>) -> Vec<(Range<usize>, String)> {
    let content = |(index, cell): (usize, Range<usize>)| match unit.html_cells.get(index) {
        Some(html) => (html.column..html.column + html.span.0, without_tags(&unit.body[cell])),
        None => (index..index + 1, unit.body[cell].trim().to_owned()),
    };
    split(unit).into_iter().enumerate().map(content).collect()
}

pub fn without_tags(html: &str) -> String {
    let texts = raw::pieces(html).into_iter().filter(|(_, piece)| *piece == Piece::Text);
    texts.flat_map(|(range, _)| html[range].split_whitespace()).collect::<Vec<_>>().join(" ")
}

/// Returns what a row of an HTML table has outside its cells, with white space only between words.
pub fn html_frame(unit: &Unit<'_>) -> String {
    if unit.kind != Kind::HtmlRow {
        return String::new();
    }
    let starts = std::iter::once(0).chain(unit.html_cells.iter().map(|cell| cell.range.end));
    let ends = unit.html_cells.iter().map(|cell| cell.range.start).chain([unit.body.len()]);
    let pieces = starts.zip(ends).flat_map(|(start, end)| unit.body[start..end].split(|letter| is_indentation(letter) || letter == '\n'));
    pieces.fold(String::new(), |frame, piece| {
        let parts_words = frame.ends_with(char::is_alphanumeric) && piece.starts_with(char::is_alphanumeric);
        frame + if parts_words { " " } else { "" } + piece
    })
}

/// Merges a row. Returns `None` if its cells cannot be merged one by one.
pub fn merge(units: [&Unit<'_>; 3], [my_columns, their_columns]: &[Columns; 2]) -> Option<MergedCells> {
    let is_same_layout = my_columns == their_columns;
    let (shaper, other, columns) = match (my_columns.are_changed, their_columns.are_changed) {
        (true, true) if !is_same_layout => return None,
        (false, true) => (THEIRS, MINE, their_columns),
        _ => (MINE, THEIRS, my_columns),
    };
    if !can_merge_html([units[BASE], units[shaper], units[other]], columns) {
        return None;
    }
    let cells = units.map(split);
    let text = |side: usize, column: Option<usize>| Some(&units[side].body[cells[side].get(column?)?.clone()]);
    let value = |side: usize, column: Option<usize>| key(units[side].kind, text(side, column).unwrap_or_default());
    let (mut merged, mut at) = (MergedCells { body: String::new(), conflicts: Vec::new() }, 0);
    let mut is_merged = vec![false; cells[other].len()];
    for (column, cell) in cells[shaper].iter().enumerate() {
        let in_base = *columns.in_base.get(column)?;
        let in_other = if is_same_layout { Some(column) } else { in_base };
        if let Some(is_merged) = in_other.and_then(|column| is_merged.get_mut(column)) {
            *is_merged = true;
        }
        merged.body.push_str(&units[shaper].body[at..cell.start]);
        at = cell.end;
        let own = &units[shaper].body[cell.clone()];
        match winner(value(BASE, in_base), value(shaper, Some(column)), value(other, in_other)) {
            Some(MINE) => merged.body.push_str(own),
            Some(_) => merged.body.push_str(text(other, in_other)?),
            None => match text(BASE, in_base).and_then(|base| merge_lines(base, [own, text(other, in_other)?])) {
                Some(lines) => merged.body.push_str(&lines),
                None => merged.push_conflict(own, text(other, in_other).filter(|_| is_same_layout)?),
            },
        }
    }
    merged.body.push_str(&units[shaper].body[at..]);
    let is_lost = |column: usize| !is_merged[column] && (is_same_layout || value(other, Some(column)) != value(BASE, Some(column)));
    // A row with another first cell and more changes, or with most cells changed, is another row. One cell of the rival does not fit in.
    let is_rewritten = |side: usize| {
        let is_changed = |column: &usize| value(side, Some(*column)) != value(BASE, Some(*column));
        let changed = (0..cells[side].len()).filter(is_changed).count();
        !columns.are_changed && changed > 1 && (is_changed(&0) || 2 * changed > cells[side].len())
    };
    let is_spliced = !merged.conflicts.is_empty() && (is_rewritten(MINE) || is_rewritten(THEIRS));
    (!is_spliced && !(0..is_merged.len()).any(is_lost)).then_some(merged)
}

impl MergedCells {
    fn push_conflict(&mut self, mine: &str, theirs: &str) {
        // An empty cell's place is in the middle of its padding.
        let padding = if mine.trim().is_empty() { usize::from(mine.starts_with(' ')) } else { mine.len() - mine.trim_start().len() };
        let start = self.body.len() + padding;
        self.conflicts.push((start..start + mine.trim().len(), theirs.trim().to_owned()));
        self.body.push_str(mine);
    }
}

/// Returns whether the cells of HTML rows can be paired by their position, and the second row can give all that stands between them.
fn can_merge_html(units: [&Unit<'_>; 3], columns: &Columns) -> bool {
    let [base, shaper, other] = units.map(html_frame);
    let is_regular = |unit: &&Unit<'_>| {
        if columns.are_changed {
            unit.html_cells.iter().enumerate().all(|(index, cell)| (cell.column, cell.span.0) == (index, 1))
        } else {
            unit.html_cells.len() == units[0].html_cells.len()
        }
    };
    winner(base, shaper, other) == Some(MINE) && units.iter().all(is_regular)
}

/// Merges changes to lines of a cell that do not touch. The lines of a table in the cell depend on each other.
fn merge_lines(base: &str, sides: [&str; 2]) -> Option<String> {
    if !base.contains('\n') || sides.into_iter().any(has_table) {
        return None;
    }
    let changes = sides.into_iter().flat_map(|side| diff::lines(base, side).into_iter().map(move |hunk| (hunk.old, &side[hunk.new])));
    let mut changes: Vec<(Range<usize>, &str)> = changes.collect();
    changes.sort_by_key(|(old, _)| old.start);
    changes.dedup();
    if changes.windows(2).any(|pair| pair[0].0.end >= pair[1].0.start) {
        return None;
    }
    let (mut merged, mut at) = (String::new(), 0);
    for (old, new) in changes {
        merged.extend([&base[at..old.start], new]);
        at = old.end;
    }
    Some(merged + &base[at..])
}
