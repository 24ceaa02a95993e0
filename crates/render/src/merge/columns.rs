//! Finds how a side changed the columns of a table, and the rows of the other side that no longer fit.

use std::collections::{HashMap, HashSet};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};

use model::conflict::ConflictKind;

use super::html_tables::Grid;
use super::rows::Row;
use super::units::{Kind, Unit};
use super::{BASE, Leaves, MINE, THEIRS, Texts, cells};

/// The first units of a table tell what its columns are. Reading more for each table that takes one of its rows would be quadratic.
const SAMPLE: usize = 32;

/// Keeps a table's width in proportion to its text. Headings further right share the last column.
const MAX_COLUMNS_PER_CELL: usize = 8;

/// A hash of the headings above a column, because a long heading can cover hundreds of columns.
type Name = u64;

/// The columns of both sides, by the indexes of the first units of the three tables.
pub type Layouts = HashMap<[usize; 3], [Columns; 2]>;

/// For each column of a side's table, its column in the base.
#[derive(Debug, PartialEq, Eq)]
pub struct Columns {
    pub in_base: Vec<Option<usize>>,
    /// The names of the new columns.
    added: Vec<Name>,
    pub are_changed: bool,
}

impl Columns {
    /// Matches columns by name. Renaming changes no column if the others stay in place, unless all its values are new too.
    pub fn new(base: &[Unit<'_>], table: &[Unit<'_>]) -> Self {
        let ((base_names, base_rows), (names, rows)) = (read(base), read(table));
        let mut columns: HashMap<&Name, Vec<usize>> = HashMap::new();
        for (column, name) in base_names.iter().enumerate().rev() {
            columns.entry(name).or_default().push(column);
        }
        let mut in_base: Vec<Option<usize>> = names.iter().map(|name| columns.get_mut(name)?.pop()).collect();
        let stay = in_base.iter().enumerate().all(|(column, base)| base.is_none_or(|base| base == column));
        if stay && names.len() == base_names.len() && in_base.contains(&None) {
            let (old, new) = (values(&base_rows), values(&rows));
            for (column, base) in in_base.iter_mut().enumerate() {
                let is_replaced = old.get(&column).zip(new.get(&column)).is_some_and(|(old, new)| old.is_disjoint(new));
                *base = base.or((!is_replaced).then_some(column));
            }
        }
        let added: Vec<Name> = names.into_iter().zip(&in_base).filter(|(_, base)| base.is_none()).map(|(name, _)| name).collect();
        Self { are_changed: !stay || !added.is_empty() || in_base.len() != base_names.len(), in_base, added }
    }
}

/// Returns the names of a table's columns and its first rows below those. In HTML a name can take several rows.
fn read<'u, 'a>(table: &'u [Unit<'a>]) -> (Vec<Name>, Vec<&'u Unit<'a>>) {
    let mut rows = table.iter().take(SAMPLE).filter(|unit| unit.kind.has_cells() && unit.kind != Kind::TableDelimiter).peekable();
    // Spans alone make no columns: `colspan="99"` is a usual way to say "all columns".
    let starts = rows.clone().flat_map(|row| &row.html_cells).map(|cell| cell.column);
    let width = starts.clone().max().map_or(usize::MAX, |last| (MAX_COLUMNS_PER_CELL * starts.count()).min(last + 1));
    let (mut names, mut is_missing) = (Vec::new(), true);
    while let Some(row) = rows.next_if(|row| is_missing || (row.kind == Kind::HtmlRow && row.html_cells.iter().all(|cell| cell.is_heading)))
    {
        // One cell across the table is its title.
        is_missing = matches!(&row.html_cells[..], [cell] if cell.span.0 > 1);
        for (columns, content) in cells::contents(row) {
            let columns = columns.start.min(width - 1)..columns.end.min(width);
            names.resize(names.len().max(columns.end), Name::default());
            if !content.is_empty() {
                let heading = BuildHasherDefault::<DefaultHasher>::default().hash_one(content);
                names[columns].iter_mut().for_each(|name| *name = name.rotate_left(1) ^ heading);
            }
        }
    }
    (names, rows.collect())
}

/// Returns the values of each column that has any.
fn values(rows: &[&Unit<'_>]) -> HashMap<usize, HashSet<String>> {
    let mut values: HashMap<usize, HashSet<String>> = HashMap::new();
    for (columns, content) in rows.iter().flat_map(|row| cells::contents(row)).filter(|(_, content)| !content.is_empty()) {
        values.entry(columns.start).or_default().insert(content);
    }
    values
}

/// Marks the rows that one side added to a table whose columns the other side changed. Returns all such tables.
pub fn judge(texts: Texts<'_>, rows: &mut [Row], layouts: &Layouts) -> Leaves {
    let (mut reshaped, mut outdated) = (HashSet::new(), HashSet::new());
    for headers in rows.iter().filter_map(|row| Some([row.units[BASE]?, row.units[MINE]?, row.units[THEIRS]?])) {
        let Some(layout) = layouts.get(&headers).filter(|[mine, theirs]| mine != theirs) else { continue };
        reshaped.extend(headers.into_iter().enumerate());
        outdated.extend(
            [(THEIRS, &layout[0]), (MINE, &layout[1])]
                .into_iter()
                .filter(|(_, other)| other.are_changed)
                .map(|(side, _)| (side, headers[side])),
        );
    }
    for row in rows {
        let is_outdated = |side: usize| {
            let base_table = |unit: &Unit<'_>| reshaped.contains(&(BASE, unit.leaf));
            // A row that came from another table is as new to this one as an inserted row.
            row.unit(texts, side).is_some_and(|unit| unit.kind.has_cells() && outdated.contains(&(side, unit.leaf)))
                && !row.unit(texts, BASE).is_some_and(base_table)
        };
        if is_outdated(MINE) || is_outdated(THEIRS) {
            row.clash = Some(ConflictKind::Columns);
        }
    }
    reshaped
}

/// Marks the HTML rows whose cells would slide into other columns, because a cell above now covers more or fewer rows.
pub fn judge_spans(texts: Texts<'_>, rows: &mut [Row]) {
    let spans = |unit: &Unit<'_>| unit.html_cells.iter().map(|cell| cell.span).collect::<Vec<_>>();
    let mut grid = Grid::default();
    for row in rows.iter_mut().filter(|row| row.survives()) {
        let versions = [MINE, THEIRS].map(|side| row.unit(texts, side));
        let base = row.unit(texts, BASE).map(spans);
        match versions.into_iter().flatten().max_by_key(|unit| Some(spans(unit)) != base) {
            Some(unit) if unit.kind == Kind::Fence => grid = Grid::default(),
            Some(unit) if unit.kind == Kind::HtmlRow => {
                let columns = grid.place(&unit.html_cells);
                if !versions.into_iter().flatten().any(|unit| unit.html_cells.iter().map(|cell| &cell.column).eq(&columns)) {
                    row.clash = Some(ConflictKind::Columns);
                }
            }
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::merge::units::{PADDING, split};

    #[test]
    fn wide_headings_make_few_columns() {
        let width = |rows: &str| read(&split(&format!("{PADDING}<table>\n{rows}\n</table>\n")).unwrap()).0.len();
        assert_eq!(width("<tr><th colspan=99>Jobs</tr>\n<tr><th>Job<th>Days</tr>"), 2);
        assert_eq!(width("<tr><th colspan=3>Job<th>Days</tr>"), 4);
        assert_eq!(width(&"<th colspan=200>Job".repeat(100)), 100 * MAX_COLUMNS_PER_CELL);
    }
}
