//! Lists the changes between two texts one by one, so that an answer can name those that belong to it.

use std::ops::Range;

use model::thread::Blocks;

use super::pieces::{Compared, within};
use super::sentences::overlaps;
use super::words::{self, EditedSentence};
use super::{MOVED, Texts, Written, write, write_edits};
use crate::RangePair;
use crate::changes::diff::{Hunk, trimmed};
use crate::tree::{Block, BlockKind};

/// More changes than this are a rewrite, from which nobody picks sentences.
const MAX_CHANGES: usize = 1_000;

const NOWHERE: Hunk = Hunk { old: 0..0, new: 0..0 };

/// The changed words of a sentence, row or line of code, or a changed picture or part of a diagram.
///
/// A sentence has several changes if its changed words lie in different passages, or on both sides of one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedChange {
    /// The UTF-16 range in the old text. Empty for an addition.
    pub old: (u32, u32),
    /// The UTF-16 range in the new text. Empty for a removal.
    pub new: (u32, u32),
    /// The ranges of the whole sentence, row, line, picture or part.
    pub sentence: RangePair,
    /// The heading above the change.
    pub section: String,
    /// Sanitised inline HTML with `<del>` and `<ins>`.
    pub html: String,
    /// The indexes of the passages whose own excerpts show the change.
    pub passages: Vec<usize>,
    /// The lines of the changed block that the change is in. The changes of one block stand together.
    pub block: Blocks,
    /// Whether the HTML of the block's changes shows all that has changed in the block.
    pub is_whole: bool,
}

/// One change of a block, in bytes.
pub struct Found {
    pub bytes: Hunk,
    pub sentence: Hunk,
    pub written: Written,
    pub passages: Vec<usize>,
}

/// The innermost blocks of a changed block, in the old and in the new text.
type Sides<'a, 't> = (&'a [&'t Block<'t>], &'a [&'t Block<'t>]);

impl<'t> Texts<'t> {
    pub(super) fn list(&self, passages: &[Hunk], apart: &[Vec<RangePair>]) -> Vec<ListedChange> {
        let is_unchanged = |passage: &Hunk| self.pairs.is_rewritten_around((self.before.text, self.after.text), passage);
        let passages: &[Hunk] =
            &passages.iter().map(|passage| if is_unchanged(passage) { NOWHERE } else { passage.clone() }).collect::<Vec<_>>();
        let changed = self.pairs.changed.iter().map(|block| (block.clone(), false));
        let mut blocks: Vec<(Hunk, bool)> = changed.chain(self.pairs.moved().map(|block| (block, true))).collect();
        blocks.sort_by_key(|(block, _)| block.new.start);
        let listed = blocks.iter().flat_map(|(block, is_moved)| self.list_in(block, *is_moved, passages, apart));
        listed.take(MAX_CHANGES).collect()
    }

    fn list_in(&self, block: &Hunk, is_moved: bool, passages: &[Hunk], apart: &[Vec<RangePair>]) -> Vec<ListedChange> {
        let units = |units: &super::Units<'t>, bytes: &Range<usize>| {
            if bytes.is_empty() { Vec::new() } else { units.blocks(&units.touched(bytes)) }
        };
        let (old, new) = (units(&self.before, &block.old), units(&self.after, &block.new));
        let found = self.drawn.list(block, passages).or_else(|| self.changes_by_sentence((&old, &new), passages, apart));
        let found = found.unwrap_or_else(|| Vec::from_iter(self.as_one_change(block, (&old, &new), is_moved, passages)));
        let lines = self.to_blocks(&Hunk { old: self.before.lines(&old), new: self.after.lines(&new) });
        let is_whole = found.iter().all(|one| one.written.is_whole);
        let at_block = |Hunk { old, new }| Hunk { old, new: if new.is_empty() { block.new.start..block.new.start } else { new } };
        let listed = found.into_iter().map(|Found { bytes, sentence, written, passages }| {
            let (sentence, (old, new)) = (at_block(sentence), self.to_units(&at_block(bytes)));
            let section = self.after.heading_at(sentence.new.start).to_owned();
            ListedChange {
                old,
                new,
                sentence: self.to_units(&sentence),
                section,
                html: written.html,
                passages,
                block: lines.clone(),
                is_whole,
            }
        });
        listed.collect()
    }

    /// A block is one change if it is new or removed code, has moved, or differs only in its structure.
    fn as_one_change(&self, block: &Hunk, (old, new): Sides<'_, 't>, is_moved: bool, passages: &[Hunk]) -> Option<Found> {
        let compared = Compared::new(old, new);
        let bytes = Hunk { old: trimmed(self.before.text, &block.old), new: trimmed(self.after.text, &block.new) };
        let written = write(&compared, &NOWHERE, (false, false), is_moved.then_some(MOVED));
        let is_drawn = [old, new].concat().iter().any(|block| block.kind.is_diagram());
        let written = Written { is_whole: written.is_whole && !is_drawn, ..written };
        let passages = (0..passages.len()).filter(|index| overlaps(&bytes, &passages[*index])).collect();
        (compared.is_changed() || is_moved).then(|| Found { sentence: bytes.clone(), bytes, written, passages })
    }

    /// Returns `None` for a block that is one change.
    fn changes_by_sentence(&self, (old, new): Sides<'_, 't>, passages: &[Hunk], apart: &[Vec<RangePair>]) -> Option<Vec<Found>> {
        let is_one_sided = old.is_empty() || new.is_empty();
        if is_one_sided && matches!([old, new].concat()[..], [only] if matches!(only.kind, BlockKind::Code(_))) {
            return None;
        }
        let has_same_form = is_one_sided
            || matches!((old, new), ([old], [new]) if std::mem::discriminant(&old.kind) == std::mem::discriminant(&new.kind) && old.section().is_none());
        let sentences = words::edited((self.before.text, old), (self.after.text, new));
        let mut owners: Vec<Vec<Vec<usize>>> = sentences.iter().map(|sentence| vec![Vec::new(); sentence.edits.len()]).collect();
        for (index, passage) in passages.iter().enumerate() {
            for (sentence, edits) in words::in_passage(&sentences, passage) {
                for edit in edits {
                    owners[sentence][edit].push(index);
                }
            }
        }
        let mut found = Vec::new();
        for (sentence, owners) in sentences.iter().zip(owners) {
            let goes_on = |one: &usize, next: &usize| {
                let others = (0..passages.len()).filter(|index| !owners[*one].contains(index)).map(|index| &passages[index]);
                owners[*one] == owners[*next] && !self.tells_apart(sentence, *one, others, apart)
            };
            for edits in Vec::from_iter(0..owners.len()).chunk_by(goes_on) {
                let written = write_edits(sentence, edits, &NOWHERE, None);
                let written = Written { is_whole: written.is_whole && has_same_form, ..written };
                let bytes = edits.iter().fold(NOWHERE, |all, edit| joined(&all, &sentence.edits[*edit].bytes));
                found.push(Found { bytes, sentence: sentence.change.bytes.clone(), written, passages: owners[edits[0]].clone() });
            }
        }
        Some(found).filter(|found| !found.is_empty())
    }

    /// Returns whether one of the `passages` stands between an edit and the next, or a set of `apart` touches only one of the two.
    fn tells_apart<'p>(
        &self,
        sentence: &EditedSentence<'_>,
        edit: usize,
        mut passages: impl Iterator<Item = &'p Hunk>,
        apart: &[Vec<RangePair>],
    ) -> bool {
        let (one, next) = (&sentence.edits[edit], &sentence.edits[edit + 1]);
        let between = &sentence.change.compared.new[one.tokens.new.end..next.tokens.new.start];
        let overlap = |one: (u32, u32), other: (u32, u32)| one.0.max(other.0) < one.1.min(other.1);
        let touches = |set: &[RangePair], (old, new): RangePair| set.iter().any(|range| overlap(range.0, old) || overlap(range.1, new));
        let (first, second) = (self.to_units(&one.bytes), self.to_units(&next.bytes));
        passages.any(|passage| sentence.change.is_in(passage) && !within(between, &passage.new).is_empty())
            || apart.iter().any(|set| touches(set, first) != touches(set, second))
    }
}

/// Returns the ranges from one edit to a later one, on each side from those that have words there.
fn joined(first: &Hunk, last: &Hunk) -> Hunk {
    let join = |first: &Range<usize>, last: &Range<usize>| match (first.is_empty(), last.is_empty()) {
        (true, _) => last.clone(),
        (_, true) => first.clone(),
        _ => first.start..last.end.max(first.end),
    };
    Hunk { old: join(&first.old, &last.old), new: join(&first.new, &last.new) }
}
