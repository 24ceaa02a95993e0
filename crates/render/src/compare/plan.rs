//! What happened to every block of a text, as a tree that is complete before anything is written.

use std::slice::from_ref;

use super::align::Step;
use super::align::moves::{MIN_MOVED, likely_pairs};
use super::columns::MAX_COLUMNS;
use super::grid::Grid;
use super::similarity::{WordHashes, is_same_family};
use super::{align, fingerprint};
use crate::tree::{Block, BlockKind};

/// Shorter blocks are too often alike by chance to be followed into another list or quotation.
const MIN_FOLLOWED_WORDS: usize = 3;

pub enum Change<'t> {
    /// The old block and the new one.
    Same(&'t Block<'t>, &'t Block<'t>),
    Removed(&'t Block<'t>),
    Added(&'t Block<'t>),
    /// The old position of a moved block.
    MovedFrom(&'t Block<'t>),
    /// The new position of moved blocks, and what else happened to them.
    MovedTo(Box<Self>),
    Edited {
        old: &'t [Block<'t>],
        new: &'t [Block<'t>],
        inside: Inside<'t>,
    },
}

/// How the content of edited blocks is compared.
pub enum Inside<'t> {
    /// As one stream of words, wherever the blocks begin and end.
    Words,
    Diagram,
    /// By rows and columns.
    Cells,
    /// By rows and columns, for HTML tables.
    Grid(Grid<'t>),
    /// Block by block, inside the one new block.
    Blocks(Vec<Change<'t>>),
    /// Block by block. The old block around them is gone.
    Unwrapped(Vec<Change<'t>>),
}

/// Compares the top-level blocks of two texts.
pub fn changes<'t>(old: &'t [Block<'t>], new: &'t [Block<'t>]) -> Vec<Change<'t>> {
    let mut changes = siblings(old, new);
    follow_across_containers(&mut changes);
    changes
}

fn siblings<'t>(old: &'t [Block<'t>], new: &'t [Block<'t>]) -> Vec<Change<'t>> {
    let change = |step| match step {
        Step::Same(before, after) => Change::Same(&old[before], &new[after]),
        Step::Removed(index) => Change::Removed(&old[index]),
        Step::Added(index) => Change::Added(&new[index]),
        Step::Edited(before, after) => edited(&old[before], &new[after]),
        Step::MovedFrom(index) => Change::MovedFrom(&old[index]),
        Step::MovedTo(before, after) => moved(&old[before], &new[after]),
    };
    align::blocks(old, new).into_iter().map(change).collect()
}

fn moved<'t>(old: &'t [Block<'t>], new: &'t [Block<'t>]) -> Change<'t> {
    Change::MovedTo(Box::new(match (old, new) {
        ([before], [after]) if fingerprint::of(old) == fingerprint::of(new) => Change::Same(before, after),
        _ => edited(old, new),
    }))
}

fn edited<'t>(old: &'t [Block<'t>], new: &'t [Block<'t>]) -> Change<'t> {
    let inside = match (old, new) {
        ([old], [new]) if is_same_family(&old.kind, &new.kind) => match new.kind {
            _ if old.kind.is_diagram() || new.kind.is_diagram() => Inside::Diagram,
            BlockKind::Table(_) if old.kind != new.kind && (is_too_wide(old) || is_too_wide(new)) => Inside::Words,
            BlockKind::Table(_) if is_ragged(old) || is_ragged(new) => Inside::Words,
            BlockKind::Table(_) | BlockKind::FrontMatter => Inside::Cells,
            _ if new.kind.is_leaf() => Inside::Words,
            _ => Grid::new(old, new).map_or_else(|| Inside::Blocks(children(old, new)), Inside::Grid),
        },
        ([old], [new]) if is_wrapper(old) && is_wrapper(new) => Inside::Blocks(children(old, new)),
        (_, [new]) if wraps(new, old) => Inside::Blocks(siblings(old, &new.blocks)),
        ([old], _) if wraps(old, new) => Inside::Unwrapped(siblings(&old.blocks, new)),
        _ => Inside::Words,
    };
    Change::Edited { old, new, inside }
}

/// Compares a cell of an HTML table with the old cells whose place it takes.
pub fn cell<'t>(old: &[&'t Block<'t>], new: &'t Block<'t>) -> Change<'t> {
    match *old {
        [] => Change::Added(new),
        [old] if fingerprint::of([old]) == fingerprint::of([new]) => Change::Same(old, new),
        [first, ref others @ ..] => {
            let mut changes = children(first, new);
            changes.extend(others.iter().flat_map(|other| &other.blocks).map(Change::Removed));
            Change::Edited { old: from_ref(first), new: from_ref(new), inside: Inside::Blocks(changes) }
        }
    }
}

fn children<'t>(old: &'t Block<'t>, new: &'t Block<'t>) -> Vec<Change<'t>> {
    match (&old.blocks[..], &new.blocks[..]) {
        // An only child is as similar as its parent. Most items have one.
        (before @ [one], after @ [other]) if one.kind.is_leaf() && one.kind == other.kind && !one.kind.is_diagram() => {
            vec![edited(before, after)]
        }
        (before, after) => siblings(before, after),
    }
}

fn is_too_wide(table: &Block<'_>) -> bool {
    matches!(table.kind, BlockKind::Table(width) if width > MAX_COLUMNS)
}

/// The parser pads short rows, but stops after 262,144 cells. It then leaves a short row, and the rest of the text inside the table.
fn is_ragged(table: &Block<'_>) -> bool {
    matches!(table.kind, BlockKind::Table(width) if table.blocks.iter().any(|row| row.blocks.len() != width))
}

/// Returns whether a block can hold any blocks that a text can.
fn is_wrapper(block: &Block<'_>) -> bool {
    matches!(block.kind, BlockKind::Quote(_) | BlockKind::Details { .. } | BlockKind::Footnote(_))
}

fn wraps(wrapper: &Block<'_>, blocks: &[Block<'_>]) -> bool {
    is_wrapper(wrapper) && blocks.iter().all(|block| block.kind != BlockKind::Item && !is_same_family(&block.kind, &wrapper.kind))
}

/// A removed or added block, and its entry in the plan.
struct Unmatched<'p, 't> {
    change: &'p mut Change<'t>,
    block: &'t Block<'t>,
    is_nested: bool,
}

/// Finds the blocks that went from one container to another, such as a goal that is now in the list of non-goals.
fn follow_across_containers(changes: &mut [Change<'_>]) {
    let (mut removed, mut added) = (Vec::new(), Vec::new());
    collect_unmatched(changes, false, &mut removed, &mut added);
    if removed.is_empty() || added.is_empty() || !removed.iter().chain(&added).any(|one| one.is_nested) {
        return;
    }
    let words = |all: &[Unmatched<'_, '_>]| all.iter().map(|one| WordHashes::of([one.block])).collect::<Vec<_>>();
    let (before, after) = (words(&removed), words(&added));
    let score = |old: usize, new: usize| before[old].overlap(&after[new]).score(&removed[old].block.kind, &added[new].block.kind);
    for (score, old, new) in likely_pairs(&long_enough(&before), &long_enough(&after), score) {
        let (old, new) = (&mut removed[old], &mut added[new]);
        if score >= MIN_MOVED && matches!((&old.change, &new.change), (Change::Removed(_), Change::Added(_))) {
            *old.change = Change::MovedFrom(old.block);
            *new.change = moved(from_ref(old.block), from_ref(new.block));
        }
    }
}

fn long_enough(words: &[WordHashes]) -> Vec<(usize, &WordHashes)> {
    words.iter().enumerate().filter(|(_, words)| words.count() >= MIN_FOLLOWED_WORDS).collect()
}

fn collect_unmatched<'p, 't>(
    changes: &'p mut [Change<'t>],
    is_nested: bool,
    removed: &mut Vec<Unmatched<'p, 't>>,
    added: &mut Vec<Unmatched<'p, 't>>,
) {
    for change in changes {
        match *change {
            Change::Removed(block) => removed.push(Unmatched { change, block, is_nested }),
            Change::Added(block) => added.push(Unmatched { change, block, is_nested }),
            Change::MovedTo(ref mut inner) => collect_unmatched(std::slice::from_mut(inner), is_nested, removed, added),
            Change::Edited { inside: Inside::Blocks(ref mut inner) | Inside::Unwrapped(ref mut inner), .. } => {
                collect_unmatched(inner, true, removed, added);
            }
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tree;

    #[test]
    fn a_table_with_a_short_row_is_compared_as_words() {
        let table = || tree::build("|a|b|\n|-|-|\n|c|d|\n").blocks;
        let (old, mut new) = (table(), table());
        new[0].blocks[1].blocks.pop();
        let plan = changes(&old, &new);
        assert!(matches!(plan[..], [Change::Edited { inside: Inside::Words, .. }]));
    }
}
