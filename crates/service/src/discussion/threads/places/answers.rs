//! The changes that an answer carries. An author chooses them ([`choose`]), and cards and "Why?" show them ([`carried`]).
//!
//! A chosen change is a range of the comment's revision and a passage of the live text. It stands for whichever of today's changes touch
//! either, so a later edit of the same words shows too. If a merge moves it to a new proposal, the merge's version is its revision there.

use std::sync::Arc;

use db::answer_changes::ChosenChange;
use db::threads::ThreadRow;
use model::anchor::{AnchorRange, Passage};
use model::ids::{ProposalId, ThreadId};
use model::revision::ComparisonSide;
use model::thread::Kind;
use render::{ListedChange, RangePair, Targets};
use time::OffsetDateTime;
use uuid::Uuid;

use super::texts::{AnchoredText, ThreadTexts};
use crate::blocking::run_cpu;
use crate::{Error, Result, Service};

mod carried;
mod choose;
mod empty;
mod offer;
mod quotes;
mod recency;
mod ticks;

/// A revision and a later text, with the threads' passages in both.
struct TextPair {
    revision: i32,
    old: Arc<AnchoredText>,
    new: Arc<AnchoredText>,
    rows: Arc<[ThreadRow]>,
    /// One for each row.
    passages: Vec<RangePair>,
}

impl TextPair {
    async fn load(texts: &mut ThreadTexts<'_>, revision: i32, to: ComparisonSide) -> Result<Self> {
        let from = texts.side_of(revision).await?.ok_or_else(|| Error::not_found("revision"))?;
        let (old, new) = (texts.load(from).await?, texts.load(to).await?);
        let (before, places) = (texts.place(&old).await?, texts.place_with_replacements(&new).await?);
        let passages = before.iter().zip(&places).map(|(old, new)| (old.unwrap_or_default(), new.unwrap_or_default())).collect();
        Ok(Self { revision, old, new, rows: texts.rows.clone(), passages })
    }

    fn passage_of(&self, thread: ThreadId) -> RangePair {
        self.rows.iter().position(|row| row.id == thread).map_or_default(|row| self.passages[row])
    }

    /// Returns where a chosen change stands now. `stand_in` names the row of its new words.
    fn place_of(&self, chosen: &ChosenChange, stand_in: usize) -> RangePair {
        let new = self.rows.iter().position(|row| row.id == stand_in_id(stand_in)).map_or_default(|row| {
            // Words that were edited keep to their anchors. What replaced them would include all that was added next to them since.
            let anchored = self.new.resolved[row].filter(|(from, to)| from < to);
            self.new.placements[row].unchanged().or(anchored).unwrap_or(self.passages[row].1)
        });
        (if chosen.revision == self.revision { chosen.old } else { (0, 0) }, new)
    }

    /// Lists the changes. No change has both words that a set of `apart` touches and words that it does not touch.
    async fn compare(self, service: &Service, proposal: ProposalId, apart: Vec<Vec<RangePair>>) -> Result<ChangeList> {
        let (old, new, mut targets) = (self.old.clone(), self.new.clone(), Targets::default());
        // Loading the pictures reads both texts again.
        if ["![", "<img"].iter().any(|sign| new.text.markdown.contains(sign)) {
            targets.old_pictures = service.load_shown_side(proposal, old.side).await?.pictures;
            targets.pictures = service.load_shown_side(proposal, new.side).await?.pictures;
        }
        let passage = |(row, passage): (&ThreadRow, &RangePair)| if is_stand_in(row) { RangePair::default() } else { *passage };
        let passages: Vec<RangePair> = self.rows.iter().zip(&self.passages).map(passage).collect();
        let length = old.text.markdown.len() + new.text.markdown.len();
        let changes = run_cpu(length, move || render::list_changes(&old.text.markdown, &new.text.markdown, &passages, &apart, &targets));
        Ok(ChangeList { changes: changes.await?, texts: self })
    }
}

/// The changes from a revision to a later text.
struct ChangeList {
    texts: TextPair,
    /// The `passages` of a change are indexes of the texts' rows.
    changes: Vec<ListedChange>,
}

impl ChangeList {
    /// Returns the changes that touch a range of the revision or a range of the later text.
    fn find(&self, (old, new): RangePair) -> Vec<usize> {
        let touches = |change: &ListedChange| overlap(change.old, old) || overlap(change.new, new);
        let mut found: Vec<usize> = (0..self.changes.len()).filter(|index| touches(&self.changes[*index])).collect();
        // The source of an arrow includes that of its boxes, so an exact match must win.
        let is_same = |own: (u32, u32), wanted: (u32, u32)| own == wanted && own.0 < own.1;
        let all = found.iter().map(|index| &self.changes[*index]);
        let exact: Vec<RangePair> =
            all.filter(|change| is_same(change.old, old) || is_same(change.new, new)).map(|change| change.sentence).collect();
        found.retain(|index| exact.is_empty() || exact.contains(&self.changes[*index].sentence));
        found
    }

    /// Returns the threads whose own passages have a change.
    fn threads_of(&self, change: usize) -> impl Iterator<Item = &ThreadRow> {
        self.changes[change].passages.iter().map(|index| &self.texts.rows[*index])
    }

    fn is_in_passage_of(&self, change: usize, thread: ThreadId) -> bool {
        self.threads_of(change).any(|row| row.id == thread)
    }
}

fn overlap(one: (u32, u32), other: (u32, u32)) -> bool {
    one.0.max(other.0) < one.1.min(other.1)
}

/// Returns a row that is placed like a thread but is none. Praise is no point, so the row counts for nothing else.
fn stand_in(thread: &ThreadRow, index: usize, (range, passage): (AnchorRange, Passage), created: OffsetDateTime) -> ThreadRow {
    ThreadRow { id: stand_in_id(index), kind: Kind::Praise, range: Some(range), passage, revision: None, created, ..thread.clone() }
}

fn stand_in_id(index: usize) -> ThreadId {
    ThreadId(Uuid::from_u128(index as u128))
}

fn is_stand_in(row: &ThreadRow) -> bool {
    row.kind == Kind::Praise && row.id.0.as_u64_pair().0 == 0
}
