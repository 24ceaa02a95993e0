//! Decides which rows are conflicts, and widens each to a passage that makes sense by itself.

use std::collections::HashSet;
use std::ops::Range;

use model::conflict::ConflictKind;

use super::citations::Disputes;
use super::columns::{self, Columns, Layouts};
use super::labels::Labels;
use super::rows::Row;
use super::side::Side;
use super::units::leaf_at;
use super::{BASE, MAX_CONFLICTS, MINE, THEIRS, Texts, cells, markers, rewrites, ties, winner};

/// Rows that are one conflict.
pub struct Passage {
    pub rows: Range<usize>,
    pub kind: ConflictKind,
    /// Shared by the passages that must be resolved alike.
    pub group: Option<usize>,
}

/// Merges the cells of table rows, and returns the other conflicts in order. Returns `None` if one conflict leads to too many others.
pub fn find(texts: Texts<'_>, sides: &[Side; 2], labels: &[Labels; 3], rows: &mut [Row]) -> Option<Vec<Passage>> {
    let mut layouts = Layouts::new();
    let renumbered = judge_markers(texts, rows);
    for row in rows.iter_mut() {
        let clash = judge(texts, sides, row, &mut layouts);
        row.clash = row.clash.or(clash);
    }
    let reshaped = columns::judge(texts, rows, &layouts);
    columns::judge_spans(texts, rows);
    let rewritten = rewrites::judge(texts, rows);
    let ties = ties::find(texts, rows, &reshaped, &rewritten, &renumbered);
    let disputes = Disputes::find(texts, labels, rows);
    // A passage that becomes a conflict can hold another definition or citation.
    for _ in 0..MAX_CONFLICTS {
        let mut passages = widen(rows, &ties);
        if !disputes.judge(rows, &mut passages) {
            return Some(passages);
        }
    }
    None
}

fn widen(rows: &[Row], ties: &[bool]) -> Vec<Passage> {
    let mut passages: Vec<Passage> = Vec::new();
    let mut start = 0;
    for end in (1..=rows.len()).filter(|end| !ties[end - 1]) {
        let range = std::mem::replace(&mut start, end)..end;
        let Some(kind) = rows[range.clone()].iter().filter_map(|row| row.clash).max() else { continue };
        let passage = Passage { rows: range, kind, group: None };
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
            let columns = |side: usize| Columns::new(leaf_at(texts[BASE], headers[BASE]), leaf_at(texts[side], headers[side]));
            let layout = layouts.entry(headers).or_insert_with(|| [columns(MINE), columns(THEIRS)]);
            row.cells = is_clash.then(|| cells::merge(units, layout)).flatten();
            let kind = if layout.iter().any(|columns| columns.are_changed) { ConflictKind::Columns } else { ConflictKind::Edit };
            (is_clash && row.cells.is_none()).then_some(kind)
        }
    }
}
