//! A room: the task that owns one document. It handles events one at a time, so its state needs no locks.

use std::collections::HashMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicI64, Ordering};

use audience::Audience;
use db::log::DocumentState;
use deletions::Deletions;
use final_text::FinalText;
use model::ids::ProposalId;
use moving::Moves;
use ownership::Ownership;
use remote::RemoteRooms;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::task::JoinHandle;
use tokio::time::{Instant, MissedTickBehavior, interval, sleep_until};
use tracing::{Instrument, debug_span};

use super::committer::CommitOutcome;
use super::compact::CompactionOutcome;
use super::document::{Damaged, Document};
use super::event::RoomEvent;
use super::log::LogError;
use super::peer::{CloseReason, PeerState};
use super::presence::Presence;
use super::queue::{EditQueue, QueueEntry};
use super::registry::SharedState;
use super::remote_message::RemoteMessage;
use super::session::WritingSession;
use super::{RoomError, Rooms, log, wire};

mod audience;
mod committing;
mod deletions;
mod final_text;
mod maintenance;
mod merging;
mod moving;
mod ownership;
mod peers;
mod remote;
mod requests;
mod writing;

/// The most events handled before their changes are sent. Several keystrokes in one wake-up become one commit and one frame.
const MAX_EVENTS_PER_WAKE: usize = 64;

/// One document and its connected peers.
pub(super) struct Room {
    id: ProposalId,
    shared: Arc<SharedState>,
    document: Document,
    /// The latest committed seq.
    seq: i64,
    /// A copy of `seq` that other tasks can read.
    shared_seq: Arc<AtomicI64>,
    state: DocumentState,
    /// When the database was asked for the latest state that was reported.
    state_asked_at: Option<Instant>,
    /// What a closed document reads as, once somebody has asked.
    final_text: Option<FinalText>,
    owners: Ownership,
    /// The seq of each cause that was applied while the room was open.
    applied_causes: HashMap<String, i64>,
    peers: HashMap<u64, PeerState>,
    presence: Presence,
    audience: Audience,
    remote: RemoteRooms,
    /// Peers whose edits depend on updates that this room lacks, possibly from another process.
    peers_to_resync: Vec<u64>,
    queue: EditQueue,
    /// The pending outcome of the rows being committed.
    pending_commit: Option<oneshot::Receiver<CommitOutcome>>,
    degraded: watch::Receiver<bool>,
    /// The degraded flag as last sent to peers. Uncommitted edits are only broadcast after peers are warned that they may be lost.
    announced_degraded: bool,
    /// Whether the document differs from the log and must be reloaded before anything else.
    needs_reload: bool,
    /// The number of rows after the latest snapshot.
    tail: u64,
    /// Whether the log has damaged rows. Compaction is then disabled, so that they remain available for repair.
    damaged: bool,
    /// The task that is writing a snapshot.
    compaction: Option<JoinHandle<CompactionOutcome>>,
    /// The writing session since the last checkpoint.
    session: WritingSession,
    deletions: Deletions,
    moves: Moves,
    last_edit: Instant,
    last_event: Instant,
    /// The end of the cooldown after a slow broadcast. Nothing is sent until then.
    cooldown_until: Option<Instant>,
}

/// Why a room ended.
enum RoomExit {
    /// It was idle and has been unregistered.
    Idle,
    /// It cannot continue.
    Failed(RoomError),
}

/// Opens a document and serves it until it is idle.
pub(super) async fn run(shared: Arc<SharedState>, id: ProposalId, mut events: mpsc::Receiver<RoomEvent>, seq: Arc<AtomicI64>) {
    let opening = Room::open(shared.clone(), id, seq).instrument(debug_span!("open", document = %id));
    let end = match opening.await {
        Ok(mut room) => room.serve(&mut events).await,
        Err(error) => RoomExit::Failed(error),
    };
    match end {
        // Forward events that raced with the shutdown to a new room.
        RoomExit::Idle => {
            while let Some(event) = events.recv().await {
                Rooms(shared.clone()).send(id, event).await;
            }
        }
        // Fail the pending requests with the reason. The next request opens a new room.
        RoomExit::Failed(error) => {
            shared.unregister(id, &mut events);
            while let Some(event) = events.recv().await {
                event.fail(&error);
            }
        }
    }
}

impl Room {
    /// Loads a document from its log.
    async fn open(shared: Arc<SharedState>, id: ProposalId, shared_seq: Arc<AtomicI64>) -> Result<Self, RoomError> {
        let remote = RemoteRooms::subscribe(shared.link.as_ref(), id).await;
        let (mut loaded, owners) = load(&shared, id).await?;
        let deletions = Deletions::new(loaded.document.encoded().map_err(|_| RoomError::Damaged)?);
        let (now, announced_degraded) = (Instant::now(), *shared.degraded.borrow());
        Ok(Self {
            id,
            document: loaded.document,
            seq: loaded.head.seq,
            state: loaded.head.state,
            final_text: None,
            owners,
            applied_causes: HashMap::new(),
            peers: HashMap::new(),
            presence: Presence::default(),
            audience: Audience::default(),
            remote,
            peers_to_resync: Vec::new(),
            shared_seq,
            queue: EditQueue::default(),
            pending_commit: None,
            announced_degraded,
            degraded: shared.degraded.clone(),
            needs_reload: false,
            tail: loaded.tail,
            damaged: loaded.damaged > 0,
            compaction: None,
            session: WritingSession::default(),
            deletions,
            moves: Moves::default(),
            last_edit: now,
            last_event: now,
            state_asked_at: None,
            cooldown_until: None,
            shared,
        })
    }

    /// Handles events until the room is idle or fails.
    async fn serve(&mut self, events: &mut mpsc::Receiver<RoomEvent>) -> RoomExit {
        let stop = self.shared.stop.clone();
        let limits = &self.shared.limits;
        let mut tick = interval(limits.unload_after.min(limits.dormant_after) / 8);
        tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let mut batch = Vec::new();
        loop {
            tokio::select! {
                () = stop.cancelled() => {
                    self.finish().await;
                    return self.end(RoomError::Unavailable);
                }
                outcome = commit_outcome(&mut self.pending_commit) => self.handle_outcome(outcome).await,
                Ok(()) = self.degraded.changed() => self.handle_mode_change(),
                message = self.remote.next() => self.handle_remote_message(&message),
                count = events.recv_many(&mut batch, MAX_EVENTS_PER_WAKE) => {
                    if count == 0 {
                        self.finish().await;
                        return self.end(RoomError::Unavailable);
                    }
                    self.last_event = Instant::now();
                    for event in batch.drain(..) {
                        self.handle(event).await;
                    }
                }
                () = sleep_until_some(self.cooldown_until) => self.cooldown_until = None,
                () = sleep_until_some(self.audience.due()) => {}
                _ = tick.tick() => {
                    self.renew_audience();
                    self.presence.expire(Instant::now());
                    if self.run_maintenance() && self.shared.unregister_if_idle(self.id, events) {
                        return RoomExit::Idle;
                    }
                }
            }
            self.resync_waiting_peers().await;
            self.catch_up_if_idle().await;
            if self.needs_reload
                && let Err(error) = self.reload().await
            {
                return self.end(error);
            }
            self.flush();
            self.flush_audience();
            self.move_anchors().await;
            self.shared_seq.store(self.seq, Ordering::Relaxed);
        }
    }

    async fn handle(&mut self, event: RoomEvent) {
        let result = match event {
            RoomEvent::Read(_) | RoomEvent::Resolve(..) | RoomEvent::Anchor(..) if self.state == DocumentState::Closed => {
                Box::pin(self.answer_from_final_text(event)).await
            }
            RoomEvent::Join(join) => {
                self.join(join);
                Ok(())
            }
            RoomEvent::Attend(join) => {
                self.audience.join(join);
                Ok(())
            }
            RoomEvent::Frame(peer, frame) => self.handle_frame(peer, &frame).await,
            RoomEvent::Leave(peer) => {
                self.leave(peer);
                Ok(())
            }
            RoomEvent::Read(reply) => self.read(reply),
            RoomEvent::Edit(edit, transaction, reply) => self.edit(edit, transaction, reply).await,
            RoomEvent::Resolve(ranges, reply) => self.resolve(ranges, reply),
            RoomEvent::Anchor(seq, offsets, reply) => self.anchor(seq, &offsets, reply),
            RoomEvent::State(state, asked_at, reply) => {
                // Answers can overtake each other, and a later question sees at least what an earlier one was asked for.
                if self.state_asked_at.is_none_or(|latest| latest <= asked_at) {
                    self.state_asked_at = Some(asked_at);
                    self.set_state(state);
                }
                let _ = reply.send(());
                Ok(())
            }
            RoomEvent::HeadAdvanced(seq) => {
                self.record_remote_head(seq);
                Ok(())
            }
            RoomEvent::Access(account, access, reply) => {
                self.set_access(account, access);
                let _ = reply.send(());
                Ok(())
            }
        };
        if let Err(Damaged) = result {
            tracing::error!(document = %self.id, seq = self.seq, "a room's document is damaged; reloading it from the log");
            self.needs_reload = true;
        }
    }

    /// Sends the changes of one wake-up: presence to peers and rows to the committer.
    fn flush(&mut self) {
        if self.cooldown_until.is_some() {
            return;
        }
        let (all_changes, local_changes) = self.presence.take_changes();
        if let Some(all_changes) = all_changes {
            self.broadcast(&wire::awareness(&all_changes), &[]);
        }
        if let Some(local_changes) = local_changes {
            self.remote.publish(&RemoteMessage::Presence(local_changes.into()));
        }
        // A peer that waits for its sync response is left out of broadcasts, and would never get these edits.
        if self.shows_uncommitted() && self.queue.waiting_peers().next().is_none() {
            self.broadcast_uncommitted();
        }
        self.submit_batch();
    }

    /// Ends the room, closing its peers and failing its pending requests with the reason.
    fn end(&mut self, error: RoomError) -> RoomExit {
        let close = match &error {
            RoomError::NotFound => CloseReason::NOT_FOUND,
            RoomError::Damaged => CloseReason::INTERNAL_ERROR,
            _ if self.shared.stop.is_cancelled() => CloseReason::RESTART,
            _ => CloseReason::RESYNC,
        };
        self.audience.close_all(close);
        for (_, connection) in self.peers.drain() {
            self.shared.metrics.peers.dec();
            connection.close(close);
        }
        if self.pending_commit.is_some() {
            self.queue.answer_in_flight(&Err(RoomError::Unconfirmed));
        }
        let (entries, deferred) = self.queue.take_all();
        self.release_memory(&entries);
        for reply in entries.into_iter().flat_map(|entry| entry.replies) {
            drop(reply.send(Err(error.clone())));
        }
        for deferred in deferred {
            requests::fail(deferred, &error);
        }
        RoomExit::Failed(error)
    }
}

/// Sleeps until the deadline, or forever if there is none.
async fn sleep_until_some(deadline: Option<Instant>) {
    match deadline {
        Some(deadline) => sleep_until(deadline).await,
        None => std::future::pending().await,
    }
}

/// Waits for the committer's outcome, or forever if nothing is being committed.
async fn commit_outcome(pending_commit: &mut Option<oneshot::Receiver<CommitOutcome>>) -> CommitOutcome {
    let Some(receiver) = pending_commit else { return std::future::pending().await };
    let outcome = receiver.await.unwrap_or(CommitOutcome::Failed);
    *pending_commit = None;
    outcome
}

/// Loads a document and the owners of its Yjs clients.
async fn load(shared: &SharedState, id: ProposalId) -> Result<(log::LoadedDocument, Ownership), RoomError> {
    // The semaphore is never closed, so this cannot fail.
    let _permit = shared.load_permits.acquire().await.ok();
    let work = async {
        let mut connection = shared.db.acquire().await?;
        let loaded = log::load(&mut connection, id).await?;
        let owners = Ownership::load(&mut connection, id).await?;
        shared.metrics.damaged.inc_by(loaded.damaged);
        Ok::<_, LogError>((loaded, owners))
    };
    work.await.map_err(|error| {
        tracing::warn!(document = %id, %error, "failed to open a document");
        match error {
            LogError::Missing => RoomError::NotFound,
            LogError::Damaged | LogError::Refused => RoomError::Damaged,
            LogError::Sql(_) => RoomError::Unavailable,
        }
    })
}

impl Room {
    /// Subtracts these entries from the count of uncommitted bytes.
    fn release_memory(&self, entries: &[QueueEntry]) {
        let bytes = entries.iter().map(QueueEntry::size).sum();
        self.shared.uncommitted.fetch_sub(bytes, Ordering::Relaxed);
    }
}
