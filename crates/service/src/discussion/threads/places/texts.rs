//! The texts that one request looks at, each loaded once and with every thread located in it.

use std::sync::Arc;

use db::answer_changes::LEFT_OUT_OF;
use db::context::ProposalContext;
use db::threads::ThreadRow;
use model::anchor::{AnchorRange, Placement};
use model::ids::ProposalId;
use model::revision::ComparisonSide;
use rooms::document::{Damaged, Document};
use time::OffsetDateTime;

use super::Ranges;
use crate::blocking::run_cpu;
use crate::discussion::threads::list::{LocatedRows, locate_all};
use crate::writing::texts::HashedText;
use crate::{Error, Result, Service};

/// Each earlier text costs a comparison with the shown text, which takes time by its size. This is room for ten of the largest texts, or
/// for every revision of a usual one. Open and new threads come first, and the rest are placed without an earlier text.
const MAX_LOADED_BYTES: usize = 10_000_000;

/// A short text counts as this long, because loading its Yjs state has a cost of its own.
const MIN_TEXT_BYTES: usize = 50_000;

/// A text, and what each thread's anchors and quote find in it.
pub(super) struct AnchoredText {
    pub side: ComparisonSide,
    pub text: HashedText,
    /// Set if it is the live text.
    pub live_seq: Option<i64>,
    pub resolved: Ranges,
    pub placements: Vec<Placement>,
    /// What the probes resolve to.
    pub probed: Ranges,
}

pub(super) struct ThreadTexts<'a> {
    pub service: &'a Service,
    /// The threads that have a passage.
    pub rows: Arc<[ThreadRow]>,
    /// More anchors to resolve in each text, which are not placed.
    pub probes: Vec<ThreadRow>,
    context: ProposalContext,
    /// When each revision was sent, oldest first.
    sent: Vec<(i32, OffsetDateTime)>,
    loaded: Vec<Arc<AnchoredText>>,
}

impl<'a> ThreadTexts<'a> {
    /// Returns `None` if no thread has a passage.
    pub async fn new(service: &'a Service, proposal: ProposalId, rows: Vec<ThreadRow>) -> Result<Option<Self>> {
        if rows.iter().all(ThreadRow::is_about_whole) {
            return Ok(None);
        }
        Self::open(service, proposal, rows).await.map(Some)
    }

    /// Like [`Self::new`], also if no thread has a passage.
    pub async fn open(service: &'a Service, proposal: ProposalId, mut rows: Vec<ThreadRow>) -> Result<Self> {
        rows.retain(|row| !row.is_about_whole());
        let context = db::context::find(&service.db, proposal).await?.ok_or_else(|| Error::not_found("proposal"))?;
        let sent = db::revisions::list_times(&service.db, proposal).await?;
        Ok(Self { service, rows: rows.into(), probes: Vec::new(), context, sent, loaded: Vec::new() })
    }

    /// Like [`Self::new`], for threads that have been located in the live text.
    pub async fn with_live(service: &'a Service, proposal: ProposalId, located: LocatedRows) -> Result<Option<Self>> {
        let LocatedRows { live, rows, resolved, placements } = located;
        let found = resolved.into_iter().zip(placements).zip(&rows).filter(|(_, row)| !row.is_about_whole());
        let (resolved, placements) = found.map(|(found, _)| found).unzip();
        let text = service.texts.hash(live.text).await?;
        let loaded = vec![Arc::new(AnchoredText {
            side: ComparisonSide::Live,
            text,
            live_seq: Some(live.seq),
            resolved,
            placements,
            probed: Vec::new(),
        })];
        Ok(Self::new(service, proposal, rows).await?.map(|texts| Self { loaded, ..texts }))
    }

    pub async fn load(&mut self, side: ComparisonSide) -> Result<Arc<AnchoredText>> {
        let side = if side == ComparisonSide::Accepted { ComparisonSide::Version(self.context.base) } else { side };
        if let Some(text) = self.loaded.iter().find(|text| text.side == side) {
            return Ok(text.clone());
        }
        let (text, live_seq, mut resolved) = self.read(side).await?;
        let probed = resolved.split_off(self.rows.len());
        let (text, rows) = (self.service.texts.hash(text).await?, self.rows.clone());
        let anchored = run_cpu(text.markdown.len(), move || {
            let placements = locate_all(&text.markdown, &rows, &resolved);
            Arc::new(AnchoredText { side, text, live_seq, resolved, placements, probed })
        })
        .await?;
        self.loaded.push(anchored.clone());
        Ok(anchored)
    }

    /// Returns the revision that a thread was started on, or else the newest at that time.
    pub fn revision_of(&self, row: &ThreadRow) -> Option<i32> {
        let own = self.sent.iter().find(|(number, _)| row.revision == Some(*number));
        own.or_else(|| self.sent.iter().rfind(|(_, at)| *at <= row.created)).map(|(number, _)| *number)
    }

    /// Returns the revision that a thread's changes are counted from: that of the last Not yet, or else the one that it was started on.
    pub async fn base_of(&mut self, row: &ThreadRow, rechecked: Option<i32>) -> Result<Option<i32>> {
        let index = self.rows.iter().position(|own| own.id == row.id).filter(|_| rechecked.is_none());
        let origin = match index {
            Some(index) => self.find_origin(index).await?.map(|(origin, _)| origin.side),
            None => None,
        };
        Ok(if let Some(ComparisonSide::Revision(number)) = origin { Some(number) } else { rechecked.or_else(|| self.revision_of(row)) })
    }

    /// Returns the text that the number of a chosen change's revision stands for, if there is one.
    pub async fn side_of(&self, revision: i32) -> Result<Option<ComparisonSide>> {
        if revision != LEFT_OUT_OF {
            return Ok(self.sent_at(revision).map(|_| ComparisonSide::Revision(revision)));
        }
        let left_out = db::proposals::find_left_out_of(&self.service.db, self.context.proposal).await?;
        Ok(left_out.map(|(version, _)| ComparisonSide::Version(version)))
    }

    /// Returns when a revision was sent, or `None` if there is no such revision.
    pub fn sent_at(&self, revision: i32) -> Option<OffsetDateTime> {
        self.sent.iter().find(|(number, _)| *number == revision).map(|(_, at)| *at)
    }

    /// Returns whether a text is loaded, or there is room to load it.
    pub fn can_load(&self, side: ComparisonSide) -> bool {
        let bytes: usize = self.loaded.iter().map(|text| text.text.markdown.len().max(MIN_TEXT_BYTES)).sum();
        bytes < MAX_LOADED_BYTES || self.loaded.iter().any(|text| text.side == side)
    }

    /// Returns the text that a thread was most likely started on, with its quote's range there.
    ///
    /// A thread on the live text has no revision, but its passage is usually in the one before or after it.
    pub async fn find_origin(&mut self, index: usize) -> Result<Option<(Arc<AnchoredText>, (u32, u32))>> {
        let row = &self.rows[index];
        let (before, after) = self.sent.split_at(self.sent.partition_point(|(_, at)| *at <= row.created));
        let own = row.revision.filter(|number| self.sent.iter().any(|(sent, _)| sent == number));
        let revisions = own.into_iter().chain(before.last().into_iter().chain(after.first()).map(|(number, _)| *number));
        let base = Some(self.context.base).filter(|base| *base > 0).map(ComparisonSide::Version);
        let others = self.loaded.iter().map(|text| text.side).chain([ComparisonSide::Live]);
        let sides: Vec<ComparisonSide> = revisions.map(ComparisonSide::Revision).chain(base).chain(others).collect();
        for side in sides {
            if self.can_load(side) {
                let text = self.load(side).await?;
                if let Some(range) = text.placements[index].unchanged() {
                    return Ok(Some((text, range)));
                }
            }
        }
        Ok(None)
    }

    /// Returns a text, its seq if it is the live one, and what the anchors of the threads and the probes resolve to if it has a Yjs state.
    async fn read(&self, side: ComparisonSide) -> Result<(String, Option<i64>, Ranges)> {
        let (service, ProposalContext { proposal, design, .. }) = (self.service, &self.context);
        let rows = [&self.rows[..], &self.probes].concat();
        let (text, state) = match side {
            ComparisonSide::Live => {
                let (live, resolved) = service.resolve_all(&self.context, &rows).await?;
                return Ok((live.text, Some(live.seq), resolved));
            }
            ComparisonSide::Revision(number) => {
                let revision = db::revisions::find_by_number(&service.db, *proposal, number).await?;
                revision.map(|revision| (revision.text, Some(revision.state))).ok_or_else(|| Error::not_found("revision"))?
            }
            ComparisonSide::Version(number) => {
                (service.load_side(*proposal, side).await?.markdown, db::versions::find_state(&service.db, *design, number).await?)
            }
            _ => (service.load_side(*proposal, side).await?.markdown, None),
        };
        let Some(state) = state else { return Ok((text, None, vec![None; rows.len()])) };
        Ok((text, None, run_cpu(state.len(), move || resolve_in(state, &rows)).await??))
    }
}

fn resolve_in(state: Vec<u8>, rows: &[ThreadRow]) -> Result<Ranges, Damaged> {
    let nowhere = || AnchorRange { start: Vec::new(), end: Vec::new() };
    Document::dormant(state)?.resolve(&rows.iter().map(|row| row.range.clone().unwrap_or_else(nowhere)).collect::<Vec<_>>())
}
