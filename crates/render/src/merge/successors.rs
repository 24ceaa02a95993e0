//! Finds the table rows that one side may have moved and edited, although they are too short to be sure.
//!
//! Merging such a row's cells could make up a row, and keeping both versions could double one. So if the other side changed the row too,
//! or reordered the table, the old and the new place are one conflict.

use std::collections::{HashMap, HashSet};

use model::conflict::ConflictKind;

use super::matching::SIMILAR_IN_PLACE;
use super::rows::{self, Row};
use super::units::{Kind, Unit};
use super::words::Words;
use super::{BASE, MAX_CONFLICTS, MINE, THEIRS, Texts};

pub fn bind(texts: Texts<'_>, rows: &mut [Row]) {
    let row_of = [BASE, MINE, THEIRS].map(|text| rows::index(texts, rows, text));
    let table = |text: usize, unit: &Unit<'_>| matches!(unit.kind, Kind::TableRow | Kind::HtmlRow).then(|| row_of[text][unit.leaf]);
    let mut spans = Vec::new();
    for (side, other) in [(MINE, THEIRS), (THEIRS, MINE)] {
        let mut added: HashMap<usize, Vec<(usize, Words)>> = HashMap::new();
        for (index, unit) in rows.iter().enumerate().filter_map(|(index, row)| Some((index, row.inserted_by(texts, side)?))) {
            if let Some(table) = table(side, unit) {
                added.entry(table).or_default().push((index, Words::of([unit])));
            }
        }
        let kept: Vec<&Unit<'_>> = row_of[other].iter().filter_map(|row| rows[*row].unit(texts, BASE)).collect();
        let swaps = kept.windows(2).filter(|pair| pair[0].leaf == pair[1].leaf && pair[0].start > pair[1].start);
        let reordered: HashSet<usize> = swaps.map(|pair| pair[0].leaf).collect();
        let is_reordered = |row: &Row| row.unit(texts, BASE).is_some_and(|unit| reordered.contains(&unit.leaf));
        let is_disputed =
            |row: &Row| row.units[other].is_none() || row.is_changed_by(texts, other) || row.clash.is_some() || is_reordered(row);
        let lost = rows.iter().enumerate().filter(|(_, row)| row.units[side].is_none() && is_disputed(row)).filter_map(|(index, row)| {
            let unit = row.unit(texts, BASE)?;
            Some((index, Words::of([unit]), added.get(&table(BASE, unit)?)?))
        });
        for (old, words, added) in lost.take(MAX_CONFLICTS) {
            let similar = added.iter().filter(|(_, new)| words.similarity(new) >= SIMILAR_IN_PLACE);
            let best = similar.max_by(|(_, one), (_, next)| words.similarity(one).total_cmp(&words.similarity(next)));
            spans.extend(best.map(|&(new, _)| (old.min(new)..old.max(new) + 1, ConflictKind::Edit)));
        }
    }
    rows::bind(rows, spans);
}
