//! A room's background work: checkpoints, snapshots, going dormant and shutting down.

use std::time::Duration;

use db::log::Snapshot;
use futures::FutureExt;
use tokio::sync::OwnedSemaphorePermit;
use tokio::time::{Instant, timeout_at};

use super::{Room, commit_outcome};
use crate::compact::CompactionOutcome;
use crate::document::Damaged;
use crate::log::text_hash;
use crate::queue::Deferred;
use crate::{compact, session};

/// How long shutdown waits for the last commits. Anything still uncommitted was never acknowledged.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(5);

impl Room {
    /// Runs periodic maintenance. Returns true if the room is idle and can be unloaded.
    pub(super) fn run_maintenance(&mut self) -> bool {
        if self.is_compacting() || self.needs_reload || !self.queue.is_empty() || !self.queue.has_no_deferred() {
            return false;
        }
        let limits = self.shared.limits.clone();
        let unused = self.peers.is_empty() && self.audience.is_empty() && self.last_event.elapsed() >= limits.unload_after;
        if (unused && self.session.has_edits()) || self.session.is_over(self.last_edit.elapsed(), self.shared.clock.now()) {
            match self.try_save_permit() {
                Some(permit) => self.save_checkpoint(Some(permit)),
                None => return false,
            }
        }
        if !unused && self.last_edit.elapsed() < limits.dormant_after {
            return false;
        }
        // Reading a few rows is as fast as writing a snapshot.
        if self.tail > limits.snapshot_rows / 10 && !self.damaged {
            self.take_snapshot();
            return false;
        }
        if unused {
            return true;
        }
        if !self.document.is_dormant() {
            self.needs_reload |= self.document.make_dormant().and_then(|()| self.forget_deletions()).is_err();
            self.shared.metrics.made_dormant.inc();
        }
        false
    }

    /// Tries to get a permit to write a checkpoint or snapshot. Without it, the caller retries later.
    fn try_save_permit(&self) -> Option<OwnedSemaphorePermit> {
        self.shared.save_permits.clone().try_acquire_owned().ok()
    }

    /// Ends the writing session and saves its checkpoint.
    fn save_checkpoint(&mut self, permit: Option<OwnedSemaphorePermit>) {
        let (session, document) = (&mut self.session, &mut self.document);
        if let Some(checkpoint) = session.end(self.id, self.seq, || document.text().ok(), self.shared.clock.now()) {
            let db = self.shared.db.clone();
            self.shared.tracker.spawn(async move {
                session::save_checkpoint(db, checkpoint).await;
                drop(permit);
            });
        }
    }

    /// Takes a snapshot if enough rows follow the previous snapshot. Skips a document that is waiting to reload, because it may lack rows.
    pub(super) fn snapshot_when_due(&mut self) {
        let due = self.tail >= self.shared.limits.snapshot_after(self.document.state_bound());
        if due && !self.damaged && !self.is_compacting() && !self.needs_reload {
            self.take_snapshot();
        }
    }

    /// Takes a snapshot if a permit is free, to be written once its edits are committed. Skipped while degraded, as that may take long.
    fn take_snapshot(&mut self) {
        if self.announced_degraded {
            return;
        }
        let Some(permit) = self.try_save_permit() else { return };
        let Ok(snapshot) = self.build_snapshot() else {
            self.needs_reload = true;
            return;
        };
        // Reset the count here, so that the next snapshot is not due immediately.
        self.tail = 0;
        if self.queue.is_empty() {
            self.compact(snapshot, permit, self.seq);
        } else {
            self.queue.defer(Deferred::Snapshot(snapshot, permit));
        }
    }

    /// Makes a snapshot due at the next commit, after one was discarded.
    pub(super) fn reschedule_snapshot(&mut self) {
        self.tail = self.tail.max(self.shared.limits.snapshot_after(usize::MAX));
    }

    fn build_snapshot(&mut self) -> Result<Snapshot, Damaged> {
        let state = self.document.encoded()?.to_vec();
        Ok(Snapshot::new(self.seq, state, text_hash(&self.document.text()?)))
    }

    /// Writes a snapshot at `seq` in a background task.
    pub(super) fn compact(&mut self, mut snapshot: Snapshot, permit: OwnedSemaphorePermit, seq: i64) {
        snapshot.seq = seq;
        let work = compact::run(self.shared.clone(), self.id, snapshot);
        self.compaction = Some(self.shared.tracker.spawn(async move {
            let end = work.await;
            drop(permit);
            end
        }));
    }

    /// Returns whether a snapshot is waiting or being written. If writing fails, its rows remain and the next snapshot covers them.
    /// If it found a different text in the log, this schedules a reload.
    fn is_compacting(&mut self) -> bool {
        let Some(end) = self.compaction.as_mut().map(FutureExt::now_or_never) else { return self.queue.has_deferred_snapshot() };
        let Some(end) = end else { return true };
        self.compaction = None;
        self.needs_reload |= matches!(end, Ok(CompactionOutcome::Diverged));
        false
    }

    /// Commits and acknowledges the received edits at shutdown, as far as the database allows.
    pub(super) async fn finish(&mut self) {
        let deadline = Instant::now() + SHUTDOWN_TIMEOUT;
        loop {
            self.submit_batch();
            if self.needs_reload {
                return;
            }
            if self.queue.is_empty() {
                return self.save_checkpoint(None);
            }
            match timeout_at(deadline, commit_outcome(&mut self.pending_commit)).await {
                Ok(outcome) => self.handle_outcome(outcome).await,
                Err(_) => return,
            }
        }
    }
}
