//! Merges the orders in which the two sides have the units of the base.

use std::ops::Range;

use super::side::Side;
use super::units::Unit;

mod peers;

/// Each move that is combined with the other side's costs a pass over the units. A shuffle with more is a conflict.
const MAX_COMBINED_MOVES: usize = 100;

/// Consecutive base units that a side has in another place.
pub struct Move {
    pub units: Range<usize>,
    /// Their position in the side's order.
    at: usize,
}

pub struct MergedOrder {
    /// All base units.
    pub units: Vec<usize>,
    /// The stretches of `units` that both sides arranged differently. They are in my order.
    pub clashes: Vec<Range<usize>>,
}

/// Orders the units inside each block first, so that moving a section never clashes with reordering a list in it.
pub fn merge(base: &[Unit<'_>], sides: &[Side; 2]) -> MergedOrder {
    let positions = sides.each_ref().map(|side| invert(&side.order));
    let mut outer = sides.each_ref().map(|side| side.order.clone());
    let mut inner: Vec<usize> = (0..base.len()).collect();
    let mut clashes = Vec::new();
    for block in base.chunk_by(|one, next| one.block == next.block).map(|block| block[0].block..block[0].block + block.len()) {
        let span = |side: usize| {
            let first = positions[side][block.clone()].iter().copied().min().unwrap_or_default();
            Some(first..first + block.len()).filter(|span| positions[side][block.clone()].iter().all(|position| span.contains(position)))
        };
        let (Some(my_span), Some(their_span)) = (span(0), span(1)) else { continue };
        let merged = merge_orders(base, sides, &outer[0][my_span.clone()], &outer[1][their_span.clone()]);
        inner[block.clone()].copy_from_slice(&merged.units);
        clashes.extend(merged.clashes.into_iter().flatten().map(|index| merged.units[index]));
        outer[0][my_span].sort_unstable();
        outer[1][their_span].sort_unstable();
    }
    let mut merged = merge_orders(base, sides, &outer[0], &outer[1]);
    merged.units.iter_mut().for_each(|unit| *unit = inner[*unit]);
    let positions = invert(&merged.units);
    merged.clashes.extend(clashes.into_iter().map(|unit| positions[unit]..positions[unit] + 1));
    merged
}

/// Returns the position of each unit in an order.
pub fn invert(order: &[usize]) -> Vec<usize> {
    let mut positions = vec![0; order.len()];
    order.iter().enumerate().for_each(|(position, unit)| positions[*unit] = position);
    positions
}

/// Merges two orders of the same consecutive units.
fn merge_orders(base: &[Unit<'_>], sides: &[Side; 2], mine: &[usize], theirs: &[usize]) -> MergedOrder {
    let mut merged = MergedOrder { units: Vec::with_capacity(mine.len()), clashes: Vec::new() };
    let first = mine.iter().copied().min().unwrap_or_default();
    let (mut start, mut highest) = (0, 0);
    for index in 0..mine.len() {
        highest = highest.max(mine[index]).max(theirs[index]);
        // No move crosses this point, so the units since the last such point can be ordered alone.
        if highest > first + index {
            continue;
        }
        let stretch = std::mem::replace(&mut start, index + 1)..index + 1;
        let (mine, theirs) = (&mine[stretch.clone()], &theirs[stretch.clone()]);
        let survives = |unit: &&usize| sides.iter().all(|side| side.deleted[**unit].is_none());
        let has_both = |combined: &Vec<usize>| {
            let old: Vec<usize> = (first + stretch.start..first + stretch.end).collect();
            peers::has_both_orders(base, &[&old[..], mine, theirs, combined].map(|order| order.iter().filter(survives).copied().collect()))
        };
        if mine.is_sorted() {
            merged.units.extend(theirs);
        } else if theirs.is_sorted() || mine.iter().filter(survives).eq(theirs.iter().filter(survives)) {
            merged.units.extend(mine);
        } else if let Some(combined) = combine(base, mine, theirs).filter(has_both) {
            merged.units.extend(combined);
        } else {
            merged.units.extend(mine);
            merged.clashes.push(stretch);
        }
    }
    merged
}

/// Applies their moves to my order. Returns `None` if both moved the same units, unless one move lies inside the other.
fn combine(base: &[Unit<'_>], mine: &[usize], theirs: &[usize]) -> Option<Vec<usize>> {
    let (my_moves, their_moves) = (find_moves(mine), find_moves(theirs));
    if my_moves.len().max(their_moves.len()) > MAX_COMBINED_MOVES {
        return None;
    }
    let position = |order: &[usize], unit: usize| order.iter().position(|other| *other == unit);
    let mut order = mine.to_vec();
    for Move { units, at } in their_moves {
        let tears = |my: &Move| my.units == units || my.units.contains(&units.start) != my.units.contains(&(units.end - 1));
        // A passage follows its new neighbour only if I moved that as part of its section.
        let is_taken_away = |unit: usize| {
            my_moves
                .iter()
                .any(|my| my.units.contains(&unit) && !my.units.contains(&units.start) && !my.units.contains(&base[unit].section))
        };
        let after = theirs[..at].iter().copied().rfind(|unit| !is_taken_away(*unit));
        let (first, last) = (position(&order, units.start)?, position(&order, units.end - 1)?);
        // My order of the moved passage can start or end with another of its units.
        let first = first - order[..first].iter().rev().take_while(|unit| units.contains(unit)).count();
        let last = last + order[last + 1..].iter().take_while(|unit| units.contains(unit)).count();
        if my_moves.iter().any(tears) || first > last || after.is_some_and(|after| order[first..=last].contains(&after)) {
            return None;
        }
        let moved: Vec<usize> = order.drain(first..=last).collect();
        let at = after.and_then(|after| position(&order, after)).map_or(0, |at| at + 1);
        order.splice(at..at, moved);
    }
    Some(order)
}

/// Returns the fewest moves that explain an order: everything outside its longest increasing subsequence.
pub fn find_moves(order: &[usize]) -> Vec<Move> {
    let (mut ends, mut previous): (Vec<usize>, _) = (Vec::new(), vec![None; order.len()]);
    for (index, unit) in order.iter().enumerate() {
        let length = ends.partition_point(|end| order[*end] < *unit);
        previous[index] = length.checked_sub(1).map(|shorter| ends[shorter]);
        match ends.get_mut(length) {
            Some(end) => *end = index,
            None => ends.push(index),
        }
    }
    let mut stays = vec![false; order.len()];
    for index in std::iter::successors(ends.last().copied(), |index| previous[*index]) {
        stays[index] = true;
    }
    let mut moves: Vec<Move> = Vec::new();
    for (at, unit) in order.iter().copied().enumerate().filter(|(at, _)| !stays[*at]) {
        match moves.last_mut() {
            Some(last) if last.units.end == unit && last.at + last.units.len() == at => last.units.end += 1,
            _ => moves.push(Move { units: unit..unit + 1, at }),
        }
    }
    moves
}
