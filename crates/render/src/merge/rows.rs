//! Lays the three texts side by side in the merged order, one row for each unit.

use std::cmp::Reverse;
use std::collections::HashMap;
use std::ops::Range;

use model::conflict::ConflictKind;

use super::anchors::Anchors;
use super::cells::MergedCells;
use super::side::{Insertion, RunPart, Side, Slot};
use super::units::Unit;
use super::{BASE, MINE, THEIRS, Texts, order};

#[derive(Debug, Default)]
pub struct Row {
    /// The unit's index in each text that has it.
    pub units: [Option<usize>; 3],
    /// For each side, the deletion or insertion that the unit is part of.
    pub parts: [Option<RunPart>; 2],
    /// Why the row is a conflict, if it is.
    pub clash: Option<ConflictKind>,
    /// A table row that both sides edited, with the cells of both.
    pub cells: Option<MergedCells>,
    /// Whether the sides disagree about its marker, so that its conflict includes that.
    pub has_rival_markers: bool,
    /// Whether it is one conflict with its neighbours that are bound too.
    pub is_bound: bool,
    /// Whether both sides added it under one name, so that it does not depend on what they added around it.
    pub is_named: bool,
}

impl Row {
    pub fn unit<'a>(&self, texts: Texts<'a>, text: usize) -> Option<&'a Unit<'a>> {
        self.units[text].map(|index| &texts[text][index])
    }

    /// Returns the unit if only this side has it.
    pub fn inserted_by<'a>(&self, texts: Texts<'a>, side: usize) -> Option<&'a Unit<'a>> {
        self.unit(texts, side).filter(|_| self.units.iter().flatten().count() == 1)
    }

    pub fn is_in_both(&self) -> bool {
        self.units[MINE].is_some() && self.units[THEIRS].is_some()
    }

    /// Returns whether it has a unit in this side that is new or differs from the base's.
    pub fn is_changed_by(&self, texts: Texts<'_>, side: usize) -> bool {
        self.unit(texts, side).is_some_and(|unit| self.unit(texts, BASE).is_none_or(|base| base.key != unit.key))
    }

    /// Returns whether neither side deleted it.
    pub fn survives(&self) -> bool {
        self.units[BASE].is_none() || self.is_in_both()
    }
}

/// Returns the row of each unit of a text.
pub fn index(texts: Texts<'_>, rows: &[Row], text: usize) -> Vec<usize> {
    let mut row_of = vec![0; texts[text].len()];
    for (row, unit) in rows.iter().enumerate().filter_map(|(index, row)| Some((index, row.units[text]?))) {
        row_of[unit] = row;
    }
    row_of
}

/// Moves the unit of one inserted row into the other side's row. That leaves an empty row.
pub fn join(rows: &mut [Row], into: usize, from: usize) {
    let Row { units, parts, .. } = std::mem::take(&mut rows[from]);
    let row = &mut rows[into];
    row.units = std::array::from_fn(|text| row.units[text].or(units[text]));
    row.parts = std::array::from_fn(|side| row.parts[side].or(parts[side]));
}

/// Makes each span of rows one conflict.
pub fn bind(rows: &mut [Row], mut spans: Vec<(Range<usize>, ConflictKind)>) {
    spans.sort_by_key(|(span, _)| span.start);
    let mut done = 0;
    for (span, kind) in spans {
        for row in &mut rows[span.start.max(done)..span.end.max(done)] {
            (row.clash, row.is_bound) = (row.clash.max(Some(kind)), true);
        }
        done = done.max(span.end);
    }
}

/// An insertion at its place in the merged order.
struct Placed<'a> {
    side: usize,
    insertion: &'a Insertion,
    slot: Slot,
    clash: Option<ConflictKind>,
}

/// Returns the rows, with the conflicts that concern positions: clashing moves, and moves or insertions that the other side deletes.
pub fn build(texts: Texts<'_>, sides: &[Side; 2]) -> Vec<Row> {
    let moves = [order::find_moves(&sides[0].order), order::find_moves(&sides[1].order)];
    let order = order::merge(texts[BASE], sides);
    let mut clashes = vec![None; order.units.len()];
    let mut insertions: HashMap<usize, Vec<Placed<'_>>> = HashMap::new();
    // Theirs first, so that the accepted text comes first where both insert.
    for (side, other) in [(1, 0), (0, 1)] {
        for moved in moves[side].iter().filter(|moved| sides[other].deletes(moved.units.clone())) {
            clashes[moved.units.clone()].fill(Some(ConflictKind::Deletion));
        }
        let anchors = Anchors::new(texts[BASE], &order.units, (texts[MINE + other], &sides[other]), &moves[other]);
        for insertion in &sides[side].insertions {
            let clash = is_orphaned(texts[BASE], insertion, &sides[other]).then_some(ConflictKind::Deletion);
            clashes[insertion.anchor] = clashes[insertion.anchor].or(clash);
            let (anchor, slot) = if clash.is_some() { (insertion.anchor, insertion.slot) } else { anchors.place(insertion) };
            insertions.entry(anchor).or_default().push(Placed { side, insertion, slot, clash });
        }
    }
    let (mut rows, mut first_rows) = (Vec::new(), Vec::new());
    for unit in order.units {
        first_rows.push(rows.len());
        let mut around = insertions.remove(&unit).unwrap_or_default();
        // The deeper continuation comes first, because it would otherwise stand under the other side's new item or key.
        // After that comes one without a blank line before it, which would otherwise join the other side's next group of items.
        around.sort_by_key(|placed| {
            let first = &texts[MINE + placed.side][placed.insertion.units.start];
            (placed.slot, (placed.slot == Slot::Continuation).then(|| (Reverse(first.depth), first.gap.contains("\n\n"))))
        });
        let (before, after) = around.split_at(around.partition_point(|placed| placed.slot < Slot::Continuation));
        let units = [Some(unit), sides[0].matching.to_side[unit], sides[1].matching.to_side[unit]];
        rows.extend(before.iter().flat_map(inserted_rows));
        rows.push(Row { units, parts: [sides[0].deleted[unit], sides[1].deleted[unit]], clash: clashes[unit], ..Row::default() });
        rows.extend(after.iter().flat_map(inserted_rows));
    }
    first_rows.push(rows.len());
    for stretch in order.clashes {
        rows[first_rows[stretch.start]..first_rows[stretch.end]].iter_mut().for_each(|row| row.clash = Some(ConflictKind::Order));
    }
    rows
}

fn inserted_rows(&Placed { side, insertion, clash, .. }: &Placed<'_>) -> impl Iterator<Item = Row> + use<> {
    let part = insertion.part;
    insertion.units.clone().map(move |unit| {
        let mut row = Row { clash, ..Row::default() };
        (row.units[MINE + side], row.parts[side]) = (Some(unit), Some(part));
        row
    })
}

/// Returns whether the other side deleted the block or section that an insertion adds to.
fn is_orphaned(base: &[Unit<'_>], insertion: &Insertion, other: &Side) -> bool {
    let Unit { block, section, .. } = base[insertion.anchor];
    match insertion.slot {
        Slot::BlockStart | Slot::Continuation => other.deletes(block..base.partition_point(|unit| unit.block <= block)),
        Slot::Blocks | Slot::Subsections => other.deletes(section..insertion.anchor + 1),
        Slot::Sections | Slot::Replacement => false,
    }
}
