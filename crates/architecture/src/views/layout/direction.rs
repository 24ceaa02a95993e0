//! Decides which end of each arrow is the upper one.
//!
//! Arrows point down, unless they close a cycle. A long pipeline would make the diagram too tall for a page, so it is folded: the
//! receivers of a message go above its sender.

use super::{Link, int};
use crate::graph::post_order;

/// The most senders that are tried as a fold.
const MAX_TRIALS: usize = 48;
/// What an arrow that points up costs, and what a box below the last row of a page costs for each row, in rows of arrow length.
const UPWARD_COST: i32 = 2;
const OVERFLOW_COST: i32 = 3;

/// The vertical order of the boxes.
pub struct Direction {
    /// The boxes, each before all that are below it.
    pub order: Vec<usize>,
    /// The upper and the lower box of each link.
    pub ends: Vec<(usize, usize)>,
    /// The boxes that are linked to each box from above and from below.
    pub above: Vec<Vec<usize>>,
    pub below: Vec<Vec<usize>>,
    /// The row of each box if rows had no limit on their width.
    pub rows: Vec<usize>,
}

impl Direction {
    /// Returns the direction with callers first, folded where that makes a tall diagram fit a page better.
    pub fn folded(count: usize, links: &[Link]) -> Self {
        let mut folds = vec![false; count];
        let mut best = Self::new(links, &folds);
        let page_rows = (count * 2).isqrt().max(8);
        if best.rows.iter().all(|row| *row < page_rows) {
            return best;
        }
        let senders: Vec<usize> = (0..count).filter(|item| links.iter().any(|link| link.is_message && link.from == *item)).collect();
        let trials = if links.len() > 150 { MAX_TRIALS / 4 } else { MAX_TRIALS };
        // Each sender is tried twice, because one fold can make another worthwhile or needless.
        for &sender in senders.iter().chain(&senders).take(trials) {
            folds[sender] ^= true;
            let trial = Self::new(links, &folds);
            if trial.cost(links, page_rows) < best.cost(links, page_rows) {
                best = trial;
            } else {
                folds[sender] ^= true;
            }
        }
        best
    }

    /// Returns the direction in which the messages of the boxes in `folds` point up.
    pub fn new(links: &[Link], folds: &[bool]) -> Self {
        let count = folds.len();
        let (mut leads_to, mut is_led_to) = (vec![Vec::new(); count], vec![false; count]);
        for link in links {
            let (from, to) = if link.is_message && folds[link.from] { (link.to, link.from) } else { (link.from, link.to) };
            leads_to[from].push(to);
            is_led_to[to] = true;
        }
        let (mut seen, mut order, mut places) = (vec![false; count], Vec::new(), vec![0; count]);
        // Entering a cycle from outside makes the arrow back to its entrance the one that points up.
        for start in (0..count).filter(|start| !is_led_to[*start]).chain(0..count) {
            post_order(start, &leads_to, &mut seen, &mut order);
        }
        order.reverse();
        for (place, item) in order.iter().enumerate() {
            places[*item] = place;
        }
        let (mut ends, mut above, mut below) = (Vec::new(), vec![Vec::new(); count], vec![Vec::new(); count]);
        for link in links {
            let (upper, lower) = if places[link.from] < places[link.to] { (link.from, link.to) } else { (link.to, link.from) };
            ends.push((upper, lower));
            below[upper].push(lower);
            above[lower].push(upper);
        }
        let mut rows = vec![0; count];
        for &item in &order {
            rows[item] = above[item].iter().map(|upper| rows[*upper] + 1).max().unwrap_or(0);
        }
        // A box with nothing above it goes directly above its highest neighbour.
        for &item in order.iter().filter(|item| above[**item].is_empty()) {
            rows[item] = below[item].iter().map(|lower| rows[*lower] - 1).min().unwrap_or(0);
        }
        Self { order, ends, above, below, rows }
    }

    fn cost(&self, links: &[Link], page_rows: usize) -> i32 {
        let mut cost = OVERFLOW_COST * int(self.rows.iter().map(|row| (row + 1).saturating_sub(page_rows)).sum());
        for (&(upper, lower), link) in self.ends.iter().zip(links) {
            cost += int(self.rows[lower] - self.rows[upper]) + if link.from == upper { 0 } else { UPWARD_COST };
        }
        cost
    }
}
