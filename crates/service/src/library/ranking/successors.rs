//! Puts a successor directly above the design that it replaced, so that a search leads to what holds. Pure.

use std::collections::{HashMap, HashSet};

use super::matches::Key;
use super::score::Candidate;

/// A design in one of the searched teams.
type Design = (usize, i32);

/// A design and its successors stand together, the newest first, at the place of the best among them. A successor is added if it has none
/// of the words. Rows for which `is_design` is false keep their places.
pub(super) fn lead_with_successors(
    rows: Vec<Candidate>,
    is_design: impl Fn(Key) -> bool,
    successor: impl Fn(Design) -> Option<Design>,
) -> Vec<Candidate> {
    let design = |row: &Candidate| is_design(row.key).then_some((row.key.shelf, row.key.number));
    let (mut replaced, mut linked) = (HashMap::<Design, Vec<Design>>::new(), HashMap::<Design, Design>::new());
    for mut old in rows.iter().filter_map(design) {
        while let Some(new) = successor(old).filter(|_| !linked.contains_key(&old)) {
            replaced.entry(new).or_default().push(old);
            linked.insert(old, new);
            old = new;
        }
    }
    if linked.is_empty() {
        return rows;
    }
    let found: HashMap<Design, Candidate> = rows.iter().filter_map(|row| Some((design(row)?, *row))).collect();
    let (mut ordered, mut placed) = (Vec::with_capacity(rows.len()), HashSet::new());
    for row in &rows {
        let Some(own) = design(row) else {
            ordered.push(*row);
            continue;
        };
        // The limit ends a circle, which no write allows.
        let newest = std::iter::successors(Some(own), |old| linked.get(old).copied()).take(linked.len() + 1).last();
        let mut pending = Vec::from_iter(newest);
        while let Some(next @ (shelf, number)) = pending.pop() {
            if placed.insert(next) {
                ordered.push(found.get(&next).copied().unwrap_or(Candidate { key: Key { shelf, number, remark: 0 }, phrases: 0, ..*row }));
                pending.extend(replaced.get(&next).into_iter().flatten().rev());
            }
        }
    }
    ordered
}
