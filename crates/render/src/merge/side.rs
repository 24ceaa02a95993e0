//! What one side did to the base: which units it deleted, what it inserted and where, and in which order it has the rest.

use std::collections::HashMap;
use std::ops::Range;

use super::matching::{Matching, unmatched_runs};
use super::units::{Kind, Unit};

/// A run of deleted or inserted units has up to three parts, which belong to different neighbours.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RunPart {
    /// The units in the same block as this base unit, which precedes them.
    Head(usize),
    /// The whole blocks that follow this base unit.
    Middle(usize),
    /// The units in the same block as this base unit, which follows them.
    Tail(usize),
}

/// Where inserted units go, relative to a base unit. They follow that unit if the other side moves it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Slot {
    /// New sections before it.
    Sections,
    /// What replaces it and the deleted units after it.
    Replacement,
    /// The new start of its block, or of its group of items.
    BlockStart,
    /// The continuation of its block. This and the following slots come after the unit.
    Continuation,
    /// New blocks in its section.
    Blocks,
    /// New sections below its section.
    Subsections,
}

pub struct Insertion {
    /// The base unit that the slot refers to.
    pub anchor: usize,
    pub slot: Slot,
    pub part: RunPart,
    /// The side's units.
    pub units: Range<usize>,
}

pub struct Side {
    pub matching: Matching,
    /// All base units in this side's order. A deleted unit stays with its neighbour.
    pub order: Vec<usize>,
    pub insertions: Vec<Insertion>,
    /// For each deleted base unit, its part. A deletion and an insertion with the same part are a replacement.
    pub deleted: Vec<Option<RunPart>>,
    /// For each base unit, whether other units took its place.
    pub replaced: Vec<bool>,
    /// For each base unit, how many before it are deleted.
    deleted_before: Vec<usize>,
}

impl Side {
    pub fn new(base: &[Unit<'_>], units: &[Unit<'_>], matching: Matching) -> Self {
        let runs = unmatched_runs(&matching.to_side).flat_map(|run| parts(base, run.clone(), run.start - 1, run.end));
        let deletions: HashMap<RunPart, Range<usize>> = runs.collect();
        let mut deleted = vec![None; base.len()];
        for (part, range) in &deletions {
            deleted[range.clone()].fill(Some(*part));
        }
        let insertions = find_insertions(units, &matching, &deletions);
        let mut replaced = vec![false; base.len()];
        for range in insertions.iter().filter_map(|insertion| deletions.get(&insertion.part)) {
            replaced[range.clone()].fill(true);
        }
        let mut places: Vec<(Option<usize>, bool)> = matching.to_side.iter().map(|place| (*place, false)).collect();
        for (part, range) in deletions {
            places[range].fill(match part {
                RunPart::Head(host) | RunPart::Tail(host) => (matching.to_side[host], false),
                RunPart::Middle(host) => (last_of_block(base[host].block..host + 1, units, &matching), true),
            });
        }
        let mut order: Vec<usize> = (0..base.len()).collect();
        order.sort_by_key(|unit| places[*unit]);
        let counts = deleted.iter().scan(0, |count, part| {
            *count += usize::from(part.is_some());
            Some(*count)
        });
        let deleted_before = std::iter::once(0).chain(counts).collect();
        Self { matching, order, insertions, deleted, replaced, deleted_before }
    }

    /// Returns whether all of these base units are deleted.
    pub fn deletes(&self, units: Range<usize>) -> bool {
        self.deleted_before[units.end] - self.deleted_before[units.start] == units.len()
    }
}

/// Returns where a side has the end of a block of the base, whose last unit it may have moved up.
fn last_of_block(block: Range<usize>, units: &[Unit<'_>], matching: &Matching) -> Option<usize> {
    let last = matching.to_side[block.end - 1]?;
    block.filter_map(|unit| matching.to_side[unit]).filter(|place| units[*place].block == units[last].block).max()
}

/// Splits a run of units into its parts. `before` and `after` are the base units around it.
fn parts(units: &[Unit<'_>], run: Range<usize>, before: usize, after: usize) -> impl Iterator<Item = (RunPart, Range<usize>)> + use<> {
    let head = run.start + units[run.clone()].partition_point(|unit| unit.block < run.start);
    let tail = units[run.end].block.clamp(head, run.end);
    let parts = [(RunPart::Head(before), run.start..head), (RunPart::Middle(before), head..tail), (RunPart::Tail(after), tail..run.end)];
    parts.into_iter().filter(|(_, range)| !range.is_empty())
}

fn find_insertions(units: &[Unit<'_>], matching: &Matching, deletions: &HashMap<RunPart, Range<usize>>) -> Vec<Insertion> {
    let mut insertions = Vec::new();
    for run in unmatched_runs(&matching.to_base) {
        let (Some(before), Some(after)) = (matching.to_base[run.start - 1], matching.to_base[run.end]) else { continue };
        for (part, range) in parts(units, run, before, after) {
            let mut insert = |anchor, slot, units: Range<usize>| {
                insertions.extend((!units.is_empty()).then_some(Insertion { anchor, slot, part, units }));
            };
            match (deletions.get(&part), part) {
                (Some(deleted), _) => insert(deleted.start, Slot::Replacement, range),
                (None, RunPart::Head(_)) => {
                    let group = start_of_next_group(units, &range).unwrap_or(range.end);
                    insert(before, Slot::Continuation, range.start..group);
                    insert(after, Slot::BlockStart, group..range.end);
                }
                (None, RunPart::Tail(_)) => insert(after, Slot::BlockStart, range),
                (None, RunPart::Middle(_)) => {
                    let block_end = deletions.get(&RunPart::Head(before)).map_or(before, |deleted| deleted.end - 1);
                    let next_block = deletions.get(&RunPart::Tail(after)).map_or(after, |deleted| deleted.start);
                    let heading = range.clone().find(|unit| level(&units[*unit]).is_some()).unwrap_or(range.end);
                    insert(block_end, Slot::Blocks, range.start..heading);
                    if is_subsection(units, heading, range.end) {
                        insert(block_end, Slot::Subsections, heading..range.end);
                    } else {
                        insert(next_block, Slot::Sections, heading..range.end);
                    }
                }
            }
        }
    }
    insertions
}

/// Returns where the new items start that belong to the group below. Blank lines separate the groups of a list.
fn start_of_next_group(units: &[Unit<'_>], inserted: &Range<usize>) -> Option<usize> {
    let start = (inserted.start..=inserted.end).rfind(|unit| units[*unit].gap.contains("\n\n"))?;
    let (first, next) = (&units[start], &units[inserted.end]);
    (first.kind == Kind::Item && (first.kind, first.depth, first.block) == (next.kind, next.depth, next.block)).then_some(start)
}

/// Returns whether a new heading is deeper than the heading above it, or than the one that follows the insertion.
fn is_subsection(units: &[Unit<'_>], heading: usize, next: usize) -> bool {
    [units[heading - 1].section, next]
        .into_iter()
        .filter_map(|other| level(&units[other]))
        .any(|other| level(&units[heading]) > Some(other))
}

fn level(unit: &Unit<'_>) -> Option<u8> {
    if let Kind::Heading(level) = unit.kind { Some(level) } else { None }
}
