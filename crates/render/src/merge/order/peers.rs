//! Checks that an order has the moves of both sides and no others.
//!
//! Each unit must stand under the heading or item that the sides give it. Two units that share that parent in every text must have changed
//! places exactly if a side had them do so.

use std::collections::HashMap;

use crate::merge::nesting::find_parents;
use crate::merge::units::{Kind, Unit};
use crate::merge::winner;

/// Everything else is deeper than a heading.
const HEADING_LEVELS: usize = 6;

/// `orders` are the same units in the order of the base, of both sides and of the merged text.
pub fn has_both_orders(base: &[Unit<'_>], orders: &[Vec<usize>; 4]) -> bool {
    let places = orders.each_ref().map(|order| find_places(base, order));
    let mut peers: HashMap<[Option<usize>; 4], Vec<[usize; 4]>> = HashMap::new();
    for unit in &orders[0] {
        let places = places.each_ref().map(|places| places[unit]);
        let parents @ [old, mine, theirs, merged] = places.map(|(_, parent)| parent);
        if winner(old, mine, theirs).is_none_or(|side| parents[side] != merged) {
            return false;
        }
        peers.entry(parents).or_default().push(places.map(|(position, _)| position));
    }
    peers.values_mut().all(|peers| {
        let [my_swaps, their_swaps, swaps, from_mine, from_theirs, between_sides] =
            [(0, 1), (0, 2), (0, 3), (1, 3), (2, 3), (1, 2)].map(|(one, other)| count_swaps(peers, one, other));
        let keeps_all = my_swaps + from_mine == swaps && their_swaps + from_theirs == swaps;
        let adds_none = from_mine + from_theirs == between_sides;
        // If one side's swaps are only part of the other's, both moved the same unit, and one moved it further.
        let is_overtaken = my_swaps > 0 && their_swaps > 0 && (from_mine == 0) != (from_theirs == 0);
        keeps_all && adds_none && !is_overtaken
    })
}

/// Returns each unit's position, and the heading or item that it stands under.
fn find_places(base: &[Unit<'_>], order: &[usize]) -> HashMap<usize, (usize, Option<usize>)> {
    let parents = find_parents(order.iter().map(|unit| match base[*unit].kind {
        Kind::Heading(level) => (usize::from(level), true),
        kind => (HEADING_LEVELS + 1 + base[*unit].depth, kind == Kind::Item || base[*unit].is_front_matter),
    }));
    parents.into_iter().enumerate().map(|(position, parent)| (order[position], (position, parent.map(|at| order[at])))).collect()
}

/// Counts the pairs that two orders have the other way round, which is their Kendall tau distance.
fn count_swaps(peers: &mut [[usize; 4]], one: usize, other: usize) -> usize {
    peers.sort_unstable_by_key(|positions| positions[one]);
    sort_and_count(&mut peers.iter().map(|positions| positions[other]).collect::<Vec<_>>())
}

/// Returns the number of pairs that were in the wrong order.
fn sort_and_count(positions: &mut [usize]) -> usize {
    if positions.len() < 2 {
        return 0;
    }
    let (left, right) = positions.split_at_mut(positions.len() / 2);
    let within = sort_and_count(left) + sort_and_count(right);
    let across: usize = left.iter().map(|position| right.partition_point(|later| later < position)).sum();
    positions.sort_unstable();
    within + across
}
