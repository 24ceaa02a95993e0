//! The people who have a proposal's page open. Their connections carry presence only and are kept apart from the peers, so that no text
//! reaches them and their number costs a writer nothing.
//!
//! The more readers there are, the less often they are updated: see `min_audience_gap` and `gap_per_reader` in `limits.rs`.

use std::collections::HashMap;

use bytes::Bytes;
use model::ids::AccountId;
use tokio::time::Instant;

use super::Room;
use crate::event::{DocumentAccess, JoinRequest};
use crate::peer::{CloseReason, PeerIdentity, SinkGuard};
use crate::presence::Presence;
use crate::remote_message::RemoteMessage;
use crate::roster::Roster;
use crate::wire::{self, Message};

#[derive(Default)]
pub(super) struct Audience {
    readers: HashMap<u64, (PeerIdentity, SinkGuard)>,
    pub presence: Presence,
    roster: Roster,
    /// The earliest time at which changes are sent again.
    quiet_until: Option<Instant>,
}

impl Audience {
    pub fn is_empty(&self) -> bool {
        self.readers.is_empty()
    }

    /// Returns when the waiting changes are due, if there are any.
    pub fn due(&self) -> Option<Instant> {
        self.quiet_until.filter(|_| self.presence.has_changes())
    }

    /// Closes a reader's connection, which may have ended already.
    pub fn close(&mut self, peer: u64, close: CloseReason) {
        if let Some((_, sink)) = self.readers.remove(&peer) {
            sink.0.close(close);
            self.presence.leave(peer);
        }
    }

    pub fn close_all(&mut self, close: CloseReason) {
        for peer in self.readers.keys().copied().collect::<Vec<_>>() {
            self.close(peer, close);
        }
    }

    /// Applies an account's current access to its connections.
    pub fn set_access(&mut self, account: AccountId, access: DocumentAccess) {
        let theirs = self.readers.iter().filter(|(_, (identity, _))| identity.account == account);
        let close = match access {
            DocumentAccess::None => CloseReason::FORBIDDEN,
            DocumentAccess::Unknown => CloseReason::RESYNC,
            DocumentAccess::Write | DocumentAccess::Read => return theirs.for_each(|(_, (_, sink))| sink.0.recheck_credentials()),
        };
        for peer in theirs.map(|(peer, _)| *peer).collect::<Vec<_>>() {
            self.close(peer, close);
        }
    }

    pub fn join(&mut self, JoinRequest { peer, identity, sink, .. }: JoinRequest) {
        self.readers.insert(peer, (identity, sink));
        self.send(peer, &self.roster.frames());
    }

    /// Handles a reader's frame. Requests for the text and edits are ignored.
    pub fn handle_frame(&mut self, peer: u64, frame: &[u8], limit: usize) {
        let Some((identity, _)) = self.readers.get(&peer) else { return };
        match wire::parse(frame) {
            Ok(Message::Awareness(states)) => {
                if self.presence.apply_local(peer, identity, states, limit).is_err() {
                    self.close(peer, CloseReason::MALFORMED);
                }
            }
            Ok(Message::QueryAwareness) => self.send(peer, &self.roster.frames()),
            Ok(Message::Step1(_) | Message::Step2(_) | Message::Update(_) | Message::Move(_) | Message::Unknown) => {}
            Err(_) => self.close(peer, CloseReason::MALFORMED),
        }
    }

    /// Closes a slow reader rather than waiting for it.
    fn send(&mut self, peer: u64, frames: &[Bytes]) {
        if self.readers.get(&peer).is_some_and(|(_, sink)| !frames.iter().all(|frame| sink.0.send(frame.clone()))) {
            self.close(peer, CloseReason::RESYNC);
        }
    }
}

impl Room {
    /// Tells the other processes who is still here, because a hidden tab's timers are too slow for that, and forgets the silent ones.
    pub(super) fn renew_audience(&mut self) {
        if let Some(local) = self.audience.presence.encode_local() {
            self.remote.publish(&RemoteMessage::Audience(local.into()));
        }
        self.audience.presence.expire(Instant::now());
    }

    /// Sends the audience's changes to its readers and to the other processes, unless it has done so too recently.
    pub(super) fn flush_audience(&mut self) {
        let (audience, now) = (&mut self.audience, Instant::now());
        if !audience.presence.has_changes() || audience.quiet_until.is_some_and(|until| now < until) {
            return;
        }
        audience.quiet_until = Some(now + self.shared.limits.audience_gap(audience.readers.len()));
        if let (_, Some(local_changes)) = audience.presence.take_changes() {
            self.remote.publish(&RemoteMessage::Audience(local_changes.into()));
        }
        let frames = audience.roster.update(&audience.presence);
        self.shared.metrics.sent.inc_by((frames.iter().map(Bytes::len).sum::<usize>() * audience.readers.len()) as u64);
        for peer in audience.readers.keys().copied().collect::<Vec<_>>() {
            audience.send(peer, &frames);
        }
    }
}
