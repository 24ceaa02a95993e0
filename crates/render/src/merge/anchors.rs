//! Keeps new blocks between blocks, even if the other side has moved the unit that they were inserted next to.

use super::order::{Move, invert};
use super::side::{Insertion, RunPart, Side, Slot};
use super::units::Unit;

pub struct Anchors<'a> {
    base: &'a [Unit<'a>],
    /// For each base unit, whether the other side moved it.
    moved: Vec<bool>,
    /// For each base unit, the first and the last base unit of the block that the other side has it in.
    ends: Vec<(usize, usize)>,
}

impl<'a> Anchors<'a> {
    /// `order` is the merged order.
    pub fn new(base: &'a [Unit<'a>], order: &[usize], (units, other): (&[Unit<'_>], &Side), runs: &[Move]) -> Self {
        let mut moved = vec![false; base.len()];
        for one in runs {
            moved[one.units.clone()].fill(true);
        }
        let block = |unit: usize| {
            let host = match other.deleted[unit] {
                Some(RunPart::Head(host) | RunPart::Tail(host)) => host,
                Some(RunPart::Middle(_)) | None => unit,
            };
            other.matching.to_side[host].map(|index| units[index].block)
        };
        let blocks = order.chunk_by(|one, next| block(*one).is_some() && block(*one) == block(*next));
        let ends: Vec<(usize, usize)> = blocks.flat_map(|block| block.iter().map(|_| (block[0], block[block.len() - 1]))).collect();
        Self { base, moved, ends: invert(order).into_iter().map(|position| ends[position]).collect() }
    }

    /// Returns the base unit that an insertion is placed next to, and its slot there.
    pub fn place(&self, &Insertion { anchor, slot, part, .. }: &Insertion) -> (usize, Slot) {
        let (host, host_slot) = match part {
            RunPart::Head(host) => (host, Slot::Continuation),
            RunPart::Middle(host) => (host, Slot::Blocks),
            RunPart::Tail(host) => (host, Slot::BlockStart),
        };
        // A replacement stays behind if the other side has taken away only what it replaces.
        let (anchor, slot) =
            if slot == Slot::Replacement && self.moved[anchor] && !self.moved[host] { (host, host_slot) } else { (anchor, slot) };
        let block = self.base[anchor].block;
        let stayed = |unit: &usize| !self.moved[*unit];
        let anchor = match slot {
            Slot::Blocks | Slot::Subsections if self.base[anchor + 1].block != block => {
                self.ends[(block..=anchor).rfind(stayed).unwrap_or(anchor)].1
            }
            Slot::Sections if anchor == block => {
                self.ends[(block..self.base.len()).take_while(|unit| self.base[*unit].block == block).find(stayed).unwrap_or(anchor)].0
            }
            _ => anchor,
        };
        (anchor, slot)
    }
}
