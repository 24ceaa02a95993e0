//! The registry of open documents. Each has one room, which is found, started and retired under a single lock.

use std::collections::HashMap;
use std::fmt;
use std::sync::atomic::{AtomicI64, AtomicU64, AtomicUsize};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use bus::NatsLink;
use model::ids::{AccountId, ProposalId};
use model::role::Permission;
use platform::clock::Clock;
use sqlx::PgPool;
use tokio::sync::{Semaphore, mpsc, oneshot, watch};
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use super::committer::CommitRequest;
use super::event::{DocumentAccess, Reply, RoomEvent};
use super::limits::Limits;
use super::metrics::Metrics;
use super::token_bucket::TokenBucket;
use super::{RoomError, Rooms, room};

/// The registry's handle to an open room.
#[derive(Clone, Debug)]
pub struct RoomHandle {
    pub events: mpsc::Sender<RoomEvent>,
    /// The room's latest seq, for comparison with the log.
    pub seq: Arc<AtomicI64>,
}

/// The state shared by all rooms.
pub struct SharedState {
    pub db: PgPool,
    pub clock: Clock,
    pub limits: Limits,
    /// The connection to other processes.
    pub link: Option<NatsLink>,
    pub bus: bus::Bus,
    pub metrics: Arc<Metrics>,
    /// Never locked across an await. A handle is inserted before its document is loaded, so nothing is loaded twice.
    pub rooms: Mutex<HashMap<ProposalId, RoomHandle>>,
    /// The number of open sockets per account. Locked only to count.
    pub sockets: Mutex<HashMap<(AccountId, SocketKind), u32>>,
    /// What each account's large deletions may still add to the history. Locked only to count.
    pub deletion_allowances: Mutex<HashMap<AccountId, TokenBucket>>,
    /// The byte budget for large incoming messages.
    pub incoming: Arc<Semaphore>,
    /// Limits concurrent document loads, so that commits and requests still get a connection when all clients return after a restart.
    pub load_permits: Semaphore,
    /// Requests to the committer. Unbounded, but each room has at most one outstanding.
    pub commit_requests: mpsc::UnboundedSender<CommitRequest>,
    /// Whether the process broadcasts edits that are not on disk yet.
    pub degraded: watch::Receiver<bool>,
    /// Bytes of uncommitted edits in all rooms.
    pub uncommitted: AtomicUsize,
    pub next_peer: AtomicU64,
    /// Limits concurrent checkpoint and snapshot writes, so that rooms do not all copy their texts at the same time.
    pub save_permits: Arc<Semaphore>,
    /// Stops all rooms.
    pub stop: CancellationToken,
    /// Tasks that shutdown waits for.
    pub tracker: TaskTracker,
    /// Stops the committer once no room is left.
    pub stop_committer: CancellationToken,
}

impl Rooms {
    /// Counts a socket against the account's limit until the guard is dropped. Returns `None` if the limit is reached.
    pub(super) fn reserve_socket(&self, account: AccountId, kind: SocketKind) -> Option<SocketSlot> {
        let mut sockets = lock(&self.0.sockets);
        let count = sockets.entry((account, kind)).or_default();
        (*count < self.0.limits.sockets_per_account).then(|| {
            *count += 1;
            SocketSlot { rooms: self.clone(), account, kind }
        })
    }

    /// Sends a request to a document's room, opening it if needed, and waits for the response.
    pub(super) async fn request<T>(&self, document: ProposalId, make_event: impl FnOnce(Reply<T>) -> RoomEvent) -> Result<T, RoomError> {
        let (reply, response) = oneshot::channel();
        self.send(document, make_event(reply)).await.ok_or(RoomError::Unavailable)?;
        response.await.unwrap_or(Err(RoomError::Unavailable))
    }

    /// Sends an event to a document's room if it is open, and waits until it is handled.
    pub(super) async fn notify_if_open(&self, document: ProposalId, make_event: impl FnOnce(oneshot::Sender<()>) -> RoomEvent) {
        let room = lock(&self.0.rooms).get(&document).cloned();
        let (reply, response) = oneshot::channel();
        if let Some(room) = room
            && room.events.send(make_event(reply)).await.is_ok()
        {
            // An error means that the room has ended. The next room reads the database when it opens.
            let _ = response.await;
        }
    }

    /// Sends an event to a document's room, reopening it if it ends concurrently. Returns `None` if the process is shutting down.
    pub(super) async fn send(&self, document: ProposalId, mut event: RoomEvent) -> Option<mpsc::Sender<RoomEvent>> {
        while !self.0.stop.is_cancelled() {
            let room = self.get_or_start(document);
            match room.send(event).await {
                Ok(()) => return Some(room),
                Err(mpsc::error::SendError(back)) => event = back,
            }
        }
        None
    }

    /// Returns the channel to a document's room, starting the room if needed.
    fn get_or_start(&self, document: ProposalId) -> mpsc::Sender<RoomEvent> {
        let mut rooms = lock(&self.0.rooms);
        if let Some(room) = rooms.get(&document).filter(|room| !room.events.is_closed()) {
            return room.events.clone();
        }
        let (room, events) = mpsc::channel(self.0.limits.room_events);
        let seq = Arc::<AtomicI64>::default();
        rooms.insert(document, RoomHandle { events: room.clone(), seq: seq.clone() });
        self.0.tracker.spawn(room::run(self.0.clone(), document, events, seq));
        room
    }
}

impl SharedState {
    /// Removes a failed room. Its channel is still open, so the registered handle cannot belong to a successor.
    pub fn unregister(&self, document: ProposalId, events: &mut mpsc::Receiver<RoomEvent>) {
        let mut rooms = lock(&self.rooms);
        rooms.remove(&document);
        events.close();
    }

    /// Like [`Self::unregister`], unless an event has arrived. The check is made under the lock that every sender takes.
    pub fn unregister_if_idle(&self, document: ProposalId, events: &mut mpsc::Receiver<RoomEvent>) -> bool {
        let mut rooms = lock(&self.rooms);
        let unused = events.is_empty();
        if unused {
            rooms.remove(&document);
            events.close();
        }
        unused
    }

    /// Loads an account's access to these documents.
    pub async fn load_access(&self, account: AccountId, documents: &[ProposalId]) -> HashMap<ProposalId, DocumentAccess> {
        let ids: Vec<_> = documents.iter().map(|document| document.0).collect();
        let roles = db::log::list_roles(&self.db, account, &ids).await;
        let fallback = if roles.is_ok() { DocumentAccess::None } else { DocumentAccess::Unknown };
        let mut access: HashMap<_, _> = documents.iter().map(|document| (*document, fallback)).collect();
        for (document, role) in roles.unwrap_or_default() {
            access.insert(document, if role.may(Permission::Write) { DocumentAccess::Write } else { DocumentAccess::Read });
        }
        access
    }
}

/// Each kind has its own count, so that pages that are only read never keep anyone from writing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum SocketKind {
    Text,
    Presence,
}

/// A guard that counts one socket against its account's limit.
pub struct SocketSlot {
    rooms: Rooms,
    account: AccountId,
    kind: SocketKind,
}

impl fmt::Debug for SocketSlot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("SocketSlot").field(&self.account).finish()
    }
}

impl Drop for SocketSlot {
    fn drop(&mut self) {
        let mut sockets = lock(&self.rooms.0.sockets);
        if let Some(count) = sockets.get_mut(&(self.account, self.kind)) {
            *count -= 1;
            if *count == 0 {
                sockets.remove(&(self.account, self.kind));
            }
        }
    }
}

/// Locks a map and ignores poisoning, because nothing under these locks can fail half-way.
pub fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
