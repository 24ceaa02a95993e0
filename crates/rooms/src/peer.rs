//! One connection to a room: the socket's handle and the room's state for it.

use std::collections::VecDeque;
use std::fmt;
use std::sync::Arc;

use bytes::Bytes;
use model::ids::{AccountId, TokenId};
use model::token::Scope;
use tokio::sync::mpsc;
use tokio::time::{Duration, Instant};

use super::event::{JoinRequest, RoomEvent};
use super::registry::SocketSlot;

/// A row that carries a token costs a transaction, so most keystrokes of a program must go without.
const TOKEN_NAMING_PAUSE: Duration = Duration::from_mins(1);

/// Why a connection ends, as a websocket close code and reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CloseReason {
    pub code: u16,
    /// Only for people reading logs.
    pub reason: &'static str,
}

/// The close codes of `/sync`. Clients act on the code alone. Stock providers stop reconnecting on 4400 to 4499, so permanent errors use
/// that range and temporary errors start at 4500.
impl CloseReason {
    /// The server is stopping. Reconnect with jitter.
    pub const RESTART: Self = Self { code: 1012, reason: "restart" };
    /// The bytes are not a valid message or text update.
    pub const MALFORMED: Self = Self { code: 1007, reason: "malformed" };
    /// An internal server error.
    pub const INTERNAL_ERROR: Self = Self { code: 1011, reason: "fault" };
    /// The session or token has ended.
    pub const SIGNED_OUT: Self = Self { code: 4401, reason: "signed out" };
    /// The account may no longer read the document.
    pub const FORBIDDEN: Self = Self { code: 4403, reason: "may not read" };
    /// The document does not exist, or the account may not see it.
    pub const NOT_FOUND: Self = Self { code: 4404, reason: "no such document" };
    /// The peer is too slow, or its edits cannot be applied. Reconnect and resync.
    pub const RESYNC: Self = Self { code: 4509, reason: "resync" };
    /// The document would be too large. Do not reconnect.
    pub const TOO_LARGE: Self = Self { code: 4413, reason: "too large" };
    /// The server is overloaded or the database is unavailable. Reconnect later.
    pub const TRY_LATER: Self = Self { code: 4529, reason: "later" };
}

/// A peer's identity as other peers see it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PeerIdentity {
    pub account: AccountId,
    pub name: String,
    /// As `#rrggbb`. An account has the same colour in every document.
    pub colour: &'static str,
}

/// Caret colours that are legible on light and dark backgrounds.
const COLOURS: [&str; 12] =
    ["#c2410c", "#b45309", "#4d7c0f", "#15803d", "#0f766e", "#0e7490", "#0369a1", "#1d4ed8", "#6d28d9", "#a21caf", "#be185d", "#b91c1c"];

impl PeerIdentity {
    pub fn new(account: AccountId, name: &str) -> Self {
        let sum: usize = account.0.as_bytes().iter().map(|byte| usize::from(*byte)).sum();
        Self { account, name: name.to_owned(), colour: COLOURS[sum % COLOURS.len()] }
    }
}

/// The channel from a room to a client. Its methods must never block the room.
pub trait PeerSink: fmt::Debug + Send + Sync {
    /// Sends a message. Returns false if the client is too far behind. A closing connection may discard the message.
    fn send(&self, message: Bytes) -> bool;

    /// Closes the connection after all queued messages. Only the first reason is used.
    fn close(&self, close: CloseReason);

    /// Makes the socket recheck its session or token, because the account's access has changed.
    fn recheck_credentials(&self);
}

/// A room's ownership of a sink. Dropping it closes the connection.
#[derive(Debug)]
pub(super) struct SinkGuard(pub Arc<dyn PeerSink>);

impl Drop for SinkGuard {
    fn drop(&mut self) {
        self.0.close(CloseReason::RESYNC);
    }
}

/// A connection's handle for sending to its room. Dropping it leaves the room.
#[derive(Debug)]
pub struct Peer {
    pub(super) id: u64,
    pub(super) room: mpsc::Sender<RoomEvent>,
    pub(super) _slot: SocketSlot,
}

impl Peer {
    /// Sends a frame to the room, waiting while its queue is full. Returns false if the room has ended.
    pub async fn send(&self, frame: Bytes) -> bool {
        self.room.send(RoomEvent::Frame(self.id, frame)).await.is_ok()
    }
}

impl Drop for Peer {
    fn drop(&mut self) {
        if let Err(mpsc::error::TrySendError::Full(leave)) = self.room.try_send(RoomEvent::Leave(self.id)) {
            let room = self.room.clone();
            tokio::spawn(async move { room.send(leave).await });
        }
    }
}

/// Which of a connection's edits the document is missing.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Gap {
    None,
    /// Some had missing dependencies.
    MissingDependencies,
    /// Some valid edits were skipped, so later edits may have missing dependencies through no fault of the peer.
    Skipped,
}

/// A room's state for one connection.
pub struct PeerState {
    pub identity: PeerIdentity,
    token: Option<TokenId>,
    /// When a row last carried the token.
    token_named_at: Option<Instant>,
    /// A token with scope `read` never writes, whatever its account's role.
    scope: Scope,
    /// Whether the account may write in this team.
    pub may_write: bool,
    /// Whether the client understands messages 100 to 102.
    pub acks: bool,
    /// Whether the client has asked for reports of moved text.
    pub wants_moves: bool,
    /// The sync step 2 that brought its last edits. The room has forgotten text that was both written and moved in there.
    pub offline_edits: Option<Bytes>,
    /// Update frames received, numbered from 1.
    frames: u64,
    /// The number of sync step 1 messages sent.
    step1_sent: u64,
    /// The number of responses to them, which arrive in order.
    step2_received: u64,
    /// While there is a gap, nothing is applied or acknowledged. The response to the last step 1 resends all edits and closes it.
    gap: Gap,
    /// When frames with missing dependencies arrived.
    missing: VecDeque<Instant>,
    /// The first sync step 2 that a hold has refused.
    pub held_step2: Option<Bytes>,
    sink: SinkGuard,
}

impl PeerState {
    pub(super) fn new(join: JoinRequest) -> Self {
        let JoinRequest { identity, token, scope, may_write, acks, sink, .. } = join;
        let missing = VecDeque::new();
        Self {
            identity,
            token,
            token_named_at: None,
            scope,
            may_write,
            acks,
            wants_moves: false,
            offline_edits: None,
            frames: 0,
            step1_sent: 0,
            step2_received: 0,
            gap: Gap::None,
            missing,
            held_step2: None,
            sink,
        }
    }

    /// Returns the connection's token if its next row must carry that: with a new Yjs client, and otherwise now and then.
    pub fn token_to_name(&mut self, has_claims: bool) -> Option<TokenId> {
        let is_due = has_claims || self.token_named_at.is_none_or(|at| at.elapsed() >= TOKEN_NAMING_PAUSE);
        let token = self.token.filter(|_| is_due)?;
        self.token_named_at = Some(Instant::now());
        Some(token)
    }

    /// Returns whether the peer may write while the document is open.
    pub fn can_write(&self) -> bool {
        self.may_write && self.scope == Scope::Write
    }

    /// Sends a message. Returns false if the peer is too slow.
    pub fn send(&self, message: Bytes) -> bool {
        self.sink.0.send(message)
    }

    pub fn close(self, close: CloseReason) {
        self.sink.0.close(close);
    }

    /// Makes the socket recheck its session or token.
    pub fn recheck_credentials(&self) {
        self.sink.0.recheck_credentials();
    }

    /// Counts a sent sync step 1.
    pub fn record_step1(&mut self) {
        self.step1_sent += 1;
    }

    /// Counts an update frame and returns its number.
    pub fn record_frame(&mut self, is_step2: bool) -> u64 {
        self.frames += 1;
        self.step2_received += u64::from(is_step2);
        self.frames
    }

    /// Records that one of the peer's edits was skipped, whether or not it was valid.
    pub fn mark_skipped(&mut self) {
        self.gap = Gap::Skipped;
    }

    /// Records that one of the peer's edits had missing dependencies.
    pub fn mark_missing(&mut self) {
        self.gap = self.gap.max(Gap::MissingDependencies);
    }

    /// Returns whether an edit was skipped and has not been resent yet.
    pub fn has_skipped(&self) -> bool {
        self.gap == Gap::Skipped
    }

    /// Returns whether any edit was not applied and has not been resent yet.
    pub fn has_gap(&self) -> bool {
        self.gap > Gap::None
    }

    /// Returns whether there is a gap and no outstanding sync step 1 that could close it.
    pub fn needs_step1(&self) -> bool {
        self.has_gap() && self.step2_received >= self.step1_sent
    }

    /// Records a fully applied frame. Returns whether it, and so all earlier frames, may be acknowledged.
    pub fn record_applied(&mut self, is_step2: bool) -> bool {
        if is_step2 && self.step2_received >= self.step1_sent {
            self.gap = Gap::None;
        }
        !self.has_gap()
    }

    /// Records a frame with missing dependencies. Returns true if `limit` was reached within a minute.
    pub fn record_missing(&mut self, now: Instant, limit: usize) -> bool {
        self.missing.retain(|at| now.duration_since(*at) < Duration::from_mins(1));
        self.missing.push_back(now);
        self.missing.len() >= limit
    }
}
