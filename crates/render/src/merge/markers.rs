//! Decides whether both sides changed what stands before a unit: its quote marks, heading level, bullet or number.

use super::units::{Kind, Unit};
use super::winner;

/// Returns whether the two sides gave a unit different markers, apart from numbers. Without a base, both have added it.
pub fn are_rivals(base: Option<&Unit<'_>>, mine: &Unit<'_>, theirs: &Unit<'_>) -> bool {
    has_marker(mine) && has_marker(theirs) && winner(base.map(Unit::shape), Some(mine.shape()), Some(theirs.shape())).is_none()
}

/// Returns whether one side changed a marker in a way that readers see.
pub fn is_changed(base: &Unit<'_>, unit: &Unit<'_>) -> bool {
    let is_restarted = is_first(base) && is_first(unit) && start(base) != start(unit);
    is_restarted || (has_marker(unit) && (has_marker(base) || unit.kind != Kind::Sentence) && unit.shape() != base.shape())
}

/// Returns whether merging an item would drop a number that one side chose. Numbers that only follow from added items are no choice.
pub fn numbers_clash(base: Option<&Unit<'_>>, mine: &Unit<'_>, theirs: &Unit<'_>) -> bool {
    let position = |unit: &Unit<'_>| unit.list.map(|list| list.position);
    let is_in_place = |base: &&Unit<'_>| base.list.is_some() && [mine, theirs].iter().all(|unit| position(unit) == position(base));
    if base.filter(is_in_place).is_some_and(|base| winner(base.marker, mine.marker, theirs.marker).is_none()) {
        return true;
    }
    if start(mine) == start(theirs) {
        return false;
    }
    let Some(base) = base.filter(|base| is_first(base)) else { return is_first(mine) && is_first(theirs) };
    // A new start reaches the merged text only through the marker of the first item.
    let loses_start = |changer: &Unit<'_>, other: &Unit<'_>| {
        changer.list.is_some() && start(changer) != start(base) && !(is_first(other) && other.marker == base.marker)
    };
    loses_start(mine, theirs) || loses_start(theirs, mine)
}

/// A sentence in the middle of a line has none, which is no change of its paragraph's.
fn has_marker(unit: &Unit<'_>) -> bool {
    unit.kind != Kind::Sentence || unit.gap.contains('\n')
}

fn is_first(unit: &Unit<'_>) -> bool {
    unit.list.is_some_and(|list| list.position == 0)
}

fn start(unit: &Unit<'_>) -> Option<u64> {
    unit.list.map(|list| list.start)
}
