//! Matches the columns of an old table to those of a new one.

use std::cmp::Reverse;

use super::align::longest_ascending;
use super::fingerprint;
use super::similarity::{MIN_SIMILARITY, WordHashes};
use crate::tree::Block;

/// The columns of wider tables are not matched, since each is compared with every other.
pub const MAX_COLUMNS: usize = 64;

/// A column of the comparison, by its indices in the old and the new table.
#[derive(Clone, Copy)]
pub enum Column {
    Kept { old: usize, new: usize, moved: bool },
    Removed(usize),
    Added(usize),
}

impl Column {
    /// Says what happened to the column, unless it stayed in its place.
    pub fn label(&self) -> Option<&'static str> {
        match self {
            Self::Kept { moved, .. } => moved.then_some("Moved column"),
            Self::Removed(_) => Some("Removed column"),
            Self::Added(_) => Some("New column"),
        }
    }
}

/// Returns `count` columns that stay where they are.
pub fn unchanged(count: usize) -> Vec<Column> {
    (0..count).map(|index| Column::Kept { old: index, new: index, moved: false }).collect()
}

/// Returns the old and the new indices of the columns that both tables have.
pub fn kept(columns: &[Column]) -> (Vec<usize>, Vec<usize>) {
    columns.iter().filter_map(|column| if let Column::Kept { old, new, .. } = *column { Some((old, new)) } else { None }).unzip()
}

/// Returns the new table's columns in order, with the removed ones at their old place. The first row of each table is its header.
pub fn align(old: &[Block<'_>], new: &[Block<'_>]) -> Vec<Column> {
    align_words(&words(old), &words(new))
}

/// Like [`align`], for columns that are known by their words.
pub fn align_words(old: &[ColumnWords], new: &[ColumnWords]) -> Vec<Column> {
    let (old_width, new_width) = (old.len(), new.len());
    let mut partners = vec![None; new_width];
    if old_width.max(new_width) <= MAX_COLUMNS {
        match_by_words(old, new, &mut partners);
    }
    let pairs: Vec<(usize, usize)> = partners.iter().enumerate().filter_map(|(new, old)| Some(((*old)?, new))).collect();
    let staying = longest_ascending(&pairs.iter().map(|&(old, _)| old).collect::<Vec<_>>());
    let (mut columns, mut at) = (Vec::new(), (0, 0));
    for (old, new) in staying.into_iter().map(|index| pairs[index]).chain([(old_width, new_width)]) {
        let removed: Vec<usize> = (at.0..old).filter(|&old| pairs.iter().all(|pair| pair.0 != old)).collect();
        columns.extend(between(&removed, at.1, &partners[at.1..new]));
        columns.extend((new < new_width).then_some(Column::Kept { old, new, moved: false }));
        at = (old + 1, new + 1);
    }
    columns
}

/// Returns the columns between two that stay. If as many were removed as added, they count as rewritten.
fn between(removed: &[usize], first: usize, partners: &[Option<usize>]) -> Vec<Column> {
    let rewritten = removed.len() == partners.iter().filter(|partner| partner.is_none()).count();
    let mut removed = removed.iter().copied();
    let mut columns: Vec<Column> = if rewritten { Vec::new() } else { removed.by_ref().map(Column::Removed).collect() };
    columns.extend(partners.iter().zip(first..).map(|(partner, new)| match *partner {
        Some(old) => Column::Kept { old, new, moved: true },
        None => removed.next().map_or(Column::Added(new), |old| Column::Kept { old, new, moved: false }),
    }));
    columns
}

/// The words of a column's header and of its other cells.
pub struct ColumnWords {
    /// `None` in a table without a header.
    header: Option<WordHashes>,
    cells: WordHashes,
    /// Tells apart columns with the same words in another order, such as "yes" and "no".
    fingerprint: u64,
}

impl ColumnWords {
    pub fn new(header: &[&Block<'_>], cells: &[&Block<'_>]) -> Self {
        let [header_words, words] = [WordHashes::of(header.iter().copied()), WordHashes::of(cells.iter().copied())];
        Self { header: (!header.is_empty()).then_some(header_words), cells: words, fingerprint: fingerprint::of(cells.iter().copied()) }
    }

    /// The header counts a little less than the cells, unless it has stayed in its place: values that swap their columns have changed.
    fn similarity(&self, other: &Self, is_same_place: bool) -> u32 {
        let cells = self.cells.overlap(&other.cells).similarity();
        let (Some(own), Some(others)) = (&self.header, &other.header) else { return cells * 7 / 4 };
        let header = own.overlap(others);
        let has_stayed = is_same_place && header.common > 0 && header.similarity() == 1000;
        cells + header.similarity() * if has_stayed { 105 } else { 75 } / 100
    }
}

fn words(rows: &[Block<'_>]) -> Vec<ColumnWords> {
    let Some((header, rows)) = rows.split_first() else { return Vec::new() };
    let cells = |column: usize| rows.iter().filter_map(|row| row.blocks.get(column)).collect::<Vec<_>>();
    header.blocks.iter().enumerate().map(|(column, header)| ColumnWords::new(&[header], &cells(column))).collect()
}

/// Gives each new column the most similar old one, best pairs first.
fn match_by_words(old: &[ColumnWords], new: &[ColumnWords], partners: &mut [Option<usize>]) {
    let mut pairs = Vec::new();
    for (i, old) in old.iter().enumerate() {
        for (j, new) in new.iter().enumerate() {
            pairs.push((old.similarity(new, i == j), i, j));
        }
    }
    pairs.sort_by_key(|&(score, i, j)| (Reverse(score), old[i].fingerprint != new[j].fingerprint, i.abs_diff(j)));
    for (score, i, j) in pairs {
        if score >= MIN_SIMILARITY && partners[j].is_none() && !partners.contains(&Some(i)) {
            partners[j] = Some(i);
        }
    }
}
