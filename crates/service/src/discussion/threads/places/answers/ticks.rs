//! Which changes an author's open card ticks by itself. Pure.

use std::collections::BTreeSet;

use model::ids::ThreadId;
use render::RangePair;

use super::choose::MAX_CHOSEN;
use super::{ChangeList, overlap};

/// An author who has made more changes than this has probably worked on something else too, so the card asks instead.
const MAX_TICKED: usize = 3;

impl ChangeList {
    /// Returns the changes that the author made and that are in no open comment's passage, unless they are too many.
    ///
    /// Each edit is where some typed or deleted characters stand in the revision and in the live text.
    pub(super) fn ticked_by(&self, edits: &[RangePair], thread: ThreadId) -> BTreeSet<usize> {
        let is_made = |index: &usize| {
            let change = &self.changes[*index];
            // Deleting words that came after the revision leaves only an empty range.
            edits
                .iter()
                .any(|&(old, new)| overlap(old, change.old) || overlap(new, change.new) || (change.new.0 < new.0 && new.1 < change.new.1))
        };
        let is_free =
            |index: &usize| !self.threads_of(*index).any(|row| row.id == thread || (row.kind.is_point() && row.resolved.is_none()));
        let made: BTreeSet<usize> = (0..self.changes.len()).filter(is_made).filter(is_free).collect();
        let count = made
            .iter()
            .filter(|index| !index.checked_sub(1).is_some_and(|before| made.contains(&before) && self.continues(before)))
            .count();
        if count <= MAX_TICKED && made.len() <= MAX_CHOSEN { made } else { BTreeSet::new() }
    }

    /// Returns whether a change and the next are in one new or removed block, such as a paragraph, which counts as one change.
    fn continues(&self, index: usize) -> bool {
        let (one, next) = (&self.changes[index], &self.changes[index + 1]);
        one.block == next.block && [&one.block.old, &one.block.new].iter().any(|lines| lines.iter().all(|(from, to)| from == to))
    }
}
