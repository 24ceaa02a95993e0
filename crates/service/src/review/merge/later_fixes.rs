//! Whether the fix that a Done stands for is among the edits after a revision.
//!
//! A fix is a change in the comment's own passage, or a change that the answer carries. These are what the comment's card shows.

use std::collections::HashMap;

use db::answer_changes::ChosenChange;
use db::threads::LaterRow;
use model::anchor::{AnchorRange, IndexedText, Passage, slice, utf16_len};
use model::ids::ProposalId;
use render::{RangePair, Targets};
use rooms::document::{Damaged, Document};
use sqlx::PgConnection;

/// What the answers' removals took out, by the revision that they were chosen from and their range there.
pub(super) type RemovedWords = HashMap<(i32, (u32, u32)), String>;

/// A text with the document that resolves anchors in it.
pub(super) struct AnchoredText<'t> {
    pub markdown: &'t str,
    pub index: IndexedText<'t>,
    pub document: Document,
}

impl AnchoredText<'_> {
    /// Returns the range of a passage, or of what has replaced it. It is empty if there is neither.
    fn find(&mut self, range: Option<&AnchorRange>, passage: &Passage) -> Result<(u32, u32), Damaged> {
        let Some(range) = range else { return Ok((0, 0)) };
        let resolved = self.document.resolve(std::slice::from_ref(range))?.pop().flatten();
        Ok(self.index.place(resolved, passage).range().or_else(|| self.index.find_replacement(resolved, passage)).unwrap_or_default())
    }

    fn find_words(&self, words: &str, (from, to): (u32, u32)) -> Option<(u32, u32)> {
        let start = from + utf16_len(self.index.slice(from, to)?.split_once(words)?.0);
        Some((start, start + utf16_len(words)))
    }
}

/// A removal has no anchors, and may count from an earlier revision, so it is recognised by its words.
pub(super) async fn load_removed(db: &mut PgConnection, proposal: ProposalId, rows: &[LaterRow]) -> sqlx::Result<RemovedWords> {
    let mut removals: Vec<&ChosenChange> = rows.iter().flat_map(|row| row.done.iter().flatten()).collect();
    removals.retain(|change| change.proposal == proposal && change.new.is_none());
    removals.sort_by_key(|change| change.revision);
    let mut removed = RemovedWords::new();
    for group in removals.chunk_by(|one, other| one.revision == other.revision) {
        let Some(revision) = db::revisions::find_by_number(&mut *db, proposal, group[0].revision).await? else { continue };
        for &&ChosenChange { old: (from, to), .. } in group {
            removed.extend(slice(&revision.text, from, to).map(|words| ((revision.number, (from, to)), words.to_owned())));
        }
    }
    Ok(removed)
}

/// The fix of a thread's Done answers, as far as it is in the later edits.
#[derive(Clone, Default)]
pub(super) struct LaterFix {
    is_in_passage: bool,
    /// The changes that the answers carry, each with its ranges in the revision and in the live text.
    pub carried: Vec<(ChosenChange, RangePair)>,
}

impl LaterFix {
    pub fn exists(&self) -> bool {
        self.is_in_passage || !self.carried.is_empty()
    }
}

/// Returns for each row what the live text has of its fix and the revision lacks. `revision` names the `sent` text.
pub(super) fn find(
    rows: &[LaterRow],
    removed: &RemovedWords,
    (revision, sent): ((ProposalId, i32), &mut AnchoredText<'_>),
    live: &mut AnchoredText<'_>,
    targets: &Targets,
) -> Result<Vec<LaterFix>, Damaged> {
    if rows.iter().all(|row| row.done.is_none()) {
        return Ok(vec![LaterFix::default(); rows.len()]);
    }
    let mut passages: Vec<RangePair> = Vec::new();
    for LaterRow { range, passage, .. } in rows {
        passages.push((sent.find(range.as_ref(), passage)?, live.find(range.as_ref(), passage)?));
    }
    let changes = render::list_changes(sent.markdown, live.markdown, &passages, &[], targets);
    let overlap = |one: (u32, u32), other: (u32, u32)| one.0.max(other.0) < one.1.min(other.1);
    let mut place = |chosen: &ChosenChange| -> Result<Option<RangePair>, Damaged> {
        let old = if (chosen.proposal, chosen.revision) == revision {
            Some(chosen.old)
        } else {
            removed.get(&(chosen.revision, chosen.old)).filter(|_| chosen.new.is_none()).and_then(|words| {
                let mut without = changes.iter().filter(|change| live.find_words(words, change.new).is_none());
                without.find_map(|change| sent.find_words(words, change.old))
            })
        };
        let new = chosen.new.as_ref().map(|(range, passage)| live.find(Some(range), passage)).transpose()?;
        let (old, new) = (old.unwrap_or_default(), new.unwrap_or_default());
        Ok(changes.iter().any(|change| overlap(change.old, old) || overlap(change.new, new)).then_some((old, new)))
    };
    let mut fixes = Vec::new();
    for (index, row) in rows.iter().enumerate() {
        let is_in_passage = row.done.is_some() && changes.iter().any(|change| change.passages.contains(&index));
        let mut carried = Vec::new();
        for chosen in row.done.iter().flatten() {
            carried.extend(place(chosen)?.map(|ranges| (chosen.clone(), ranges)));
        }
        fixes.push(LaterFix { is_in_passage, carried });
    }
    Ok(fixes)
}
