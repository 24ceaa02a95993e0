//! Links similar blocks that stand in the same order between the same unchanged blocks.

use std::collections::BTreeMap;
use std::ops::Range;

use super::Matching;
use crate::changes::diff::Hunk;
use crate::compare::similarity::Sieve;
use crate::tree::BlockKind;

/// How many blocks are matched by similarity at a time, since each is compared with every other.
const WINDOW: usize = 64;

/// In thousandths.
const MIN_LIGHTLY_EDITED: u32 = 850;

impl Matching<'_> {
    /// Works in windows that cover the same fraction of both sides. Returns the pairs that are not similar, but of which one block may be
    /// a part of the other.
    pub(super) fn link_in_place(&mut self, hunk: &Hunk) -> Vec<(usize, usize)> {
        let windows = hunk.old.len().max(hunk.new.len()).div_ceil(WINDOW);
        let mut parts = Vec::new();
        for window in 0..windows {
            let share = |all: &Range<usize>| all.start + all.len() * window / windows..all.start + all.len() * (window + 1) / windows;
            let (old, new) = (share(&hunk.old), share(&hunk.new));
            if self.link_side_by_side(&old, &new) {
                continue;
            }
            let scores = self.scores(&old, &new, &mut parts);
            for (i, j) in best_pairs(old.len(), new.len(), &scores) {
                self.link(old.start + i, new.start + j, scores[i * new.len() + j]);
            }
        }
        parts
    }

    /// Takes a short cut for the usual case, in which every block is only lightly edited. Returns whether it applies.
    fn link_side_by_side(&mut self, old: &Range<usize>, new: &Range<usize>) -> bool {
        let pairs = old.clone().zip(new.clone()).map(|(i, j)| (i, j, self.score(i, j)));
        let alike: Vec<_> = pairs.take_while(|&(.., score)| old.len() == new.len() && score >= MIN_LIGHTLY_EDITED).collect();
        let applies = alike.len() == old.len().max(new.len());
        for (i, j, score) in alike.into_iter().filter(|_| applies) {
            self.link(i, j, score);
        }
        applies
    }

    /// Scores every pair, row by row, and notes the largest likely part of each block.
    fn scores(&self, old: &Range<usize>, new: &Range<usize>, parts: &mut Vec<(usize, usize)>) -> Vec<u32> {
        let mut largest = BTreeMap::new();
        let mut scores = vec![0; old.len() * new.len()];
        for i in old.clone() {
            let (sieve, is_summary) = (Sieve::new(&self.old.words[i]), *self.old.kind(i) == BlockKind::Summary);
            // A diagram whose labels were all reworded is still the diagram in that place.
            let are_diagrams = |j: usize| self.old.kind(i).is_diagram() && self.new.kind(j).is_diagram();
            for j in new.clone().filter(|&j| is_summary || are_diagrams(j) || sieve.may_match(&self.new.words[j])) {
                let overlap = self.overlap(i, j);
                let score = self.score_of(overlap, i, j).max(are_diagrams(j).into());
                if score == 0 && overlap.may_be_part() {
                    let whole = if overlap.sizes.0 > overlap.sizes.1 { (Some(i), None) } else { (None, Some(j)) };
                    let part = (overlap.common, (i, j));
                    largest.entry(whole).and_modify(|known| *known = part.max(*known)).or_insert(part);
                }
                scores[(i - old.start) * new.len() + j - new.start] = score;
            }
        }
        parts.extend(largest.into_values().map(|(_, pair)| pair));
        scores
    }
}

/// Returns the order-preserving pairs with the highest total score (sequence alignment by dynamic programming).
fn best_pairs(old: usize, new: usize, scores: &[u32]) -> Vec<(usize, usize)> {
    let width = new + 1;
    // best[i][j] is the highest total for old[i..] and new[j..].
    let mut best = vec![0_u32; (old + 1) * width];
    for i in (0..old).rev() {
        for j in (0..new).rev() {
            let score = scores[i * new + j];
            let paired = if score > 0 { score + best[(i + 1) * width + j + 1] } else { 0 };
            best[i * width + j] = paired.max(best[(i + 1) * width + j]).max(best[i * width + j + 1]);
        }
    }
    let (mut i, mut j, mut pairs) = (0, 0, Vec::new());
    while i < old && j < new {
        let score = scores[i * new + j];
        if score > 0 && best[i * width + j] == score + best[(i + 1) * width + j + 1] {
            pairs.push((i, j));
            (i, j) = (i + 1, j + 1);
        } else if best[(i + 1) * width + j] >= best[i * width + j + 1] {
            i += 1;
        } else {
            j += 1;
        }
    }
    pairs
}
