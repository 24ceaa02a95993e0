//! Orders each row so that few arrows cross. While it does, a node's `x` is its place in its row.

use super::nodes::{Graph, Node};
use super::{int, sort};

/// The sorting passes from one starting order.
const SWEEPS: usize = 6;
/// The most starting orders that are tried.
const MAX_ATTEMPTS: usize = 12;
/// Limits the attempts by the pairs of segments that one pass compares, so that a large diagram takes no longer than a medium one.
const EFFORT: usize = 60_000;
/// The distance between places, which leaves precision for their means.
const STEP: i32 = 64;

/// Sorts the rows by their neighbours' places from several starting orders, and keeps the best result.
pub fn reduce_crossings(graph: &mut Graph) {
    let Graph { nodes, rows, .. } = graph;
    let pairs: usize = rows.iter().map(|row| row.iter().map(|node| nodes[*node].below.len()).sum::<usize>().pow(2)).sum();
    let attempts = (EFFORT / (pairs + 8 * nodes.len() + 1)).min(MAX_ATTEMPTS);
    let (mut best, mut fewest) = (Vec::new(), usize::MAX);
    for attempt in 0..attempts.max(1) {
        for row in rows.iter_mut() {
            // The first attempt starts from the order of the text, and the others from a fixed shuffle.
            reorder(nodes, row, &|_, node| if attempt == 0 { 0 } else { int((node + 7) * (node + 31 * attempt) * attempt % 251) });
        }
        for sweep in 0..SWEEPS {
            let downwards = (sweep + attempt) % 2 == 0;
            for step in 0..rows.len() {
                let row = if downwards { step } else { rows.len() - 1 - step };
                reorder(nodes, &mut rows[row], &|nodes, node| mean_place(nodes, node, downwards));
            }
            if attempts > 0 && sweep >= SWEEPS - 3 {
                // Swaps that gain nothing can open the way for some that do.
                let mut on_ties = true;
                while rows.iter_mut().fold(on_ties, |improved, row| swap_neighbours(nodes, row, on_ties) | improved) {
                    on_ties = false;
                }
                let count = crossings(nodes, rows);
                if count < fewest {
                    (best, fewest) = (rows.clone(), count);
                }
            }
        }
        if fewest == 0 {
            break;
        }
    }
    if attempts > 0 {
        *rows = best;
    }
}

/// Sorts a row by column and then by a key.
fn reorder(nodes: &mut [Node], row: &mut [usize], key: &dyn Fn(&[Node], usize) -> i32) {
    sort(row, &|node| (int(nodes[node].lane) << 20) + key(nodes, node));
    for (place, node) in row.iter().enumerate() {
        nodes[*node].x = int(place) * STEP;
    }
}

fn mean_place(nodes: &[Node], node: usize, of_above: bool) -> i32 {
    let others = if of_above { &nodes[node].above } else { &nodes[node].below };
    others.iter().map(|other| nodes[*other].x).sum::<i32>().checked_div(int(others.len())).unwrap_or(nodes[node].x)
}

/// Swaps neighbours where that removes crossings, or with `on_ties` adds none, and returns whether it did.
fn swap_neighbours(nodes: &mut [Node], row: &mut [usize], on_ties: bool) -> bool {
    let mut improved = false;
    for place in 1..row.len() {
        let (left, right) = (&nodes[row[place - 1]], &nodes[row[place]]);
        let cost = |left: &Node, right: &Node| inversions(nodes, &left.above, &right.above) + inversions(nodes, &left.below, &right.below);
        let now = if left.lane == right.lane { cost(left, right) } else { 0 };
        if now > 0 && cost(right, left) < now + usize::from(on_ties) {
            nodes[row[place - 1]].x += STEP;
            nodes[row[place]].x -= STEP;
            row.swap(place - 1, place);
            improved = true;
        }
    }
    improved
}

fn crossings(nodes: &[Node], rows: &[Vec<usize>]) -> usize {
    let mut count = 0;
    for row in rows {
        let mut to_the_left = Vec::new();
        for node in row {
            count += inversions(nodes, &to_the_left, &nodes[*node].below);
            to_the_left.extend_from_slice(&nodes[*node].below);
        }
    }
    count
}

/// Counts the pairs in which the node from `left` is to the right of the node from `right`.
fn inversions(nodes: &[Node], left: &[usize], right: &[usize]) -> usize {
    right.iter().map(|right| left.iter().filter(|left| nodes[**left].x > nodes[*right].x).count()).sum()
}
