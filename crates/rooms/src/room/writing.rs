//! Handling of a peer's edit: scan, check, apply and queue. Size, access and dependencies are checked before decoding.

use std::sync::atomic::Ordering;

use bytes::Bytes;
use db::log::DocumentState;
use model::ids::AccountId;
use tokio::time::Instant;

use super::Room;
use crate::committer::PendingRow;
use crate::document::Damaged;
use crate::peer::CloseReason;
use crate::queue::QueueEntry;
use crate::scan::{UpdateScan, scan};
use crate::wire;

/// What to do with an edit.
pub(super) enum EditAction {
    Apply,
    /// Apply it without authors, because it may hold other people's edits that a restore has lost.
    ApplyReturned,
    /// The document already contains it.
    AlreadyKnown,
    /// The sender may not write. Message 102 carries the reason.
    Refuse(&'static str),
    /// It has missing dependencies.
    MissingDependencies,
    /// It follows an edit that was not applied, and precedes the sync step 2 that resends both.
    AfterGap,
    /// The sender must be disconnected.
    Close(CloseReason),
}

impl Room {
    /// Handles an edit. `is_step2` is whether it is the response to the room's sync step 1.
    pub(super) fn handle_update(&mut self, peer: u64, update: Bytes, is_step2: bool) -> Result<(), Damaged> {
        let Some(connection) = self.peers.get_mut(&peer) else { return Ok(()) };
        let frame = connection.record_frame(is_step2);
        let Ok(scan) = scan(&update, |client| self.document.clock(client)) else {
            tracing::warn!(document = %self.id, peer, bytes = update.len(), "received a malformed update");
            self.close(peer, CloseReason::MALFORMED);
            return Ok(());
        };
        match self.classify(peer, &update, &scan, is_step2)? {
            EditAction::Apply => self.accept(peer, frame, &update, &scan, is_step2, false)?,
            EditAction::ApplyReturned => self.accept(peer, frame, &update, &scan, is_step2, true)?,
            EditAction::AlreadyKnown => self.push_from_peer(peer, frame, None, is_step2),
            EditAction::Refuse(reason) => self.refuse(peer, reason),
            EditAction::MissingDependencies => self.handle_missing(peer),
            EditAction::AfterGap => self.handle_after_gap(peer),
            EditAction::Close(close) => self.close(peer, close),
        }
        Ok(())
    }

    pub(super) fn classify(&mut self, peer: u64, update: &[u8], scan: &UpdateScan<'_>, is_step2: bool) -> Result<EditAction, Damaged> {
        let Some(connection) = self.peers.get(&peer) else { return Ok(EditAction::AlreadyKnown) };
        let refusal = match self.state {
            _ if !connection.can_write() => Some("role"),
            DocumentState::Held => Some("held"),
            DocumentState::Closed => Some("closed"),
            DocumentState::Open => None,
        };
        // Every provider, even a viewer's, resends all its deletions in step 2. The check is slow on large documents, so it is limited.
        let may_be_known = !scan.has_missing && scan.new_clocks.is_empty() && (is_step2 || refusal.is_some());
        if may_be_known && self.document.contains_deletes(&scan.deletes)? {
            return Ok(EditAction::AlreadyKnown);
        }
        if let Some(reason) = refusal {
            return Ok(EditAction::Refuse(reason));
        }
        let (account, has_skipped, has_gap) = (connection.identity.account, connection.has_skipped(), connection.has_gap());
        let is_returned = is_step2 && self.is_returned(account, scan)?;
        if !scan.new_clocks.iter().all(|(client, _)| self.may_continue(account, *client, is_returned)) {
            // Another process may have appended rows that this room has not read yet.
            return Ok(if self.remote.is_linked() { EditAction::MissingDependencies } else { EditAction::Refuse("client") });
        }
        if has_skipped && !is_step2 {
            return Ok(EditAction::AfterGap);
        }
        if scan.has_missing {
            return Ok(EditAction::MissingDependencies);
        }
        let limits = &self.shared.limits;
        if !self.document.fits(update.len(), scan.inserted, limits.text_bytes, limits.state_bytes)? {
            return Ok(EditAction::Close(CloseReason::TOO_LARGE));
        }
        if self.shared.uncommitted.load(Ordering::Relaxed) + update.len() > limits.uncommitted_bytes {
            return Ok(EditAction::Close(CloseReason::TRY_LATER));
        }
        if has_gap && !is_step2 {
            return Ok(EditAction::AfterGap);
        }
        Ok(if is_returned { EditAction::ApplyReturned } else { EditAction::Apply })
    }

    /// Applies an edit unless it is forged, and immediately removes any forbidden characters.
    fn accept(
        &mut self,
        peer: u64,
        frame: u64,
        update: &Bytes,
        scan: &UpdateScan<'_>,
        is_step2: bool,
        is_returned: bool,
    ) -> Result<(), Damaged> {
        let Some(connection) = self.peers.get_mut(&peer) else { return Ok(()) };
        let account = connection.identity.account;
        connection.offline_edits = (is_step2 && !scan.new_clocks.is_empty()).then(|| update.clone());
        let Ok(bytes) = self.document.admit(update, scan, is_step2)? else {
            tracing::warn!(document = %self.id, peer, bytes = update.len(), "received an insertion with impossible neighbours");
            self.close(peer, CloseReason::MALFORMED);
            return Ok(());
        };
        let row = (bytes != wire::EMPTY_UPDATE).then(|| self.peer_row((peer, account), bytes, scan, is_returned));
        self.push_from_peer(peer, frame, row, is_step2);
        if scan.has_forbidden_chars
            && let Some(edit) = self.document.clean()?
        {
            self.push(QueueEntry { row: Some(PendingRow::by_server(edit.into())), ..QueueEntry::default() });
        }
        Ok(())
    }

    /// Returns the row for a peer's edit, and records its clients.
    pub(super) fn peer_row(
        &mut self,
        (peer, account): (u64, AccountId),
        bytes: Bytes,
        scan: &UpdateScan<'_>,
        is_returned: bool,
    ) -> PendingRow {
        let claims = if is_returned { Vec::new() } else { self.claim_clients(account, scan) };
        PendingRow {
            account: Some(account),
            by_server: false,
            token: self.peers.get_mut(&peer).filter(|_| !is_returned).and_then(|connection| connection.token_to_name(!claims.is_empty())),
            claims,
            returned: is_returned.then(|| self.return_clients(scan)),
            ..PendingRow::by_server(bytes)
        }
    }

    /// Records the account as the owner of an edit's clients and returns those that had no owner.
    pub(super) fn claim_clients(&mut self, account: AccountId, scan: &UpdateScan<'_>) -> Vec<u64> {
        // An edit that only deletes has no structs, but its account is still an author.
        let deletion_client = scan.new_clocks.is_empty().then(|| db::log::deletion_client(account));
        let clients = scan.new_clocks.iter().map(|(client, _)| *client).chain(deletion_client);
        clients.filter(|client| self.owners.accounts.insert(*client, account).is_none()).collect()
    }

    /// Queues the result of a peer's frame.
    fn push_from_peer(&mut self, peer: u64, frame: u64, row: Option<PendingRow>, is_step2: bool) {
        let Some(connection) = self.peers.get_mut(&peer) else { return };
        let acknowledge = connection.record_applied(is_step2) && connection.acks;
        self.push(QueueEntry { row, author: Some((peer, acknowledge.then_some(frame))), ..QueueEntry::default() });
    }

    /// Queues an entry and counts its memory.
    pub(super) fn push(&mut self, mut entry: QueueEntry) {
        if let Some(row) = &mut entry.row {
            self.last_edit = Instant::now();
            if self.watch_row(row).is_err() {
                tracing::error!(document = %self.id, seq = self.seq, "cannot rebuild the text from before a deletion");
            }
        }
        self.shared.uncommitted.fetch_add(entry.size(), Ordering::Relaxed);
        self.queue.push(entry);
    }

    /// Rejects a write. The socket stays open, because the peer may still read.
    pub(super) fn refuse(&mut self, peer: u64, reason: &'static str) {
        let Some(connection) = self.peers.get_mut(&peer) else { return };
        connection.mark_skipped();
        let refusal = if connection.acks { wire::refused(reason) } else { wire::permission_denied(reason) };
        self.send(peer, refusal);
    }

    /// Skips an edit that follows an unapplied edit. Applying it without the earlier deletions would duplicate text, permanently if the
    /// sender never resyncs.
    fn handle_after_gap(&mut self, peer: u64) {
        let Some(connection) = self.peers.get_mut(&peer) else { return };
        connection.mark_skipped();
        if connection.needs_step1() && !self.peers_to_resync.contains(&peer) {
            self.send_step1(peer);
        }
    }

    /// Skips an edit with missing dependencies and requests everything that the room lacks. A document never contains a gap.
    fn handle_missing(&mut self, peer: u64) {
        let limit = self.shared.limits.missing_per_minute;
        let Some(connection) = self.peers.get_mut(&peer) else { return };
        connection.mark_missing();
        if connection.record_missing(Instant::now(), limit) {
            self.close(peer, CloseReason::RESYNC);
        } else if self.remote.is_linked() {
            self.peers_to_resync.push(peer);
        } else {
            self.send_step1(peer);
        }
    }
}
