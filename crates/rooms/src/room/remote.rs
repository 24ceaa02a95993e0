//! Synchronisation with the same document's rooms in other processes: their appended rows and their peers' presence.
//!
//! A row from the bus is used if it is next in the log, and other rows are read from the log. Remote rows are only applied while no local
//! rows are being committed, because their relative order is unknown until then.

use std::collections::BTreeMap;

use async_nats::Subscriber;
use bus::NatsLink;
use bytes::Bytes;
use db::log::StoredUpdate;
use futures::StreamExt;

use super::Room;
use crate::document::Damaged;
use crate::merge::merge;
use crate::queue::{Deferred, QueueEntry};
use crate::remote_message::{RemoteMessage, RemoteRow};
use crate::scan::scan;
use crate::wire;

/// The limits on the number and size of buffered out-of-order rows. Other rows are read from the log when needed.
const MAX_BUFFERED_ROWS: usize = 100;
const MAX_BUFFERED_ROW_BYTES: usize = 16 << 10;

/// A room's connection to its counterparts in other processes.
#[derive(Default)]
pub(super) struct RemoteRooms {
    subscription: Option<(NatsLink, String, Subscriber)>,
    /// The highest seq reported so far.
    head: i64,
    /// Rows that arrived before they could be applied.
    buffered: BTreeMap<i64, RemoteRow>,
}

impl RemoteRooms {
    /// Subscribes to a document's topic. Call it before reading the log, so that no append is missed in between.
    pub async fn subscribe(link: Option<&NatsLink>, document: impl std::fmt::Display) -> Self {
        let Some(link) = link else { return Self::default() };
        let topic = format!("text.{document}");
        let subscriber = link.subscribe(&topic).await;
        let remote = Self { subscription: subscriber.map(|subscriber| (link.clone(), topic, subscriber)), ..Self::default() };
        remote.publish(&RemoteMessage::QueryPresence);
        remote
    }

    /// Waits for the next message, or forever if there is no subscription.
    pub async fn next(&mut self) -> Bytes {
        if let Some((_, _, subscriber)) = &mut self.subscription
            && let Some(message) = subscriber.next().await
        {
            return message.payload;
        }
        // There is no subscription, or it has ended permanently. Polling the log takes over.
        self.subscription = None;
        std::future::pending().await
    }

    /// Discards earlier reports after the log was read up to `seq`.
    pub fn reset_to(&mut self, seq: i64) {
        (self.head, self.buffered) = (seq, BTreeMap::new());
    }

    /// Returns whether the room is linked to other processes.
    pub fn is_linked(&self) -> bool {
        self.subscription.is_some()
    }

    pub fn publish(&self, remote_message: &RemoteMessage) {
        if let Some((link, topic, _)) = &self.subscription {
            link.publish(topic, remote_message.encode());
        }
    }

    /// Publishes committed rows to the other processes.
    pub fn publish_rows(&self, first: i64, entries: &[QueueEntry]) {
        if self.subscription.is_some() {
            let rows = entries.iter().filter_map(|entry| entry.row.as_ref());
            let remote_rows: Vec<RemoteRow> = rows.map(|row| RemoteRow { bytes: row.bytes.clone(), account: row.account }).collect();
            if !remote_rows.is_empty() {
                self.publish(&RemoteMessage::Rows(first, remote_rows));
            }
        }
    }
}

impl Room {
    /// Handles a message from another process.
    pub(super) fn handle_remote_message(&mut self, message: &Bytes) {
        // An older or newer release may use another format. The log has the same data.
        let Ok(remote_message) = RemoteMessage::decode(message) else { return };
        match remote_message {
            RemoteMessage::Rows(first, rows) => {
                for (seq, row) in (first..).zip(rows) {
                    self.record_remote_head(seq);
                    let next = seq == self.seq + 1 && self.pending_commit.is_none();
                    if seq > self.seq
                        && (next || (self.remote.buffered.len() < MAX_BUFFERED_ROWS && row.bytes.len() <= MAX_BUFFERED_ROW_BYTES))
                    {
                        // Copy the bytes, because a slice would keep the whole message in memory.
                        self.remote.buffered.insert(seq, RemoteRow { bytes: Bytes::copy_from_slice(&row.bytes), ..row });
                    }
                }
            }
            RemoteMessage::Head(seq) => self.record_remote_head(seq),
            RemoteMessage::Presence(states) => {
                // A malformed message cannot be from a Quorum process, so ignore it.
                let _ = self.presence.apply_remote(&states);
            }
            RemoteMessage::QueryPresence => {
                if let Some(local) = self.presence.encode_local() {
                    self.remote.publish(&RemoteMessage::Presence(local.into()));
                }
                self.renew_audience();
            }
            RemoteMessage::Move(report) => self.relay_move(Bytes::copy_from_slice(&report), None),
            RemoteMessage::Audience(states) => {
                let _ = self.audience.presence.apply_remote(&states);
            }
        }
    }

    /// Records a report that the log has grown to `seq`.
    pub(super) fn record_remote_head(&mut self, seq: i64) {
        self.remote.head = self.remote.head.max(seq);
    }

    /// Catches up with the log for peers whose edits had missing dependencies, then requests their edits again.
    pub(super) async fn resync_waiting_peers(&mut self) {
        let peers = std::mem::take(&mut self.peers_to_resync);
        if peers.is_empty() {
            return;
        }
        if let Ok(Some(head)) = db::log::find_head(&self.shared.db, self.id).await {
            self.record_remote_head(head.seq);
        }
        self.catch_up_if_idle().await;
        for peer in peers {
            self.send_step1(peer);
        }
    }

    /// Applies other processes' rows, unless local rows are being committed.
    pub(super) async fn catch_up_if_idle(&mut self) {
        if self.pending_commit.is_none() && self.remote.head > self.seq {
            self.catch_up(self.remote.head).await;
        }
    }

    /// Applies other processes' rows up to `to`, from the buffer or else from the log. If the log cannot be read, the room stays at its seq
    /// and the next poll retries within a second.
    pub(super) async fn catch_up(&mut self, to: i64) {
        let (mut rows, mut reached) = (Vec::new(), self.seq);
        while reached < to
            && let Some(row) = self.remote.buffered.remove(&(reached + 1))
        {
            rows.push(row);
            reached += 1;
        }
        if reached < to {
            match db::log::list_updates(&self.shared.db, self.id, reached, to).await {
                Ok(stored) if stored.len() as u64 == (to - reached).unsigned_abs() && stored.iter().all(StoredUpdate::is_intact) => {
                    rows.extend(stored.into_iter().map(|row| RemoteRow { account: row.account, bytes: row.bytes.into() }));
                }
                // The rows were compacted or are damaged. A reload handles both.
                Ok(_) => {
                    self.needs_reload = true;
                    return;
                }
                Err(error) => {
                    tracing::warn!(document = %self.id, %error, "cannot read the log");
                    self.remote.buffered.clear();
                    return;
                }
            }
        }
        if self.apply_remote_rows(rows).is_err() {
            self.needs_reload = true;
        }
        self.refresh_owners().await;
        self.remote.buffered = self.remote.buffered.split_off(&(self.seq + 1));
    }

    /// Applies other processes' rows and broadcasts them to local peers.
    fn apply_remote_rows(&mut self, rows: Vec<RemoteRow>) -> Result<(), Damaged> {
        let deferred = self.queue.take_deferred(|deferred| !matches!(deferred, Deferred::Frame(..)));
        for row in &rows {
            let scan = scan(&row.bytes, |client| self.document.clock(client)).map_err(|_| Damaged)?;
            if scan.has_missing {
                return Err(Damaged);
            }
            self.document.apply(&row.bytes, &scan)?;
            self.watch_remote_row(&row.bytes)?;
            if let Some(account) = row.account {
                self.owners.record_remote(account, &scan);
            }
            self.session.record_edit(row.account, self.shared.clock.now());
            self.seq += 1;
            self.tail += 1;
        }
        let updates: Vec<Bytes> = rows.into_iter().map(|row| row.bytes).collect();
        let frames = match merge(&updates) {
            Some(merged) if updates.len() > 1 => vec![wire::update(&merged)],
            _ => updates.iter().map(|update| wire::update(update)).collect(),
        };
        // Peers that are waiting for a response to sync step 1 get it first, because these rows build on it.
        let mut waiting: Vec<u64> = self.queue.waiting_peers().collect();
        waiting.sort_unstable();
        waiting.dedup();
        for frame in frames {
            self.broadcast(&frame, &waiting);
            for peer in &waiting {
                self.queue.defer_after_response(*peer, frame.clone());
            }
        }
        self.recompute_deferred(deferred)
    }

    /// Recomputes deferred responses, whose text lacks the remote rows that their seq would include.
    fn recompute_deferred(&mut self, deferred: Vec<Deferred>) -> Result<(), Damaged> {
        for deferred in deferred {
            match deferred {
                Deferred::Read(reply, _) => self.read(reply)?,
                Deferred::Resolve(reply, ranges, ..) => self.resolve(ranges, reply)?,
                Deferred::Snapshot(..) => self.reschedule_snapshot(),
                Deferred::Frame(..) => {}
            }
        }
        Ok(())
    }
}
