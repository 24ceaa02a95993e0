//! Which changes an author's open card ticks by itself. Pure.

use std::collections::BTreeSet;

use model::anchor::IndexedText;
use model::ids::ThreadId;
use render::{ListedChange, RangePair};

use super::choose::MAX_CHOSEN;
use super::{ChangeList, overlap};

/// An author who has changed more sentences than this has probably worked on something else too, so the card asks instead.
const MAX_TICKED: usize = 3;

/// Room for a blank line, an indent and a list's marker, in UTF-16 units.
const MAX_GAP: u32 = 40;

impl ChangeList {
    /// Returns the changes that a thread's card ticks, and those that likely belong to it, whether it ticks them or not.
    ///
    /// Each edit is where some typed or deleted characters stand in the revision and in the live text. `others` are the changes that other
    /// answers show. What continues those is not ticked, because a card opens by itself after an answer. A card whose Done `is_given`
    /// does not, so there the author meant it.
    pub(super) fn ticked_by(
        &self,
        edits: &[RangePair],
        thread: ThreadId,
        others: &BTreeSet<usize>,
        is_given: bool,
    ) -> (BTreeSet<usize>, BTreeSet<usize>) {
        let is_made = |change: &ListedChange| {
            // Deleting words that came after the revision leaves only an empty range.
            let is_inside = |new: (u32, u32)| change.new.0 < new.0 && new.1 < change.new.1;
            edits.iter().any(|&(old, new)| overlap(old, change.old) || overlap(new, change.new) || is_inside(new))
        };
        let passage = self.texts.passage_of(thread);
        let is_beside = |change: &ListedChange| overlap(change.sentence.0, passage.0) || overlap(change.sentence.1, passage.1);
        let is_free =
            |index: &usize| !others.contains(index) && !self.threads_of(*index).any(|row| row.id == thread || row.resolved.is_none());
        let free = (0..self.changes.len()).filter(is_free);
        let likely: BTreeSet<usize> = free.filter(|index| is_made(&self.changes[*index]) || is_beside(&self.changes[*index])).collect();

        let mut made: BTreeSet<usize> = likely.iter().copied().filter(|index| is_made(&self.changes[*index])).collect();
        if !is_given && !made.is_empty() && !others.is_empty() {
            made = &made - &self.continuing(others, passage);
        }
        let is_first = |index: &&usize| !index.checked_sub(1).is_some_and(|before| made.contains(&before) && self.counts_with_next(before));
        let is_few = made.iter().filter(is_first).count() <= MAX_TICKED && made.len() <= MAX_CHOSEN;
        (if is_few { made } else { BTreeSet::new() }, likely)
    }

    /// Returns whether a change and the next are in one sentence, or in one new or removed block such as a paragraph.
    fn counts_with_next(&self, index: usize) -> bool {
        let (one, next) = (&self.changes[index], &self.changes[index + 1]);
        let is_one_sided = [&one.block.old, &one.block.new].iter().any(|lines| lines.iter().all(|(from, to)| from == to));
        one.sentence == next.sentence || (one.block == next.block && is_one_sided)
    }

    /// Returns the changes that continue some others: the rest of their sentences, and the sentences that were added or removed next to
    /// them, one after the other. Changed words at the edge of the open card's `passage` are that card's.
    fn continuing(&self, others: &BTreeSet<usize>, passage: RangePair) -> BTreeSet<usize> {
        let (old, new) = (IndexedText::new(&self.texts.old.text.markdown), IndexedText::new(&self.texts.new.text.markdown));
        let continues = |next: &ListedChange, one: &ListedChange| {
            let is_added = |change: &ListedChange| is_empty(change.sentence.0);
            let is_removed = |change: &ListedChange| is_empty(change.sentence.1);
            let is_same_block = one.block == next.block;
            if is_added(next) {
                (is_same_block || is_added(one)) && adjoin(&new, one.sentence.1, next.sentence.1)
            } else if is_removed(next) {
                (is_same_block || is_removed(one)) && adjoin(&old, one.sentence.0, next.sentence.0)
            } else {
                one.sentence == next.sentence && !adjoin(&old, next.old, passage.0) && !adjoin(&new, next.new, passage.1)
            }
        };
        let (mut found, mut waiting) = (others.clone(), Vec::from_iter(others.iter().copied()));
        while let Some(one) = waiting.pop() {
            for (index, next) in self.changes.iter().enumerate() {
                if continues(next, &self.changes[one]) && found.insert(index) {
                    waiting.push(index);
                }
            }
        }
        found
    }
}

fn is_empty((from, to): (u32, u32)) -> bool {
    from == to
}

/// Returns whether two ranges have words, and no word stands between them.
fn adjoin(text: &IndexedText<'_>, one: (u32, u32), other: (u32, u32)) -> bool {
    let (from, to) = (one.1.min(other.1), one.0.max(other.0));
    let has_no_word = || text.slice(from, to).is_some_and(|gap| !gap.contains(char::is_alphabetic));
    !is_empty(one) && !is_empty(other) && (to <= from || (to - from <= MAX_GAP && has_no_word()))
}
