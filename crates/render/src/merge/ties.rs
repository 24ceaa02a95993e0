//! Decides which rows make sense only together, so that a conflict in one of them includes all.

use std::collections::HashSet;

use model::conflict::ConflictKind;

use super::rows::Row;
use super::side::RunPart;
use super::units::{Kind, Unit};
use super::{BASE, Leaves, MINE, THEIRS, Texts, keys};

/// Returns for each row whether a conflict that includes it must include the next row too, and the other way round.
pub fn find(texts: Texts<'_>, rows: &[Row], reshaped: &Leaves, rewritten: &Leaves, renumbered: &HashSet<(usize, usize)>) -> Vec<bool> {
    let mut whole_leaves = reshaped | rewritten;
    for row in rows {
        let units = [BASE, MINE, THEIRS].into_iter().filter_map(|text| Some((text, row.unit(texts, text)?)));
        let holds_together =
            |unit: &Unit<'_>| (unit.kind.is_frame() && !row.is_in_both()) || unit.html_cells.iter().any(|cell| cell.span.1 > 1);
        whole_leaves.extend(units.filter(|(_, unit)| holds_together(unit)).map(|(text, unit)| (text, unit.leaf)));
    }
    let mut ties = vec![false; rows.len()];
    for span in keys::find_edited(texts, rows) {
        ties[span].fill(true);
    }
    let mut tie = |concerns: &dyn Fn(&Row) -> bool, belong_together: &dyn Fn(&Row, &Row) -> bool| {
        let concerned: Vec<usize> = (0..rows.len()).filter(|index| concerns(&rows[*index])).collect();
        for pair in concerned.windows(2).filter(|pair| belong_together(&rows[pair[0]], &rows[pair[1]])) {
            ties[pair[0]..pair[1]].fill(true);
        }
    };
    for text in [BASE, MINE, THEIRS] {
        let leaf = |row: &Row| row.unit(texts, text).map(|unit| (text, unit.leaf)).filter(|leaf| whole_leaves.contains(leaf));
        tie(&|row| row.units[text].is_some(), &|one, next| leaf(one).is_some() && leaf(one) == leaf(next));
        let list = |row: &Row| Some((text, row.unit(texts, text)?.list?.id)).filter(|list| renumbered.contains(list));
        tie(&|row| list(row).is_some(), &|one, next| list(one) == list(next));
    }
    for side in [MINE, THEIRS] {
        let deletions: HashSet<RunPart> =
            rows.iter().filter(|row| row.units[BASE].is_some()).filter_map(|row| row.parts[side - MINE]).collect();
        let is_in_place = |row: &Row| row.units[BASE].is_some() || row.parts[side - MINE].is_some();
        tie(&is_in_place, &|one, next| is_one_change(texts, side, &deletions, [one, next]));
        // What a rewritten paragraph lost can have become a new paragraph beside it.
        let sentence = |row: &Row, text: usize| row.unit(texts, text).filter(|unit| unit.kind == Kind::Sentence);
        let is_lost =
            |row: &Row| row.units[side].is_none() && sentence(row, BASE).is_some_and(|unit| rewritten.contains(&(BASE, unit.leaf)));
        let is_new = |row: &Row| row.units[BASE].is_none() && sentence(row, side).is_some();
        tie(&is_in_place, &|one, next| (is_lost(one) && is_new(next)) || (is_new(one) && is_lost(next)));
    }
    tie(&|_| true, &|one, next| (one.clash == Some(ConflictKind::Order) && next.clash == one.clash) || (one.is_bound && next.is_bound));
    ties
}

/// Returns whether two rows are one deletion, replacement or new block, or perhaps a sentence or key that was split or joined.
fn is_one_change(texts: Texts<'_>, side: usize, deletions: &HashSet<RunPart>, rows: [&Row; 2]) -> bool {
    let is_edited = |row: &Row| row.unit(texts, BASE).zip(row.unit(texts, side)).is_some_and(|(base, unit)| base.key != unit.key);
    let are_related = |text: usize| match rows.map(|row| row.unit(texts, text)) {
        [Some(key), Some(next)] if key.is_front_matter => next.is_front_matter && next.depth > key.depth,
        [Some(one), Some(next)] => one.kind == Kind::Sentence && one.leaf == next.leaf,
        _ => false,
    };
    let [block, next_block] = rows.map(|row| row.unit(texts, side).filter(|_| !row.is_named).map(|unit| unit.block));
    match rows.map(|row| row.parts[side - MINE]) {
        [Some(one), Some(next)] => one == next && (deletions.contains(&one) || (block.is_some() && block == next_block)),
        [None, None] => false,
        _ => rows.into_iter().any(is_edited) && (are_related(BASE) || are_related(side)),
    }
}
