//! Keeps History's entry for a large deletion true: the deletion may go on, or its text may be pasted elsewhere.
//!
//! The entry is stored with the deletion and corrected later, so a crash can leave an entry for a move, but no deletion without one.

use std::time::Duration;

use model::ids::AccountId;
use tokio::time::{Instant, timeout};
use uuid::Uuid;

use super::Room;
use crate::document::{Damaged, Deletion};
use crate::past_text::PastText;
use crate::removal::{Outcome, Removal};

/// How long a cut waits for its paste.
const PASTE_WINDOW: Duration = Duration::from_mins(5);
/// Each entry holds a copy of the text.
const MAX_OPEN: usize = 4;
/// A comparison reads the whole text, so only an entry's first pastes are compared at once, and the others at the next tick.
const PROMPT_COMPARISONS: u8 = 4;
/// The room serves nobody meanwhile. A correction that is not stored is tried again at the next tick.
const STORE_TIMEOUT: Duration = Duration::from_secs(1);

/// An entry that can still change.
pub(super) struct OpenEntry {
    id: Uuid,
    account: Option<AccountId>,
    before: PastText,
    removal: Removal,
    opened: Instant,
    comparisons_left: u8,
    state: EntryState,
}

impl OpenEntry {
    pub(super) fn is_moved(&self) -> bool {
        self.state == EntryState::Moved
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum EntryState {
    Stored,
    Outdated,
    /// The text is back, so the entry is to be removed.
    Moved,
}

impl Room {
    /// Begins to follow the entry that a row is about to store.
    pub(super) fn open_entry(&mut self, id: Uuid, account: Option<AccountId>, before: PastText, removal: Removal) {
        let entries = &mut self.deletions.entries;
        if entries.len() == MAX_OPEN {
            entries.remove(entries.iter().position(|entry| entry.state == EntryState::Stored).unwrap_or(0));
        }
        let opened = Instant::now();
        entries.push(OpenEntry { id, account, before, removal, opened, comparisons_left: PROMPT_COMPARISONS, state: EntryState::Stored });
    }

    /// Adds a further step of a deletion to its entry.
    pub(super) fn extend_entry(&mut self, id: Uuid, deletion: &Deletion) {
        if let Some(entry) = self.deletions.entries.iter_mut().find(|entry| entry.id == id) {
            entry.removal.add_deletion(deletion);
            entry.state = EntryState::Outdated;
        }
    }

    /// Checks whether an insertion brings back what its account has deleted. This cannot wait, because the next edit may delete it again.
    pub(super) fn follow_paste(&mut self, account: Option<AccountId>, bytes: usize) -> Result<(), Damaged> {
        let mut moved = Vec::new();
        for entry in &mut self.deletions.entries {
            if entry.account != account || entry.state == EntryState::Moved || !entry.removal.add_insertion(bytes) {
                continue;
            }
            entry.state = EntryState::Outdated;
            if entry.comparisons_left > 0 {
                entry.comparisons_left -= 1;
                if matches!(entry.removal.outcome(&entry.before, &mut self.document)?, Outcome::Moved) {
                    moved.push(entry.id);
                }
            }
        }
        for id in moved {
            self.mark_moved(id);
        }
        Ok(())
    }

    fn mark_moved(&mut self, id: Uuid) {
        self.deletions.forget_saved_text(id);
        if let Some(entry) = self.deletions.entries.iter_mut().find(|entry| entry.id == id) {
            entry.state = EntryState::Moved;
        }
    }

    /// Stores the corrections, and forgets the entries that can no longer change.
    pub(super) async fn correct_entries(&mut self) {
        // A paste must be on disk before the checkpoint with its text goes.
        if self.deletions.entries.is_empty() || !self.queue.is_empty() || self.needs_reload || self.announced_degraded {
            return;
        }
        while let Some(index) = self.deletions.entries.iter().position(|entry| entry.state != EntryState::Stored) {
            if self.correct_entry(index).await.is_none() {
                tracing::warn!(document = %self.id, "cannot correct the history's entry for a deletion");
                return;
            }
        }
        self.deletions.entries.retain(|entry| entry.opened.elapsed() < PASTE_WINDOW);
    }

    async fn correct_entry(&mut self, index: usize) -> Option<()> {
        let entry = &self.deletions.entries[index];
        let id = entry.id;
        let outcome = match entry.state {
            EntryState::Moved => Outcome::Moved,
            EntryState::Stored | EntryState::Outdated => entry.removal.outcome(&entry.before, &mut self.document).ok()?,
        };
        if let Outcome::Deleted(deleted) = outcome {
            timeout(STORE_TIMEOUT, db::deletions::update(&self.shared.db, self.id, id, &deleted)).await.ok()?.ok()?;
            self.deletions.entries[index].state = EntryState::Stored;
            return Some(());
        }
        self.mark_moved(id);
        let session = timeout(STORE_TIMEOUT, db::deletions::remove(&self.shared.db, self.id, id)).await.ok()?.ok()?;
        if let Some((began, authors)) = session {
            self.session.resume(began, authors);
        }
        self.deletions.entries.remove(index);
        Some(())
    }
}
