//! Whether the fix that a Done stands for is among the edits after a revision.
//!
//! A fix is a change in the comment's own passage, or a change that the answer carries. These are what the comment's card shows.

use std::collections::HashMap;

use db::answer_changes::ChosenChange;
use db::threads::LaterRow;
use model::anchor::{AnchorRange, IndexedText, Passage, slice};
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

    fn has(&self, words: &str, (from, to): (u32, u32)) -> bool {
        self.index.slice(from, to).is_some_and(|text| text.contains(words))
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

/// Returns for each row whether it has a Done whose fix is in the live text and not in the revision.
pub(super) fn find(
    rows: &[LaterRow],
    removed: &RemovedWords,
    sent: &mut AnchoredText<'_>,
    live: &mut AnchoredText<'_>,
    targets: &Targets,
) -> Result<Vec<bool>, Damaged> {
    if rows.iter().all(|row| row.done.is_none()) {
        return Ok(vec![false; rows.len()]);
    }
    let mut passages: Vec<RangePair> = Vec::new();
    for LaterRow { range, passage, .. } in rows {
        passages.push((sent.find(range.as_ref(), passage)?, live.find(range.as_ref(), passage)?));
    }
    let changes = render::list_changes(sent.markdown, live.markdown, &passages, &[], targets);
    let mut is_later = |chosen: &ChosenChange| -> Result<bool, Damaged> {
        if let Some((range, passage)) = &chosen.new {
            let (from, to) = live.find(Some(range), passage)?;
            return Ok(changes.iter().any(|change| change.new.0.max(from) < change.new.1.min(to)));
        }
        let Some(words) = removed.get(&(chosen.revision, chosen.old)) else { return Ok(false) };
        Ok(changes.iter().any(|change| sent.has(words, change.old) && !live.has(words, change.new)))
    };
    let mut fixed = Vec::new();
    for (index, row) in rows.iter().enumerate() {
        let mut is_fixed = row.done.is_some() && changes.iter().any(|change| change.passages.contains(&index));
        for chosen in row.done.iter().flatten() {
            is_fixed = is_fixed || is_later(chosen)?;
        }
        fixed.push(is_fixed);
    }
    Ok(fixed)
}
