//! Names each table row by its key: the fewest first cells that tell the rows of its table apart.

use std::collections::{HashMap, HashSet};

use super::entries::{Entry, Scope, comparable};
use super::units::{Kind, Unit};
use super::{BASE, MINE, THEIRS, Texts, cells};

/// Nobody looks a row up by more cells.
const MAX_KEY_COLUMNS: usize = 4;

/// A row's unit, its table and its first cells.
type TableRow = (usize, Scope, Vec<String>);

/// Returns the named rows of each text. A table with rows that no key tells apart has none.
pub fn entries(texts: Texts<'_>, row_of: &[Vec<usize>; 3]) -> [Vec<Entry>; 3] {
    let rows = [BASE, MINE, THEIRS].map(|text| -> Vec<TableRow> {
        let units = texts[text].iter().enumerate();
        units.filter_map(|(index, unit)| Some((index, Scope::Table(row_of[text][unit.leaf]), first_cells(unit)?))).collect()
    });
    let repeated = rows.each_ref().map(|rows| find_repeated(rows));
    let mut widths: HashMap<Scope, usize> = HashMap::new();
    for (table, cells) in &repeated[BASE] {
        let width = widths.entry(*table).or_default();
        *width = (cells.len() + 1).max(*width);
    }
    [BASE, MINE, THEIRS].map(|text| {
        let entry = |(index, scope, cells): &TableRow| {
            // What one side repeats needs a longer key than the base did.
            let mut keys = (widths.get(scope).copied().unwrap_or(1)..=cells.len()).map(|width| &cells[..width]);
            let key = keys.find(|key| repeated.iter().all(|repeated| !repeated.contains(&(*scope, *key))))?;
            Some(Entry { scope: *scope, name: key.join("\n"), value: texts[text][*index].key.to_string(), units: *index..index + 1 })
        };
        rows[text].iter().filter_map(entry).collect()
    })
}

/// Returns the first cells that several rows of a table share.
fn find_repeated(rows: &[TableRow]) -> HashSet<(Scope, &[String])> {
    let mut seen = HashSet::new();
    let keys = rows.iter().flat_map(|(_, table, cells)| (1..=cells.len()).map(move |width| (*table, &cells[..width])));
    keys.filter(|key| !seen.insert(*key)).collect()
}

/// Returns a row's first cells without their formatting, unless the very first is empty or a mere sign.
fn first_cells(unit: &Unit<'_>) -> Option<Vec<String>> {
    if !matches!(unit.kind, Kind::TableRow | Kind::HtmlRow) {
        return None;
    }
    let contents = cells::contents(unit);
    let cells: Vec<String> =
        contents.iter().take(MAX_KEY_COLUMNS).map(|(_, cell)| comparable(cell.trim_matches(['*', '_', '`']))).collect();
    (contents.first()?.0.start == 0 && cells[0].contains(char::is_alphanumeric)).then_some(cells)
}
