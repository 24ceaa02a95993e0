//! Finds what has happened to an accepted text, and where in it: amendments and open proposals.

use db::why::ChangeRow;
use model::ids::ProposalId;
use model::why::{EntryKind, HistoryEntry};
use render::WordChange;
use rooms::RoomError;
use time::OffsetDateTime;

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
    /// The start of the Markdown that a thread leads with. It can be empty.
    pub opening: String,
    /// When a question was first asked in its thread. The comments from then on belong to the question's entry.
    pub asked: Option<OffsetDateTime>,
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
    Event { entry, opening: String::new(), asked: None, place: Some(place), since: row.at }
}

impl Service {
    /// Compares each open proposal but `own` with its own base, because it would seem to undo a version that has not reached it yet.
    pub(super) async fn proposed_events(&self, lineage: &Lineage, text: &HashedText, own: Option<ProposalId>) -> Result<Vec<Event>> {
        let mut events = Vec::new();
        for row in db::why::list_open(&self.db, lineage.design, lineage.last, MAX_OPEN_PROPOSALS).await? {
            if Some(row.id) == own || row.version < lineage.first {
                continue;
            }
            let live = match self.rooms.read(row.id).await {
                // The room has logged the damage, and the other entries do not depend on this proposal.
                Err(RoomError::Damaged | RoomError::NotFound) => continue,
                read => self.texts.hash(read?.text).await?,
            };
            let base = if row.version == lineage.last {
                text.clone()
            } else {
                self.texts.hash(self.version_text(lineage.design, row.version).await?).await?
            };
            for change in &self.texts.reword(&base, &live).await?.changes {
                events.push(change_event(EntryKind::Proposed, &row, change, lineage.carry(row.version, change.old.phrase)));
            }
        }
        Ok(events)
    }
}
