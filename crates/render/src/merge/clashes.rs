//! Decides which rows are conflicts, and widens each to a passage that makes sense by itself.

use std::collections::{HashMap, HashSet};
use std::ops::Range;

use model::conflict::ConflictKind;

use super::cells::Columns;
use super::rows::Row;
use super::side::Side;
use super::units::{Kind, Unit};
use super::{BASE, MINE, THEIRS, Texts, cells, markers, winner};

/// Rows that are one conflict.
pub struct Passage {
    pub rows: Range<usize>,
    pub kind: ConflictKind,
}

/// The columns of both sides, by the indexes of the three header rows.
type Layouts = HashMap<[usize; 3], [Columns; 2]>;

/// Merges the cells of table rows, and returns the other conflicts in order.
pub fn find(texts: Texts<'_>, sides: &[Side; 2], rows: &mut [Row]) -> Vec<Passage> {
    let mut layouts = Layouts::new();
    let renumbered = judge_markers(texts, rows);
    for row in rows.iter_mut() {
        let clash = judge(texts, sides, row, &mut layouts);
        row.clash = row.clash.or(clash);
    }
    let reshaped = judge_columns(texts, rows, &layouts);
    let ties = find_ties(texts, rows, &reshaped, &renumbered);
    let mut passages: Vec<Passage> = Vec::new();
    let mut start = 0;
    for end in (1..=rows.len()).filter(|end| !ties[end - 1]) {
        let range = std::mem::replace(&mut start, end)..end;
        let Some(kind) = rows[range.clone()].iter().filter_map(|row| row.clash).max() else { continue };
        let passage = Passage { rows: range, kind };
        match passages.last_mut() {
            // They share the gap between them, so neither could be resolved alone.
            Some(last) if !last.is_one_unit(rows) && !passage.is_one_unit(rows) && !has_text(&rows[last.rows.end..passage.rows.start]) => {
                (last.rows.end, last.kind) = (end, last.kind.max(kind));
            }
            _ => passages.push(passage),
        }
    }
    passages
}

impl Passage {
    /// Returns whether it is a single unit that both sides have in the same place.
    pub fn is_one_unit(&self, rows: &[Row]) -> bool {
        self.rows.len() == 1 && rows[self.rows.start].is_in_both() && self.kind != ConflictKind::Order
    }
}

fn has_text(rows: &[Row]) -> bool {
    rows.iter().any(Row::survives)
}

/// Marks the rows whose markers conflict. Returns the lists whose numbers do, each with the index of its text.
fn judge_markers(texts: Texts<'_>, rows: &mut [Row]) -> HashSet<(usize, usize)> {
    let mut renumbered = HashSet::new();
    for row in rows {
        let units = [BASE, MINE, THEIRS].map(|text| row.unit(texts, text));
        let [base, Some(mine), Some(theirs)] = units else { continue };
        let numbers_clash = markers::numbers_clash(base, mine, theirs);
        if numbers_clash {
            renumbered.extend(units.into_iter().enumerate().filter_map(|(text, unit)| Some((text, unit?.list?.id))));
        }
        row.has_rival_markers = numbers_clash || markers::are_rivals(base, mine, theirs);
    }
    renumbered
}

/// Returns why a unit is a conflict, if it is.
fn judge(texts: Texts<'_>, sides: &[Side; 2], row: &mut Row, layouts: &mut Layouts) -> Option<ConflictKind> {
    if row.has_rival_markers {
        return Some(ConflictKind::Edit);
    }
    let (index, base) = (row.units[BASE]?, row.unit(texts, BASE)?);
    let replacements = sides.iter().filter(|side| side.replaced[index]).count();
    match (row.unit(texts, MINE), row.unit(texts, THEIRS)) {
        (None, None) => [None, Some(ConflictKind::Deletion), Some(ConflictKind::Edit)][replacements],
        (Some(kept), None) | (None, Some(kept)) => {
            let is_edited = kept.key != base.key || markers::is_changed(base, kept) || kept.has_dropped_picture;
            is_edited.then_some(if replacements == 0 { ConflictKind::Deletion } else { ConflictKind::Edit })
        }
        (Some(mine), Some(theirs)) if mine.has_dropped_picture || theirs.has_dropped_picture => Some(ConflictKind::Edit),
        (Some(mine), Some(theirs)) => {
            let units = [base, mine, theirs];
            let is_clash = winner(&base.key, &mine.key, &theirs.key).is_none();
            if !units.iter().all(|unit| unit.kind.has_cells()) {
                return is_clash.then_some(ConflictKind::Edit);
            }
            let headers = units.map(|unit| unit.leaf);
            let columns = |side: usize| Columns::new(texts[BASE][headers[BASE]].body, texts[side][headers[side]].body);
            let layout = layouts.entry(headers).or_insert_with(|| [columns(MINE), columns(THEIRS)]);
            row.cells = is_clash.then(|| cells::merge(units, layout)).flatten();
            let kind = if layout.iter().any(|columns| columns.are_changed) { ConflictKind::Columns } else { ConflictKind::Edit };
            (is_clash && row.cells.is_none()).then_some(kind)
        }
    }
}

/// Marks the rows that one side added to a table whose columns the other side changed. Returns the header rows of all such tables.
fn judge_columns(texts: Texts<'_>, rows: &mut [Row], layouts: &Layouts) -> HashSet<(usize, usize)> {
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
            row.unit(texts, side).is_some_and(|unit| outdated.contains(&(side, unit.leaf)))
                && !row.unit(texts, BASE).is_some_and(base_table)
        };
        if is_outdated(MINE) || is_outdated(THEIRS) {
            row.clash = Some(ConflictKind::Columns);
        }
    }
    reshaped
}

/// Returns for each row whether a conflict that includes it must include the next row too, and the other way round.
fn find_ties(texts: Texts<'_>, rows: &[Row], reshaped: &HashSet<(usize, usize)>, renumbered: &HashSet<(usize, usize)>) -> Vec<bool> {
    let mut whole_leaves = reshaped.clone();
    for row in rows.iter().filter(|row| !row.is_in_both()) {
        let frames = [BASE, MINE, THEIRS].into_iter().filter_map(|text| Some((text, row.unit(texts, text)?)));
        whole_leaves.extend(frames.filter(|(_, unit)| unit.kind.is_frame()).map(|(text, unit)| (text, unit.leaf)));
    }
    let mut ties = vec![false; rows.len()];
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
        tie(&|row| row.units[BASE].or(row.units[side]).is_some(), &|one, next| is_one_change(texts, side, [one, next]));
    }
    tie(&|_| true, &|one, next| one.clash == Some(ConflictKind::Order) && next.clash == one.clash);
    ties
}

/// Returns whether two rows are one deletion, insertion or replacement, or perhaps a sentence that was split or joined.
fn is_one_change(texts: Texts<'_>, side: usize, rows: [&Row; 2]) -> bool {
    let is_edited = |row: &Row| row.unit(texts, BASE).zip(row.unit(texts, side)).is_some_and(|(base, unit)| base.key != unit.key);
    let is_one_paragraph = |text: usize| {
        let [one, next] = rows.map(|row| row.unit(texts, text).filter(|unit| unit.kind == Kind::Sentence).map(|unit| unit.leaf));
        one.is_some() && one == next
    };
    match rows.map(|row| row.parts[side - MINE]) {
        [Some(one), Some(next)] => one == next,
        [None, None] => false,
        _ => rows.into_iter().any(is_edited) && (is_one_paragraph(BASE) || is_one_paragraph(side)),
    }
}
