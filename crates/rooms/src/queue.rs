//! A room's ordered queue of edits that are applied but not committed, and the responses that wait for them.

use std::collections::VecDeque;

use bytes::Bytes;
use db::log::Snapshot;
use model::ids::AccountId;
use tokio::sync::OwnedSemaphorePermit;
use tokio::time::Instant;

use super::committer::PendingRow;
use super::event::{Reply, ResolvedRanges};
use super::{AnchorRange, CommittedText, RoomError};

/// A room's row and byte limits per batch. The backlog after an outage is split, so that no batch counts as a slow commit.
const MAX_BATCH_ROWS: usize = 2_000;
const MAX_BATCH_BYTES: usize = 8 << 20;

/// An edit that is applied but not committed.
#[derive(Debug)]
pub struct QueueEntry {
    /// `None` if the edit changed nothing and only its position in the order matters.
    pub row: Option<PendingRow>,
    /// The peer that sent it, and the frame's number if it may be acknowledged.
    pub author: Option<(u64, Option<u64>)>,
    /// Whether it was already broadcast because the process was degraded.
    pub broadcast: bool,
    /// The requests waiting for its seq.
    pub replies: Vec<Reply<i64>>,
    /// When it arrived.
    pub at: Instant,
}

impl Default for QueueEntry {
    fn default() -> Self {
        Self { row: None, author: None, broadcast: false, replies: Vec::new(), at: Instant::now() }
    }
}

impl QueueEntry {
    /// Returns the bytes it holds in memory.
    pub fn size(&self) -> usize {
        self.row.as_ref().map_or(0, |row| row.bytes.len() + row.replaced_text.as_ref().map_or(0, |before| before.text.len()))
    }

    pub fn has_own_transaction(&self) -> bool {
        self.row.as_ref().is_some_and(|row| row.transaction.is_some())
    }

    /// Answers the requests that wait for its seq.
    pub fn answer(&mut self, result: &Result<i64, RoomError>) {
        for reply in self.replies.drain(..) {
            let _ = reply.send(result.clone());
        }
    }

    /// Returns the author, or `None` for the server.
    pub fn account(&self) -> Option<AccountId> {
        self.row.as_ref().and_then(|row| row.account)
    }
}

/// A response that is deferred because it contains uncommitted text.
#[derive(Debug)]
pub enum Deferred {
    /// A frame for a peer.
    Frame(u64, Bytes),
    /// The text.
    Read(Reply<CommittedText>, CommittedText),
    /// The offsets of ranges, with their text.
    Resolve(Reply<(CommittedText, ResolvedRanges)>, Vec<AnchorRange>, CommittedText, ResolvedRanges),
    /// A snapshot, whose seq is known after the commit, and the permit to write it.
    Snapshot(Snapshot, OwnedSemaphorePermit),
}

/// Uncommitted edits in order, and the responses that wait for them.
#[derive(Debug, Default)]
pub struct EditQueue {
    /// Entries not yet sent to the committer.
    waiting: VecDeque<QueueEntry>,
    /// Entries being committed.
    in_flight: Vec<QueueEntry>,
    /// The total number of entries pushed.
    pushed: u64,
    /// The total number of entries committed.
    committed: u64,
    /// Responses in ascending order of the `committed` count that each waits for.
    deferred: VecDeque<(u64, Deferred)>,
}

impl EditQueue {
    /// Returns whether every applied edit is committed.
    pub fn is_empty(&self) -> bool {
        self.waiting.is_empty() && self.in_flight.is_empty()
    }

    /// Returns whether an uncommitted edit has its own transaction.
    pub fn has_own_transaction(&self) -> bool {
        self.in_flight.iter().chain(&self.waiting).any(QueueEntry::has_own_transaction)
    }

    /// Answers the requests for the entries that are being committed.
    pub fn answer_in_flight(&mut self, result: &Result<i64, RoomError>) {
        self.in_flight.iter_mut().for_each(|entry| entry.answer(result));
    }

    /// Returns whether no response is waiting for a commit.
    pub fn has_no_deferred(&self) -> bool {
        self.deferred.is_empty()
    }

    /// Returns whether a snapshot is waiting for a commit.
    pub fn has_deferred_snapshot(&self) -> bool {
        self.deferred.iter().any(|(_, deferred)| matches!(deferred, Deferred::Snapshot(..)))
    }

    pub fn push(&mut self, entry: QueueEntry) {
        self.pushed += 1;
        self.waiting.push_back(entry);
    }

    /// Defers a response until everything applied so far is committed.
    pub fn defer(&mut self, deferred: Deferred) {
        self.deferred.push_back((self.pushed, deferred));
    }

    /// Queues a frame directly after a peer's deferred sync response. A waiting peer is left out of broadcasts because that response covers
    /// them, but it does not cover this frame.
    pub fn defer_after_response(&mut self, peer: u64, frame: Bytes) {
        let index = self.deferred.iter().rposition(|(_, deferred)| matches!(deferred, Deferred::Frame(other, _) if *other == peer));
        if let Some(index) = index {
            let upto = self.deferred[index].0;
            self.deferred.insert(index + 1, (upto, Deferred::Frame(peer, frame)));
        }
    }

    /// Returns the peers that are waiting for the response to their sync step 1.
    pub fn waiting_peers(&self) -> impl Iterator<Item = u64> {
        self.deferred.iter().filter_map(|(_, deferred)| if let Deferred::Frame(peer, _) = deferred { Some(*peer) } else { None })
    }

    /// Returns all entries in order.
    pub fn entries(&mut self) -> impl Iterator<Item = &mut QueueEntry> {
        self.in_flight.iter_mut().chain(&mut self.waiting)
    }

    /// Marks the next batch of entries as in flight and returns its rows, which may be empty. An entry with its own transaction goes alone.
    pub fn start_batch(&mut self) -> Vec<PendingRow> {
        let (mut rows, mut bytes) = (Vec::new(), 0);
        // A repair is committed together with the edit that it repairs.
        let is_merge = |entry: &QueueEntry| entry.row.as_ref().is_some_and(|row| row.merge.is_some());
        while (rows.len() < MAX_BATCH_ROWS && bytes < MAX_BATCH_BYTES) || self.waiting.front().is_some_and(is_merge) {
            let first = self.in_flight.first();
            let joins = |entry: &mut QueueEntry| first.is_none_or(|first| !first.has_own_transaction() && !entry.has_own_transaction());
            let Some(entry) = self.waiting.pop_front_if(joins) else { break };
            bytes += entry.size();
            rows.extend(entry.row.clone());
            self.in_flight.push(entry);
        }
        rows
    }

    /// Returns the number of rows being committed.
    pub fn rows_in_flight(&self) -> i64 {
        i64::try_from(self.in_flight.iter().filter(|entry| entry.row.is_some()).count()).unwrap_or(i64::MAX)
    }

    /// Takes the entries in flight after their commit.
    pub fn finish_batch(&mut self) -> Vec<QueueEntry> {
        std::mem::take(&mut self.in_flight)
    }

    /// Counts one entry as committed and returns the responses that were waiting for it.
    pub fn mark_committed(&mut self) -> Vec<Deferred> {
        self.committed += 1;
        self.release()
    }

    /// Takes the responses whose entries are all committed.
    pub fn release(&mut self) -> Vec<Deferred> {
        let ready = self.deferred.iter().take_while(|(upto, _)| *upto <= self.committed).count();
        self.deferred.drain(..ready).map(|(_, deferred)| deferred).collect()
    }

    /// Takes all uncommitted entries and deferred responses.
    pub fn take_all(&mut self) -> (Vec<QueueEntry>, Vec<Deferred>) {
        self.committed = self.pushed;
        let entries = std::mem::take(&mut self.in_flight).into_iter().chain(std::mem::take(&mut self.waiting)).collect();
        (entries, self.deferred.drain(..).map(|(_, deferred)| deferred).collect())
    }

    /// Takes the deferred responses that match `which`.
    pub fn take_deferred(&mut self, mut which: impl FnMut(&Deferred) -> bool) -> Vec<Deferred> {
        let (taken, kept) = std::mem::take(&mut self.deferred).into_iter().partition(|(_, deferred)| which(deferred));
        self.deferred = kept;
        let taken: VecDeque<(u64, Deferred)> = taken;
        taken.into_iter().map(|(_, deferred)| deferred).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_frame_queued_behind_a_response_is_released_with_it() {
        let mut queue = EditQueue::default();
        queue.push(QueueEntry::default());
        queue.defer(Deferred::Frame(1, Bytes::from_static(b"answer")));
        // The response contains only the first of three edits.
        queue.push(QueueEntry::default());
        queue.start_batch();
        queue.push(QueueEntry::default());
        queue.defer_after_response(1, Bytes::from_static(b"from another process"));
        let frames: Vec<_> = queue
            .mark_committed()
            .into_iter()
            .map(|deferred| if let Deferred::Frame(1, frame) = deferred { frame } else { unreachable!() })
            .collect();
        assert_eq!(frames, ["answer", "from another process"]);
        assert_eq!(queue.waiting_peers().count(), 0, "a waiting peer would miss the second edit");
    }
}
