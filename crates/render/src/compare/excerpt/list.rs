//! Lists the changes between two texts one by one, so that an answer can name those that belong to it.

use std::ops::Range;

use model::thread::Blocks;

use super::pieces::Compared;
use super::sentences::{self, overlaps};
use super::{MOVED, Texts, Written, write};
use crate::changes::diff::{Hunk, trimmed};
use crate::tree::{Block, BlockKind};

/// More changes than this are a rewrite, from which nobody picks sentences.
const MAX_CHANGES: usize = 1_000;

/// A changed sentence, row, line of code, picture or part of a diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ListedChange {
    /// The UTF-16 range in the old text. Empty for an addition.
    pub old: (u32, u32),
    /// The UTF-16 range in the new text. Empty for a removal.
    pub new: (u32, u32),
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
    pub written: Written,
    pub passages: Vec<usize>,
}

impl<'t> Texts<'t> {
    pub(super) fn list(&self, passages: &[Hunk]) -> Vec<ListedChange> {
        let changed = self.pairs.changed.iter().map(|block| (block.clone(), false));
        let mut blocks: Vec<(Hunk, bool)> = changed.chain(self.pairs.moved().map(|block| (block, true))).collect();
        blocks.sort_by_key(|(block, _)| block.new.start);
        let listed = blocks.iter().flat_map(|(block, is_moved)| self.list_in(block, *is_moved, passages));
        listed.take(MAX_CHANGES).collect()
    }

    fn list_in(&self, block: &Hunk, is_moved: bool, passages: &[Hunk]) -> Vec<ListedChange> {
        let units = |units: &super::Units<'t>, bytes: &Range<usize>| {
            if bytes.is_empty() { Vec::new() } else { units.blocks(&units.touched(bytes)) }
        };
        let (old, new) = (units(&self.before, &block.old), units(&self.after, &block.new));
        let found = self.drawn.list(block, passages).unwrap_or_else(|| {
            let with_passages = |(bytes, written): (Hunk, Written)| {
                let passages = (0..passages.len()).filter(|index| overlaps(&bytes, &passages[*index])).collect();
                Found { bytes, written, passages }
            };
            self.changes_of(block, (&old, &new), is_moved).into_iter().map(with_passages).collect()
        });
        let lines = self.to_blocks(&Hunk { old: self.before.lines(&old), new: self.after.lines(&new) });
        let is_whole = found.iter().all(|one| one.written.is_whole);
        let listed = found.into_iter().map(|Found { bytes, written, passages }| {
            let new = if bytes.new.is_empty() { block.new.start..block.new.start } else { bytes.new };
            let section = self.after.heading_at(new.start).to_owned();
            let (old, new) = self.to_units(&Hunk { old: bytes.old, new });
            ListedChange { old, new, section, html: written.html, passages, block: lines.clone(), is_whole }
        });
        listed.collect()
    }

    /// A block is one change if it is new or removed code, has moved, or differs only in its structure.
    fn changes_of(&self, block: &Hunk, (old, new): (&[&'t Block<'t>], &[&'t Block<'t>]), is_moved: bool) -> Vec<(Hunk, Written)> {
        let (nowhere, is_one_sided) = (Hunk { old: 0..0, new: 0..0 }, old.is_empty() || new.is_empty());
        let is_code = is_one_sided && matches!([old, new].concat()[..], [only] if matches!(only.kind, BlockKind::Code(_)));
        let changes = if is_code { Vec::new() } else { sentences::changes((self.before.text, old), (self.after.text, new)) };
        if changes.is_empty() {
            let (compared, bytes) =
                (Compared::new(old, new), Hunk { old: trimmed(self.before.text, &block.old), new: trimmed(self.after.text, &block.new) });
            let written = write(&compared, &nowhere, (false, false), is_moved.then_some(MOVED));
            let is_drawn = [old, new].concat().iter().any(|block| block.kind.is_diagram());
            let written = Written { is_whole: written.is_whole && !is_drawn, ..written };
            return Vec::from_iter((compared.is_changed() || is_moved).then_some((bytes, written)));
        }
        let has_same_form = is_one_sided
            || matches!((old, new), ([old], [new]) if std::mem::discriminant(&old.kind) == std::mem::discriminant(&new.kind) && old.section().is_none());
        let written = changes.into_iter().map(|change| {
            let written = write(&change.compared, &nowhere, (false, false), None);
            (change.bytes, Written { is_whole: written.is_whole && has_same_form, ..written })
        });
        written.collect()
    }
}
