//! The changes that an answer carries. An author chooses them ([`choose`]), and cards and "Why?" show them ([`carried`]).
//!
//! A chosen change is a range of the comment's revision and a passage of the live text. It stands for whichever of today's changes touch
//! either, so a later edit in the same sentence shows too.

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

use super::Ranges;
use super::texts::{AnchoredText, ThreadTexts};
use crate::Result;
use crate::blocking::run_cpu;

mod carried;
mod choose;
mod quotes;
mod ticks;

/// The changes from a revision to a later text.
struct ChangeList {
    revision: i32,
    old: Arc<AnchoredText>,
    new: Arc<AnchoredText>,
    /// The `passages` of a change are indexes of `rows`.
    changes: Vec<ListedChange>,
    rows: Arc<[ThreadRow]>,
    /// Where the rows are in the later text.
    places: Ranges,
}

impl ChangeList {
    async fn load(texts: &mut ThreadTexts<'_>, proposal: ProposalId, revision: i32, to: ComparisonSide) -> Result<Self> {
        let (old, new) = (texts.load(ComparisonSide::Revision(revision)).await?, texts.load(to).await?);
        let (before, places) = (texts.place(&old).await?, texts.place(&new).await?);
        let pairs: Vec<RangePair> =
            before.iter().zip(&places).map(|(old, new)| (old.unwrap_or_default(), new.unwrap_or_default())).collect();
        let mut targets = Targets::default();
        // Loading the pictures reads both texts again.
        if ["![", "<img"].iter().any(|sign| new.text.markdown.contains(sign)) {
            targets.old_pictures = texts.service.load_shown_side(proposal, old.side).await?.pictures;
            targets.pictures = texts.service.load_shown_side(proposal, to).await?.pictures;
        }
        let (was, is) = (old.clone(), new.clone());
        let length = was.text.markdown.len() + is.text.markdown.len();
        let changes = run_cpu(length, move || render::list_changes(&was.text.markdown, &is.text.markdown, &pairs, &targets)).await?;
        Ok(Self { revision, old, new, changes, rows: texts.rows.clone(), places })
    }

    /// Returns the changes that touch a range of the revision or a range of the later text.
    fn find(&self, (old, new): RangePair) -> Vec<usize> {
        let matching = |matches: &dyn Fn((u32, u32), (u32, u32)) -> bool| -> Vec<usize> {
            let is_match = |change: &ListedChange| matches(change.old, old) || matches(change.new, new);
            (0..self.changes.len()).filter(|index| is_match(&self.changes[*index])).collect()
        };
        // The source of an arrow includes that of its boxes, so an exact match must win.
        let exact = matching(&|own, wanted| own == wanted && own.0 < own.1);
        if exact.is_empty() { matching(&overlap) } else { exact }
    }

    /// Returns the changes that a chosen change stands for now. `stand_in` names the row of its new words.
    fn find_chosen(&self, chosen: &ChosenChange, stand_in: usize) -> Vec<usize> {
        let row = self.rows.iter().position(|row| row.id == stand_in_id(stand_in));
        self.find((chosen.old, row.and_then(|row| self.places[row]).unwrap_or_default()))
    }

    /// Returns the threads whose own passages have a change.
    fn threads_of(&self, change: usize) -> impl Iterator<Item = &ThreadRow> {
        self.changes[change].passages.iter().map(|index| &self.rows[*index])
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
