//! Sorts the blocks that differ into groups that became each other, such as a paragraph and its two halves.

use std::collections::{BTreeMap, HashSet};
use std::ops::Range;

use super::sides::{Side, Word};
use crate::TextMap;
use crate::tree::BlockKind;

/// In a rewrite every block can lead to all others, and linking them all would take quadratic time.
const MAX_LINKS: usize = 50;

/// Some blocks of one text.
#[derive(Default)]
pub struct Half<'t> {
    blocks: Vec<usize>,
    pub words: Vec<Word<'t>>,
    /// The byte offset at which the other half's blocks would stand.
    pub spot: usize,
}

/// The old half and the new one.
pub type Group<'t> = [Half<'t>; 2];

pub fn between<'t>(old: &Side<'t>, new: &Side<'t>, map: &TextMap) -> Vec<Group<'t>> {
    let forward: Vec<_> = old.blocks.iter().map(|(_, span)| new.bytes_of(map.carry(old.units_of(span)))).collect();
    let backward: Vec<_> = new.blocks.iter().map(|(_, span)| old.bytes_of(map.carry_back(new.units_of(span)))).collect();
    let mut groups: Vec<Group<'t>> = Vec::new();
    for [before, after] in link([old, new], [&forward, &backward]) {
        let half = |side: &Side<'t>, blocks: Vec<usize>, spot: Option<usize>| Half {
            words: blocks.iter().flat_map(|&index| side.words(index)).collect(),
            blocks,
            spot: spot.unwrap_or_default(),
        };
        let spots = (after.first().map(|&index| backward[index].start), before.first().map(|&index| forward[index].start));
        groups.push([half(old, before, spots.0), half(new, after, spots.1)]);
    }
    let alone = |side: usize| groups.iter().filter(move |group| group[1 - side].words.is_empty()).map(move |group| keys(&group[side]));
    let (removed, added): (HashSet<_>, HashSet<_>) = (alone(0).collect(), alone(1).collect());
    groups.retain(|[before, after]| match (before.words.is_empty(), after.words.is_empty()) {
        (true, true) => false,
        (true, false) => !removed.contains(&keys(after)),
        (false, true) => !added.contains(&keys(before)),
        (false, false) => true,
    });
    groups.dedup_by(|next, last| append(last, next, 0, old) || append(last, next, 1, new));
    groups
}

fn keys<'t>(half: &Half<'t>) -> Vec<(&'t str, Option<&'t str>)> {
    half.words.iter().map(Word::key).collect()
}

/// Returns the indexes of each group's old and new blocks. `carried` has each block's bytes in the other text.
fn link(sides: [&Side<'_>; 2], carried: [&[Range<usize>]; 2]) -> Vec<[Vec<usize>; 2]> {
    let [old, new] = sides;
    let mut differs = sides.map(|side| vec![true; side.blocks.len()]);
    for (index, ((_, span), there)) in old.blocks.iter().zip(carried[0]).enumerate() {
        let same = new.blocks_in(there).next().filter(|&other| new.text[new.blocks[other].1.clone()] == old.text[span.clone()]);
        if let Some(other) = same.filter(|&other| differs[1][other]) {
            (differs[0][index], differs[1][other]) = (false, false);
        }
    }
    let node = |side: usize, index: usize| side * old.blocks.len() + index;
    let differing: Vec<(usize, usize)> = (0..2)
        .flat_map(|side| (0..sides[side].blocks.len()).map(move |index| (side, index)))
        .filter(|&(side, index)| differs[side][index])
        .collect();
    let mut parents: Vec<usize> = (0..old.blocks.len() + new.blocks.len()).collect();
    for &(side, index) in &differing {
        for other in sides[1 - side].blocks_in(&carried[side][index]).take(MAX_LINKS).filter(|&other| differs[1 - side][other]) {
            let (one, another) = (root(&mut parents, node(side, index)), root(&mut parents, node(1 - side, other)));
            parents[one.max(another)] = one.min(another);
        }
    }
    let mut groups: BTreeMap<usize, [Vec<usize>; 2]> = BTreeMap::new();
    for (side, index) in differing {
        groups.entry(root(&mut parents, node(side, index))).or_default()[side].push(index);
    }
    groups.into_values().collect()
}

/// Finds a node's set in a union-find forest, and halves the path on the way.
fn root(parents: &mut [usize], mut node: usize) -> usize {
    while parents[node] != node {
        parents[node] = parents[parents[node]];
        node = parents[node];
    }
    node
}

/// Joins neighbours that only one text has, up to the next heading, so that a new section is one change. Returns whether it did.
fn append<'t>(last: &mut Group<'t>, next: &mut Group<'t>, side: usize, text: &Side<'t>) -> bool {
    let (Some(&end), Some(&start)) = (last[side].blocks.last(), next[side].blocks.first()) else { return false };
    let are_alone = last[1 - side].blocks.is_empty() && next[1 - side].blocks.is_empty();
    let follows = are_alone && start == end + 1 && !matches!(text.blocks[start].0.kind, BlockKind::Heading(_));
    if follows {
        last[side].blocks.append(&mut next[side].blocks);
        last[side].words.append(&mut next[side].words);
    }
    follows
}
