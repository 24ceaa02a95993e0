//! Finds what has happened to an accepted text, and where in it: amendments, threads and open proposals.

use std::collections::{BTreeMap, HashMap};

use db::comments::CommentRow;
use db::debates::DebateRow;
use db::threads::ThreadRow;
use db::why::ChangeRow;
use model::debate::Standing;
use model::ids::{ProposalId, ThreadId};
use model::revision::ComparisonSide;
use model::why::{EntryKind, EntryThread, HistoryEntry};
use render::WordChange;
use time::OffsetDateTime;

use super::super::debates::MAX_DEBATES;
use super::lineage::Lineage;
use crate::writing::texts::HashedText;
use crate::{Result, Service};

/// Of all amendments together, newest first. More would bury the text.
const MAX_AMENDED: usize = 2_000;

/// Each costs reading its live text.
const MAX_OPEN_PROPOSALS: i64 = 10;

/// An entry with its place in the explained version.
pub(super) struct Event {
    /// Without its comments.
    pub entry: HistoryEntry,
    pub comments: Vec<CommentRow>,
    pub place: Option<(u32, u32)>,
    /// When it took effect, which for a point of a review is the merge.
    pub since: OffsetDateTime,
}

pub(super) fn amendments(lineage: &Lineage) -> Vec<Event> {
    let changes = lineage.amendments.iter().rev().flat_map(|(row, rewording)| rewording.changes.iter().map(move |change| (row, change)));
    let event = |(row, change): (&ChangeRow, &WordChange)| {
        let mut event = change_event(EntryKind::Amended, row, change, lineage.carry(row.version, change.new.phrase));
        (event.entry.version, event.entry.is_outdated) = (Some(row.version), lineage.has_changed(row.version, change.new.exact));
        event
    };
    changes.take(MAX_AMENDED).map(event).collect()
}

fn change_event(kind: EntryKind, row: &ChangeRow, change: &WordChange, place: (u32, u32)) -> Event {
    let entry = HistoryEntry {
        kind,
        by: row.by.clone(),
        at: row.at,
        version: None,
        proposal: row.number,
        title: row.title.clone(),
        reason: if row.reason.trim().is_empty() { &row.title } else { &row.reason }.clone(),
        change: change.pieces.clone(),
        is_outdated: false,
        thread: None,
    };
    Event { entry, comments: Vec::new(), place: Some(place), since: row.at }
}

/// What was written in a settled thread after the merge is a question of its own.
fn thread_events(
    debate: &DebateRow,
    row: &ThreadRow,
    comments: Vec<CommentRow>,
    place: Option<(u32, u32)>,
    is_outdated: bool,
) -> Vec<Event> {
    let is_asked = row.created > debate.merged;
    let is_late = |comment: &CommentRow| is_asked || (debate.standing == Standing::Settled && comment.at > debate.merged);
    let (late, early): (Vec<_>, Vec<_>) = comments.into_iter().partition(is_late);
    let event = |kind, comments: Vec<CommentRow>, since: Option<OffsetDateTime>| {
        let (by, at) = comments.first().map_or((&row.by, row.created), |first| (&first.by, first.at));
        let (quote, is_resolved) = (row.passage.quote.clone(), row.resolved.is_some());
        let entry = HistoryEntry {
            kind,
            by: by.clone(),
            at,
            version: Some(debate.version),
            proposal: debate.number,
            title: debate.title.clone(),
            reason: String::new(),
            change: Vec::new(),
            is_outdated: is_outdated && (is_asked || since.is_some()),
            thread: Some(EntryThread { id: row.id, quote, is_resolved, change: None, comments: Vec::new() }),
        };
        Event { entry, comments, place, since: since.unwrap_or(at) }
    };
    let mut events = Vec::new();
    if let Some((first, last)) = late.first().zip(late.last()) {
        let is_closed = is_asked && (row.resolved.is_some() || row.answered.is_some());
        let kind = if is_closed || first.by.id != last.by.id { EntryKind::Question } else { EntryKind::OpenQuestion };
        events.push(event(kind, late, None));
    }
    if !is_asked {
        let kind = if debate.standing == Standing::Settled { EntryKind::Settled } else { EntryKind::LeftOpen };
        events.push(event(kind, early, Some(debate.merged)));
    }
    events
}

impl Service {
    /// Returns the threads that the accepted text marks, and the `linked` one in any case.
    pub(super) async fn thread_events(&self, lineage: &Lineage, linked: Option<ThreadId>) -> Result<Vec<Event>> {
        let mut debates = db::debates::list(&self.db, lineage.design, None, MAX_DEBATES).await?;
        if linked.is_some() {
            debates.extend(db::debates::list(&self.db, lineage.design, linked, 1).await?);
        }
        let debates: HashMap<ThreadId, DebateRow> =
            debates.into_iter().filter(|debate| debate.version <= lineage.last).map(|debate| (debate.thread, debate)).collect();
        let ids: Vec<ThreadId> = debates.keys().copied().collect();
        let mut comments: HashMap<ThreadId, Vec<CommentRow>> = HashMap::new();
        for comment in db::comments::list_by_threads(&self.db, &ids).await? {
            comments.entry(comment.thread).or_default().push(comment);
        }
        let mut by_proposal: BTreeMap<(i32, ProposalId), Vec<ThreadRow>> = BTreeMap::new();
        for row in db::threads::list_by_ids(&self.db, &ids).await? {
            if let Some(debate) = debates.get(&row.id) {
                by_proposal.entry((debate.version.max(lineage.first), debate.proposal)).or_default().push(row);
            }
        }
        let mut events = Vec::new();
        for ((version, proposal), rows) in by_proposal {
            for (row, place) in rows.iter().zip(self.places_in_version(proposal, &rows, version).await?) {
                let is_outdated = place.is_some_and(|place| lineage.has_changed(version, place));
                let (place, comments) = (place.map(|place| lineage.carry(version, place)), comments.remove(&row.id).unwrap_or_default());
                events.extend(thread_events(&debates[&row.id], row, comments, place, is_outdated));
            }
        }
        Ok(events)
    }

    async fn places_in_version(&self, proposal: ProposalId, rows: &[ThreadRow], version: i32) -> Result<Vec<Option<(u32, u32)>>> {
        let key = |row: &ThreadRow| self.texts.key_of((row.id, version, &row.passage.quote, row.range.as_ref().map(|range| &range.start)));
        let cached: Option<Vec<_>> = rows.iter().map(|row| self.texts.places().get(&key(row))).collect();
        if let Some(places) = cached {
            return Ok(places);
        }
        let found = self.place_in(proposal, rows.to_vec(), ComparisonSide::Version(version)).await?;
        for row in rows {
            self.texts.places().insert(key(row), found.get(&row.id).copied());
        }
        Ok(rows.iter().map(|row| found.get(&row.id).copied()).collect())
    }

    /// Compares each open proposal but `own` with its own base, because it would seem to undo a version that has not reached it yet.
    pub(super) async fn proposed_events(&self, lineage: &Lineage, text: &HashedText, own: Option<ProposalId>) -> Result<Vec<Event>> {
        let mut events = Vec::new();
        for row in db::why::list_open(&self.db, lineage.design, lineage.last, MAX_OPEN_PROPOSALS).await? {
            if Some(row.id) == own || row.version < lineage.first {
                continue;
            }
            let base = if row.version == lineage.last {
                text.clone()
            } else {
                self.texts.hash(self.version_text(lineage.design, row.version).await?).await?
            };
            let live = self.texts.hash(self.rooms.read(row.id).await?.text).await?;
            for change in &self.texts.reword(&base, &live).await?.changes {
                events.push(change_event(EntryKind::Proposed, &row, change, lineage.carry(row.version, change.old.phrase)));
            }
        }
        Ok(events)
    }
}
