//! Matches the columns of an old table to those of a new one.

use std::cmp::Reverse;

use super::align::longest_ascending;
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
    let width = |rows: &[Block<'_>]| rows.first().map_or(0, |header| header.blocks.len());
    let (old_width, new_width) = (width(old), width(new));
    let mut partners = vec![None; new_width];
    if old_width.max(new_width) <= MAX_COLUMNS {
        match_by_words(&words(old, old_width), &words(new, new_width), &mut partners);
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
type ColumnWords = (WordHashes, WordHashes);

fn words(rows: &[Block<'_>], width: usize) -> Vec<ColumnWords> {
    let of = |rows: &[Block<'_>], column: usize| WordHashes::of(rows.iter().filter_map(|row| row.blocks.get(column)));
    (0..width).map(|column| (of(&rows[..1], column), of(&rows[1..], column))).collect()
}

/// Gives each new column the most similar old one, best pairs first. The header counts a little less than the cells.
fn match_by_words(old: &[ColumnWords], new: &[ColumnWords], partners: &mut [Option<usize>]) {
    let mut pairs = Vec::new();
    for (i, (old_header, old_cells)) in old.iter().enumerate() {
        for (j, (new_header, new_cells)) in new.iter().enumerate() {
            pairs.push((old_header.overlap(new_header).similarity() * 3 / 4 + old_cells.overlap(new_cells).similarity(), i, j));
        }
    }
    pairs.sort_by_key(|&(score, i, j)| (Reverse(score), i.abs_diff(j)));
    for (score, i, j) in pairs {
        if score >= MIN_SIMILARITY && partners[j].is_none() && !partners.contains(&Some(i)) {
            partners[j] = Some(i);
        }
    }
}
