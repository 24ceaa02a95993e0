//! A room's connections: joining, receiving, sending and leaving.

use bytes::Bytes;
use db::log::DocumentState;
use model::ids::AccountId;
use tokio::time::Instant;

use super::Room;
use crate::document::Damaged;
use crate::event::{DocumentAccess, JoinRequest};
use crate::peer::{CloseReason, PeerState};
use crate::wire;
use crate::wire::Message;

impl Room {
    /// Adds a peer, requests its missing edits (or offline edits would never arrive) and sends it everyone's presence.
    pub(super) fn join(&mut self, join: JoinRequest) {
        let peer = join.peer;
        let connection = PeerState::new(join);
        if connection.acks && self.announced_degraded {
            connection.send(wire::mode(true));
        }
        self.peers.insert(peer, connection);
        self.shared.metrics.peers.inc();
        self.send_step1(peer);
        if let Some(all_states) = self.presence.encode_all() {
            self.send(peer, wire::awareness(&all_states));
        }
    }

    /// Removes a peer that has disconnected.
    pub(super) fn leave(&mut self, peer: u64) {
        self.audience.close(peer, CloseReason::RESYNC);
        if self.peers.remove(&peer).is_some() {
            self.shared.metrics.peers.dec();
            self.presence.leave(peer);
        }
    }

    /// Closes a peer's connection.
    pub(super) fn close(&mut self, peer: u64, close: CloseReason) {
        if let Some(connection) = self.peers.remove(&peer) {
            tracing::debug!(document = %self.id, account = %connection.identity.account, code = close.code, "closed a connection");
            connection.close(close);
            self.shared.metrics.peers.dec();
            self.presence.leave(peer);
        }
    }

    /// Handles a frame from a peer.
    pub(super) async fn handle_frame(&mut self, peer: u64, frame: &Bytes) -> Result<(), Damaged> {
        self.shared.metrics.received.inc_by(frame.len() as u64);
        let Some(connection) = self.peers.get(&peer) else {
            self.audience.handle_frame(peer, frame, self.shared.limits.presence_bytes);
            return Ok(());
        };
        match wire::parse(frame) {
            Ok(Message::Step1(state_vector)) => self.handle_step1(peer, state_vector),
            Ok(Message::Step2(update)) => {
                let update = frame.slice_ref(update);
                self.merge_late_edits(peer, &update).await?;
                self.handle_update(peer, update, true)
            }
            Ok(Message::Update(update)) => self.handle_update(peer, frame.slice_ref(update), false),
            Ok(Message::Awareness(states)) => {
                if self.presence.apply_local(peer, &connection.identity, states, self.shared.limits.presence_bytes).is_err() {
                    self.close(peer, CloseReason::MALFORMED);
                }
                Ok(())
            }
            Ok(Message::QueryAwareness) => {
                if let Some(all_states) = self.presence.encode_all() {
                    self.send(peer, wire::awareness(&all_states));
                }
                Ok(())
            }
            Ok(Message::Move(report)) => self.handle_move(peer, report),
            Ok(Message::Unknown) => Ok(()),
            Err(_) => {
                self.close(peer, CloseReason::MALFORMED);
                Ok(())
            }
        }
    }

    /// Sends a frame to one peer.
    pub(super) fn send(&mut self, peer: u64, frame: Bytes) {
        self.shared.metrics.sent.inc_by(frame.len() as u64);
        if self.peers.get(&peer).is_some_and(|connection| !connection.send(frame)) {
            self.close_slow_peer(peer);
        }
    }

    /// Sends a frame to all peers but `except`. Slow peers are closed rather than waited for.
    pub(super) fn broadcast(&mut self, frame: &Bytes, except: &[u64]) {
        let started = Instant::now();
        let slow: Vec<u64> = self
            .peers
            .iter()
            .filter(|(peer, connection)| !except.contains(peer) && !connection.send(frame.clone()))
            .map(|(peer, _)| *peer)
            .collect();
        self.shared.metrics.sent.inc_by((frame.len() * self.peers.len()) as u64);
        for peer in slow {
            self.close_slow_peer(peer);
        }
        self.cooldown_until = self.shared.limits.cooldown(started.elapsed()).map(|cooldown| started + cooldown).or(self.cooldown_until);
    }

    /// Closes a peer that reads more slowly than others write. It reconnects and resyncs.
    fn close_slow_peer(&mut self, peer: u64) {
        self.shared.metrics.slow_peers.inc();
        self.close(peer, CloseReason::RESYNC);
    }

    /// Sends sync step 1 to request the edits that the room lacks.
    pub(super) fn send_step1(&mut self, peer: u64) {
        let step1 = wire::step1(&wire::state_vector(self.document.clocks()));
        if let Some(connection) = self.peers.get_mut(&peer) {
            connection.record_step1();
        }
        self.send(peer, step1);
    }

    /// Applies the document's state from the database. `None` means that it was deleted.
    pub(super) fn set_state(&mut self, state: Option<DocumentState>) {
        let Some(state) = state else {
            self.audience.close_all(CloseReason::NOT_FOUND);
            let all: Vec<u64> = self.peers.keys().copied().collect();
            for peer in all {
                self.close(peer, CloseReason::NOT_FOUND);
            }
            return;
        };
        self.state = state;
        self.final_text = None;
        self.request_rejected_edits();
    }

    /// Applies an account's current access to its peers.
    pub(super) fn set_access(&mut self, account: AccountId, access: DocumentAccess) {
        self.audience.set_access(account, access);
        let theirs: Vec<u64> =
            self.peers.iter().filter(|(_, connection)| connection.identity.account == account).map(|(peer, _)| *peer).collect();
        for peer in theirs {
            match (access, self.peers.get_mut(&peer)) {
                (DocumentAccess::None, _) => self.close(peer, CloseReason::FORBIDDEN),
                // A peer whose access cannot be checked reconnects and is checked then.
                (DocumentAccess::Unknown, _) => self.close(peer, CloseReason::RESYNC),
                (DocumentAccess::Write | DocumentAccess::Read, Some(connection)) => {
                    connection.may_write = access == DocumentAccess::Write;
                    connection.recheck_credentials();
                }
                (DocumentAccess::Write | DocumentAccess::Read, None) => {}
            }
        }
        self.request_rejected_edits();
    }

    /// Requests the rejected edits of peers that may write again.
    fn request_rejected_edits(&mut self) {
        if self.state == DocumentState::Open {
            let with_gaps: Vec<u64> = self
                .peers
                .iter()
                .filter(|(_, connection)| connection.can_write() && connection.needs_step1())
                .map(|(peer, _)| *peer)
                .collect();
            for peer in with_gaps {
                self.send_step1(peer);
            }
        }
    }
}
