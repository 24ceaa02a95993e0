//! Live documents. Each is owned by a task called a room, which writes an edit to the log before acknowledging or broadcasting it.
//!
//! The path of a keystroke:
//!
//! 1. The editor draws the character, writes its Yjs update to IndexedDB, and sends the update to `/sync/{proposal}` as a numbered frame.
//! 2. The socket checks size and rate. The room checks the sender's permission, and that the update is plain text and lacks no earlier
//!    update. It then applies the update (`room/writing.rs`), unless it is forged (`document/order.rs`).
//! 3. One committer appends the updates of all rooms to the log in one statement (`committer.rs`). A single keystroke is committed at once.
//!    Under load, updates are batched.
//! 4. The room sends the edit to the other peers, and tells the sender that it is saved (`room/committing.rs`). A peer that falls too far
//!    behind is disconnected.
//! 5. Later, compaction replaces rows of the log with a snapshot (`compact.rs`).
//!
//! An edit that a use case asks for takes the same path, but commits in one transaction with the use case's rows (`transaction.rs`).
//!
//! A page also reports which text it has moved, so that colleagues' edits and comments can follow (`room/moving.rs`).
//!
//! The end of a writing session, a restore and a large deletion each save a checkpoint for the history.
//!
//! With several processes, each can have a room for the same document, and the log in PostgreSQL is the source of truth. The bus may lose,
//! repeat or reorder messages, so a room also compares itself with the log once a second (`remote_changes.rs`).

use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};

use bus::Bus;
use committer::Committer;
use event::{JoinRequest, RoomEvent};
use metrics::Metrics;
use model::account::Caller;
use model::error::AppError;
use model::ids::{AccountId, ProposalId};
use model::role::Permission;
use model::token::Scope;
use peer::SinkGuard;
use platform::clock::Clock;
use registry::{SharedState, SocketKind, lock};
use sqlx::PgPool;
use tokio::sync::{Semaphore, mpsc, watch};
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

mod committer;
mod compact;
pub mod document;
mod event;
mod health;
pub mod limits;
pub mod lineage;
pub mod log;
pub mod merge;
mod metrics;
mod moves;
mod peer;
pub mod presence;
mod queue;
pub mod reconcile;
mod registry;
mod remote_changes;
mod remote_message;
mod room;
mod roster;
pub mod scan;
mod server_edit;
mod session;
pub mod token_bucket;
mod trail;
mod transaction;
pub mod unsent;
pub mod varint;
pub mod websocket;
pub mod wire;

pub use event::{AnchorRanges, ResolvedRanges};
pub use limits::Limits;
pub use model::anchor::AnchorRange;
pub use peer::{CloseReason, Peer, PeerIdentity, PeerSink};
pub use reconcile::IncomingVersion;
pub use server_edit::{RangeReplacement, ServerEdit, TextChange};
pub use transaction::{EditTransaction, PendingEdit};

/// The limit on concurrent checkpoint and snapshot writes, because each holds a copy of its document.
const MAX_CONCURRENT_SAVES: usize = 2;

/// All rooms of this process. Cheap to clone.
#[derive(Clone)]
pub struct Rooms(Arc<SharedState>);

/// A live text as committed to the log.
#[derive(Clone, Debug)]
pub struct CommittedText {
    pub text: String,
    /// The log's seq for this text.
    pub seq: i64,
    /// The Yjs state as a single v1 update.
    pub state: Vec<u8>,
}

/// Why a request to a room failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RoomError {
    /// The document does not exist, or the caller may not see it.
    #[error("the document does not exist")]
    NotFound,
    /// The caller may not write, or the document is held or closed.
    #[error("the document is read-only")]
    ReadOnly,
    /// The text to replace has changed, or the edit's cause was handled in another way.
    #[error("the text has changed since the edit was made")]
    Outdated,
    #[error("the document exceeds the size limit")]
    TooLarge,
    /// The log cannot be read or written right now. Nothing was changed.
    #[error("the database is unavailable")]
    Unavailable,
    /// The edit is on its way to the log, which has not confirmed the edit in time.
    #[error("the edit may or may not be saved")]
    Unconfirmed,
    /// The room dropped the edit together with an earlier edit that was refused. Nothing was changed.
    #[error("the edit was dropped")]
    Dropped,
    /// The edit's transaction refused the edit.
    #[error(transparent)]
    Refused(AppError),
    /// The stored bytes cannot be decoded. Nothing was overwritten.
    #[error("the stored document is damaged")]
    Damaged,
}

impl Rooms {
    /// Creates the rooms with the default limits. It spawns tasks, so it needs a runtime.
    pub fn new(db: PgPool, clock: Clock, bus: Bus) -> Self {
        Self::with_limits(db, clock, &bus, Limits::default())
    }

    /// Like [`Self::new`], with custom limits.
    pub fn with_limits(db: PgPool, clock: Clock, bus: &Bus, limits: Limits) -> Self {
        // Unbounded, but each room has at most one request outstanding.
        let (commit_requests, receiver) = mpsc::unbounded_channel();
        let (mode, degraded) = watch::channel(false);
        let stop_committer = CancellationToken::new();
        let metrics = Arc::new(Metrics::default());
        let committer = Committer {
            db: db.clone(),
            clock: clock.clone(),
            limits: limits.clone(),
            requests: receiver,
            degraded: mode,
            metrics: metrics.clone(),
            stop: stop_committer.clone(),
        };
        tokio::spawn(committer.run());
        // A quarter of the pool: documents load in milliseconds, and more concurrency would not load them sooner.
        let load_permits = Semaphore::new((db.options().get_max_connections() / 4).max(1) as usize);
        let rooms = Self(Arc::new(SharedState {
            db,
            clock,
            incoming: Arc::new(Semaphore::new(limits.incoming_bytes)),
            limits,
            metrics,
            link: bus.link().cloned(),
            bus: bus.clone(),
            rooms: Mutex::default(),
            sockets: Mutex::default(),
            deletion_allowances: Mutex::default(),
            load_permits,
            commit_requests,
            degraded,
            uncommitted: AtomicUsize::new(0),
            next_peer: AtomicU64::new(1),
            save_permits: Arc::new(Semaphore::new(MAX_CONCURRENT_SAVES)),
            stop: CancellationToken::new(),
            tracker: TaskTracker::new(),
            stop_committer,
        }));
        rooms.watch_remote_changes(bus);
        rooms
    }

    /// Returns the text once everything received so far is committed. A merged proposal's text is the revision that was merged.
    pub async fn read(&self, document: ProposalId) -> Result<CommittedText, RoomError> {
        self.request(document, RoomEvent::Read).await
    }

    /// Resolves ranges to UTF-16 offsets and returns them with the text they refer to. A range is `None` if either end does not resolve.
    pub async fn resolve(&self, document: ProposalId, ranges: Vec<AnchorRange>) -> Result<(CommittedText, ResolvedRanges), RoomError> {
        self.request(document, |reply| RoomEvent::Resolve(ranges, reply)).await
    }

    /// Converts UTF-16 offsets in the text at `seq` to relative positions.
    /// A range is `None` if it is past the end, or if the log no longer reaches back to `seq`.
    pub async fn anchor(&self, document: ProposalId, seq: i64, offsets: Vec<(u32, u32)>) -> Result<AnchorRanges, RoomError> {
        let wanted = offsets.clone();
        if let Some(ranges) = self.request(document, |reply| RoomEvent::Anchor(seq, wanted, reply)).await? {
            return Ok(ranges);
        }
        // The text has changed since `seq`. Relative positions identify characters, so those made in the old text are still valid.
        let mut connection = self.0.db.acquire().await.map_err(|_| RoomError::Unavailable)?;
        match log::document_at(&mut connection, document, seq).await {
            Ok(Some(mut past)) => past.anchor(&offsets).map_err(|_| RoomError::Damaged),
            Ok(None) => Ok(vec![None; offsets.len()]),
            Err(log::LogError::Missing) => Err(RoomError::NotFound),
            Err(log::LogError::Sql(_)) => Err(RoomError::Unavailable),
            Err(log::LogError::Damaged | log::LogError::Refused) => Err(RoomError::Damaged),
        }
    }

    /// Makes a room reload its document's state after a hold, release, merge, close or reopen, and waits until it has.
    pub async fn refresh(&self, document: ProposalId) {
        let asked_at = Instant::now();
        // If the database is unavailable the room keeps its state. That is safe because each append checks the state itself.
        let Ok(head) = db::log::find_head(&self.0.db, document).await else { return };
        self.notify_if_open(document, |reply| RoomEvent::State(head.map(|head| head.state), asked_at, reply)).await;
    }

    /// Makes a room apply what other rooms have appended to its log, before it answers the next request.
    pub async fn catch_up(&self, document: ProposalId) {
        if let Ok(Some(head)) = db::log::find_head(&self.0.db, document).await {
            self.notify_if_open(document, |_| RoomEvent::HeadAdvanced(head.seq)).await;
        }
        // A room reads the log after a batch of events, so the next request must not be in this batch.
        self.refresh(document).await;
    }

    /// Rechecks an account's permissions and waits until its peers are closed or downgraded as needed.
    pub async fn access_changed(&self, account: AccountId) {
        let live: Vec<ProposalId> = lock(&self.0.rooms).keys().copied().collect();
        let access = self.0.load_access(account, &live).await;
        for (document, access) in access {
            self.notify_if_open(document, |reply| RoomEvent::Access(account, access, reply)).await;
        }
    }

    /// Connects a caller to a document, sending to `sink` until the returned peer is dropped. On error the caller must send the close code.
    pub async fn connect(
        &self,
        document: ProposalId,
        caller: &Caller,
        wants_acks: bool,
        sink: Arc<dyn PeerSink>,
    ) -> Result<Peer, CloseReason> {
        self.admit(document, caller, wants_acks, sink, SocketKind::Text).await
    }

    /// Like [`Self::connect`] and under the same rules, for a reader that exchanges only presence with other readers.
    pub async fn attend(&self, document: ProposalId, caller: &Caller, sink: Arc<dyn PeerSink>) -> Result<Peer, CloseReason> {
        self.admit(document, caller, false, sink, SocketKind::Presence).await
    }

    async fn admit(
        &self,
        document: ProposalId,
        caller: &Caller,
        wants_acks: bool,
        sink: Arc<dyn PeerSink>,
        kind: SocketKind,
    ) -> Result<Peer, CloseReason> {
        let slot = self.reserve_socket(caller.account, kind).ok_or(CloseReason::TRY_LATER)?;
        let found = db::access::find_team_by_proposal(&self.0.db, document, caller.account).await.map_err(|_| CloseReason::TRY_LATER)?;
        let db::access::TeamAccess { team, role, .. } = found.ok_or(CloseReason::NOT_FOUND)?;
        if caller.token.is_some_and(|token| token.team != team) {
            return Err(CloseReason::NOT_FOUND);
        }
        if self.0.stop.is_cancelled() {
            return Err(CloseReason::RESTART);
        }
        let mut scope = caller.token.map_or(Scope::Write, |token| token.scope.min(Scope::Write));
        if matches!(scope, Scope::Draft | Scope::Agent) {
            let proposal = db::context::find(&self.0.db, document).await.map_err(|_| CloseReason::TRY_LATER)?;
            scope = if proposal.is_some_and(|proposal| proposal.by.id == Some(caller.account)) { Scope::Write } else { Scope::Read };
        }
        let peer = self.0.next_peer.fetch_add(1, Ordering::Relaxed);
        let join = JoinRequest {
            peer,
            identity: PeerIdentity::new(caller.account, &caller.name),
            token: caller.token.map(|token| token.id),
            scope,
            may_write: role.may(Permission::Write),
            acks: wants_acks,
            sink: SinkGuard(sink),
        };
        let event = match kind {
            SocketKind::Text => RoomEvent::Join(join),
            SocketKind::Presence => RoomEvent::Attend(join),
        };
        let room = self.send(document, event).await.ok_or(CloseReason::RESTART)?;
        Ok(Peer { id: peer, room, _slot: slot })
    }

    /// Counts a connection that stopped reading for too long.
    pub fn record_stall(&self) {
        self.0.metrics.slow_peers.inc();
    }

    /// Stops all rooms and rejects new connections. Waits until received edits are committed and peers are closed.
    pub async fn shutdown(&self) {
        self.0.stop.cancel();
        self.0.tracker.close();
        self.0.tracker.wait().await;
        self.0.stop_committer.cancel();
    }

    /// Returns the process-wide byte budget for large incoming messages.
    pub fn incoming_budget(&self) -> Arc<Semaphore> {
        self.0.incoming.clone()
    }

    pub fn limits(&self) -> &Limits {
        &self.0.limits
    }

    /// Returns whether the process is degraded, meaning that peers see edits that are not on disk yet.
    pub fn is_degraded(&self) -> bool {
        *self.0.degraded.borrow()
    }

    /// Returns the number of open documents.
    pub fn open_count(&self) -> usize {
        lock(&self.0.rooms).len()
    }

    /// Returns the metrics in Prometheus' text format.
    pub fn metrics(&self) -> String {
        let metrics = &self.0.metrics;
        let count = |count: usize| i64::try_from(count).unwrap_or(i64::MAX);
        metrics.rooms.set(count(self.open_count()));
        metrics.uncommitted.set(count(self.0.uncommitted.load(Ordering::Relaxed)));
        metrics.degraded.set(self.is_degraded().into());
        metrics.to_text()
    }

    /// Wraps a task so that shutdown waits for it.
    pub fn track<F: Future>(&self, task: F) -> impl Future<Output = F::Output> + use<F> {
        self.0.tracker.track_future(task)
    }
}
