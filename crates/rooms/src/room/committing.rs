//! A room's side of committing: it submits batches, then broadcasts the committed edits and acknowledges them to their authors.

use std::collections::HashMap;

use bytes::Bytes;
use db::checkpoints::Replacement;
use db::log::DocumentState;
use tokio::sync::oneshot;

use super::deletions::Deletions;
use super::requests::fail;
use super::{Room, load};
use crate::committer::{CommitOutcome, CommitRequest, RefusalReason};
use crate::event::{DocumentAccess, RoomEvent};
use crate::merge::merge;
use crate::peer::CloseReason;
use crate::queue::{Deferred, QueueEntry};
use crate::session::WritingSession;
use crate::{RoomError, transaction, wire};

impl Room {
    /// Submits waiting edits to the committer one batch at a time, so that no submitted batch depends on a batch that may be rejected.
    /// After a rejection nothing is submitted until the document is reloaded.
    pub(super) fn submit_batch(&mut self) {
        while self.pending_commit.is_none() && !self.needs_reload && !self.queue.is_empty() {
            let mut rows = self.queue.start_batch();
            if rows.is_empty() {
                self.handle_committed(self.seq);
                continue;
            }
            let (reply, receiver) = oneshot::channel();
            self.pending_commit = Some(receiver);
            if let Some(transaction) = rows[0].transaction.take() {
                self.shared.tracker.spawn(transaction::commit(self.shared.clone(), self.id, (rows.remove(0), transaction), reply));
            } else {
                // This fails only at shutdown. The commit then fails too, and nothing is acknowledged.
                let _ = self.shared.commit_requests.send(CommitRequest { document: self.id, rows, reply });
            }
        }
    }

    /// Handles the committer's outcome.
    pub(super) async fn handle_outcome(&mut self, outcome: CommitOutcome) {
        match outcome {
            CommitOutcome::Committed(head) => {
                let before = head - self.queue.rows_in_flight();
                if before > self.seq {
                    self.catch_up(before).await;
                }
                self.handle_committed(head);
            }
            CommitOutcome::Refused(reason) => self.handle_refusal(reason).await,
            CommitOutcome::Declined(answer) => {
                self.queue.answer_in_flight(&answer);
                self.needs_reload = true;
            }
            CommitOutcome::Failed => {
                for peer in self.uncommitted_authors() {
                    self.close(peer, CloseReason::INTERNAL_ERROR);
                }
                self.needs_reload = true;
            }
        }
    }

    /// Handles a committed batch. `head` is the log's latest seq.
    fn handle_committed(&mut self, head: i64) {
        let mut entries = self.queue.finish_batch();
        let rows = entries.iter().filter(|entry| entry.row.is_some()).count();
        let first = head - i64::try_from(rows).unwrap_or(i64::MAX);
        // If another process's rows could not be applied, reload everything.
        self.needs_reload |= first != self.seq;
        self.seq = first;
        self.release_memory(&entries);
        let mut recipients: HashMap<u64, u64> = HashMap::new();
        for entry in &mut entries {
            if let Some((peer, Some(frame))) = entry.author {
                recipients.insert(peer, frame);
                self.shared.metrics.acknowledged.observe(entry.at.elapsed().as_secs_f64());
            }
            self.handle_committed_entry(entry);
        }
        // Only after the whole batch, because the document already contains its last entry.
        self.snapshot_when_due();
        // After the deferred responses to sync step 1, because these rows build on them.
        self.broadcast_entries(&entries);
        self.remote.publish_rows(first + 1, &entries);
        for (peer, frame) in recipients {
            self.send(peer, wire::committed(frame));
        }
    }

    /// Handles one committed entry.
    fn handle_committed_entry(&mut self, entry: &mut QueueEntry) {
        if let Some(row) = &entry.row {
            self.seq += 1;
            self.tail += 1;
            if row.replaced_text.as_ref().is_some_and(|replaced| !matches!(replaced.by, Replacement::Deletion { earlier_rows: 1.. })) {
                // This row's checkpoint covers the session so far, unless it holds the text from before earlier rows.
                self.session = WritingSession::default();
            }
            // Neither a restore nor a row that is only there for its transaction's other rows counts as writing.
            let is_restore = row.replaced_text.as_ref().is_some_and(|replaced| matches!(replaced.by, Replacement::Restore(_)));
            if !is_restore && row.bytes != wire::EMPTY_UPDATE {
                self.session.record_edit(row.account, self.shared.clock.now());
            }
            self.shared.metrics.edits.inc();
            self.shared.metrics.logged.inc_by(row.bytes.len() as u64);
            if let Some(cause) = &row.cause {
                self.applied_causes.insert(cause.clone(), self.seq);
            }
        }
        entry.answer(&Ok(self.seq));
        for deferred in self.queue.mark_committed() {
            self.deliver(deferred, self.seq);
        }
    }

    /// Broadcasts the entries not yet sent as one frame. It skips a peer that wrote all of them, and peers whose deferred response to sync
    /// step 1 contains them.
    fn broadcast_entries(&mut self, entries: &[QueueEntry]) {
        let new: Vec<&QueueEntry> = entries.iter().filter(|entry| !entry.broadcast && entry.row.is_some()).collect();
        let author = |entry: &QueueEntry| entry.author.map(|(peer, _)| peer);
        let Some(first) = new.first() else { return };
        for entry in &new {
            self.shared.metrics.fanout.observe(entry.at.elapsed().as_secs_f64());
        }
        let only = author(first).filter(|one| new.iter().all(|entry| author(entry) == Some(*one)));
        let except: Vec<u64> = only.into_iter().chain(self.queue.waiting_peers()).collect();
        let updates: Vec<Bytes> = new.iter().filter_map(|entry| entry.row.as_ref()).map(|row| row.bytes.clone()).collect();
        let merged = if updates.len() > 1 { merge(&updates) } else { None };
        match merged {
            Some(merged) => self.broadcast(&wire::update(&merged), &except),
            None => {
                for update in updates {
                    self.broadcast(&wire::update(&update), &except);
                }
            }
        }
    }

    /// Returns whether peers get edits that are not on disk. An edit with its own transaction is never shown early, because a peer
    /// would send the edit back after a crash or a refusal, without the rows that belong to it.
    pub(super) fn shows_uncommitted(&self) -> bool {
        self.announced_degraded && !self.queue.has_own_transaction()
    }

    /// Broadcasts uncommitted edits. Call it only after peers have been warned that the process is degraded.
    pub(super) fn broadcast_uncommitted(&mut self) {
        let shown: Vec<QueueEntry> = self
            .queue
            .entries()
            .filter(|entry| !entry.broadcast && entry.row.is_some())
            .map(|entry| {
                entry.broadcast = true;
                QueueEntry { row: entry.row.clone(), author: entry.author, at: entry.at, ..QueueEntry::default() }
            })
            .collect();
        self.broadcast_entries(&shown);
    }

    /// Handles the process entering or leaving degraded mode.
    pub(super) fn handle_mode_change(&mut self) {
        let degraded = *self.degraded.borrow_and_update();
        self.announced_degraded = degraded;
        let recipients: Vec<u64> = self.peers.iter().filter(|(_, connection)| connection.acks).map(|(peer, _)| *peer).collect();
        for peer in recipients {
            self.send(peer, wire::mode(degraded));
        }
        if degraded {
            // Peers keep reading from memory. API clients and pages cannot be warned, so they get no text that may still be lost.
            for entry in self.queue.entries() {
                entry.answer(&Err(if entry.row.is_some() { RoomError::Unconfirmed } else { RoomError::Unavailable }));
            }
            let shows_uncommitted = self.shows_uncommitted();
            for deferred in self.queue.take_deferred(|deferred| shows_uncommitted || !matches!(deferred, Deferred::Frame(..))) {
                match deferred {
                    Deferred::Frame(peer, frame) => self.send(peer, frame),
                    Deferred::Snapshot(..) => self.reschedule_snapshot(),
                    deferred => fail(deferred, &RoomError::Unavailable),
                }
            }
        }
    }

    /// Returns the peers that have uncommitted edits.
    fn uncommitted_authors(&mut self) -> Vec<u64> {
        let mut authors: Vec<u64> = self.queue.entries().filter_map(|entry| entry.author).map(|(peer, _)| peer).collect();
        authors.sort_unstable();
        authors.dedup();
        authors
    }

    /// Handles a rejected batch. None of it is on disk, so the room reloads from the log.
    async fn handle_refusal(&mut self, reason: RefusalReason) {
        tracing::info!(document = %self.id, ?reason, "an append was refused");
        self.needs_reload = true;
        let authors = self.uncommitted_authors();
        match reason {
            RefusalReason::Closed | RefusalReason::Held => {
                let word = if reason == RefusalReason::Held { "held" } else { "closed" };
                for peer in authors {
                    self.refuse(peer, word);
                }
            }
            RefusalReason::Role => {
                let mut accounts: Vec<_> = self.queue.entries().filter_map(|entry| entry.account()).collect();
                accounts.sort_unstable();
                accounts.dedup();
                for account in accounts {
                    let access = self.shared.load_access(account, &[self.id]).await;
                    self.set_access(account, access.get(&self.id).copied().unwrap_or(DocumentAccess::Unknown));
                }
                let downgraded: Vec<u64> =
                    authors.into_iter().filter(|peer| self.peers.get(peer).is_some_and(|connection| !connection.may_write)).collect();
                for peer in downgraded {
                    self.refuse(peer, "role");
                }
            }
            // The reload brings the clients' owners and the applied causes up to date.
            RefusalReason::Client | RefusalReason::Landed | RefusalReason::Gone => return,
        }
        self.queue.entries().for_each(|entry| entry.answer(&Err(reason.error())));
    }

    /// Reloads the document from its log and requests any missing edits from every peer.
    pub(super) async fn reload(&mut self) -> Result<(), RoomError> {
        self.shared.metrics.reopened.inc();
        if let Some(receiver) = self.pending_commit.take() {
            match receiver.await {
                Ok(CommitOutcome::Committed(head)) => self.handle_committed(head),
                Ok(CommitOutcome::Declined(answer)) => self.queue.answer_in_flight(&answer),
                Ok(CommitOutcome::Refused(_) | CommitOutcome::Failed) => {}
                Err(_) => self.queue.answer_in_flight(&Err(RoomError::Unconfirmed)),
            }
        }
        let waiting: Vec<u64> = self.queue.waiting_peers().collect();
        let (entries, deferred) = self.queue.take_all();
        self.release_memory(&entries);
        for reply in entries.into_iter().flat_map(|entry| entry.replies) {
            drop(reply.send(Err(RoomError::Dropped)));
        }
        let (loaded, owners) = load(&self.shared, self.id).await?;
        (self.document, self.owners) = (loaded.document, owners);
        (self.seq, self.state, self.tail, self.damaged) = (loaded.head.seq, loaded.head.state, loaded.tail, loaded.damaged > 0);
        self.needs_reload = false;
        self.final_text = None;
        self.remote.reset_to(self.seq);
        let whole = self.document.encoded().map_err(|_| RoomError::Damaged)?;
        self.deletions = Deletions::new(whole.clone());
        // Peers that sent sync step 1 need a response, or they never consider themselves synced.
        let (as_update, as_step2) = (wire::update(&whole), wire::step2(&whole));
        let all_peers: Vec<u64> = self.peers.keys().copied().collect();
        for peer in all_peers {
            self.send(peer, if waiting.contains(&peer) { as_step2.clone() } else { as_update.clone() });
            let Some(connection) = self.peers.get_mut(&peer) else { continue };
            // A request would unlock an editor that was just refused. It gets its request when the text opens again.
            if self.state == DocumentState::Open || !connection.needs_step1() {
                connection.mark_skipped();
                self.send_step1(peer);
            }
        }
        // Pending reads get the text that is on disk.
        for deferred in deferred {
            match deferred {
                Deferred::Read(reply, _) => self.handle(RoomEvent::Read(reply)).await,
                Deferred::Resolve(reply, ranges, ..) => self.handle(RoomEvent::Resolve(ranges, reply)).await,
                deferred => fail(deferred, &RoomError::Unavailable),
            }
        }
        Ok(())
    }
}
