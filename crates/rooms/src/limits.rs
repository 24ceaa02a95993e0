//! The limits of the room engine, in one place so that each can be configured.

use std::time::Duration;

/// Resource limits per document, connection and process.
#[derive(Clone, Debug, PartialEq)]
pub struct Limits {
    /// Bytes of text in one document. This is the documented limit, and a browser still edits it smoothly.
    pub text_bytes: usize,
    /// Bytes of one document as a Yjs update. It exceeds `text_bytes` because deleted text takes space too.
    pub state_bytes: usize,
    /// Bytes of one websocket message, which may carry a whole document.
    pub message_bytes: usize,
    /// Bytes of large messages being received across the process. It bounds the memory that unfinished messages can use.
    pub incoming_bytes: usize,
    /// Bytes that a connection may send in a burst, always enough for a whole document.
    pub burst_bytes: u32,
    /// The refill rate of `burst_bytes`, so that no single peer can keep a room busy.
    pub bytes_per_second: u32,
    /// Messages that a connection may send in a burst. A reconnecting browser sends its backlog as individual frames.
    pub burst_messages: u32,
    /// The refill rate of `burst_messages`. A fast typist sends 20 edits a second and as many caret moves.
    pub messages_per_second: u32,
    /// Open sockets of one account over all documents, so that one account cannot use up file descriptors.
    pub sockets_per_account: u32,
    /// Frames queued for one peer. A peer that falls further behind is closed and resyncs, so that it delays no one.
    pub peer_frames: usize,
    /// Events queued for one room. When it is full, sockets stop reading, which slows their senders down.
    pub room_events: usize,
    /// Bytes of uncommitted edits across the process. It bounds the memory that a database outage can use.
    pub uncommitted_bytes: usize,
    /// Text that one account's large deletions may add to the history in a burst, so that deleting cannot fill the disk.
    pub deletion_bytes: u32,
    /// The refill rate of `deletion_bytes`, which refills it in about a day.
    pub deletion_bytes_per_second: u32,
    /// Bytes of one presence state (name, caret).
    pub presence_bytes: usize,
    /// Frames with missing dependencies per minute before the connection is closed, because requesting them again is not working.
    pub missing_per_minute: usize,
    /// A socket that is silent for this long is closed. Yjs providers send a message every 15 s.
    pub idle_timeout: Duration,
    /// How long a write to a socket may stall before the socket is closed.
    pub write_timeout: Duration,
    /// A room without peers or requests is unloaded after this time.
    pub unload_after: Duration,
    /// A room without edits for this long keeps only its encoded bytes, a twelfth of the live document's size.
    pub dormant_after: Duration,
    /// The minimum number of log rows between snapshots, which bounds the time to load a document.
    pub snapshot_rows: u64,
    /// Larger documents wait one row per this many bytes, because a snapshot's cost grows with the document's size.
    pub snapshot_bytes_per_row: usize,
    /// The delay between the starts of two batches, per row of the first. A lone keystroke is committed immediately, while faster edits are
    /// batched, because a commit costs the same for any number of rows.
    pub gap_per_row: Duration,
    /// The cap on that delay, short enough to be unnoticeable.
    pub max_gap: Duration,
    /// A broadcast that takes no longer than this is not followed by a cooldown.
    pub fast_broadcast: Duration,
    /// The cap on the cooldown after a slow broadcast.
    pub max_cooldown: Duration,
    /// The delay between two rounds of the readers' presence, per reader. A send takes microseconds, so a room spends a hundredth of its
    /// time on them.
    pub gap_per_reader: Duration,
    /// The least such delay, short enough that following a presenter looks immediate.
    pub min_audience_gap: Duration,
    /// A commit that takes longer than this marks the process as degraded.
    pub slow_commit: Duration,
    /// A commit that takes longer than this is abandoned and retried on another connection.
    pub commit_timeout: Duration,
}

impl Limits {
    /// Returns the minimum time between the start of a batch of `rows` rows and the start of the next.
    pub fn batch_gap(&self, rows: usize) -> Duration {
        let rows = u32::try_from(rows).unwrap_or(u32::MAX);
        self.gap_per_row.saturating_mul(rows).min(self.max_gap)
    }

    /// Returns the minimum time between two rounds of presence to this many readers.
    pub fn audience_gap(&self, readers: usize) -> Duration {
        self.gap_per_reader.saturating_mul(u32::try_from(readers).unwrap_or(u32::MAX)).max(self.min_audience_gap)
    }

    /// Returns the number of rows between snapshots for a document of this size, at most ten times `snapshot_rows`.
    pub fn snapshot_after(&self, state_bytes: usize) -> u64 {
        let rows = u64::try_from(state_bytes / self.snapshot_bytes_per_row).unwrap_or(u64::MAX);
        rows.clamp(self.snapshot_rows, 10 * self.snapshot_rows)
    }

    /// Returns the minimum time between the start of a broadcast that took `took` and the start of the next.
    /// In a document with very many readers this batches edits, so that the room does not spend a whole core on sending.
    pub fn cooldown(&self, took: Duration) -> Option<Duration> {
        (took > self.fast_broadcast).then(|| (4 * took).min(self.max_cooldown))
    }
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            text_bytes: 10_000_000,
            state_bytes: 16 << 20,
            message_bytes: (16 << 20) + 1024,
            incoming_bytes: 256 << 20,
            burst_bytes: 32 << 20,
            bytes_per_second: 1 << 20,
            burst_messages: 2_000,
            messages_per_second: 100,
            sockets_per_account: 100,
            peer_frames: 512,
            room_events: 256,
            uncommitted_bytes: 64 << 20,
            deletion_bytes: 200_000_000,
            deletion_bytes_per_second: 2_000,
            presence_bytes: 2048,
            missing_per_minute: 3,
            idle_timeout: Duration::from_mins(1),
            write_timeout: Duration::from_secs(10),
            unload_after: Duration::from_secs(30),
            dormant_after: Duration::from_mins(1),
            snapshot_rows: 500,
            snapshot_bytes_per_row: 200,
            gap_per_row: Duration::from_millis(1),
            max_gap: Duration::from_millis(4),
            fast_broadcast: Duration::from_millis(2),
            max_cooldown: Duration::from_millis(35),
            gap_per_reader: Duration::from_millis(1),
            min_audience_gap: Duration::from_millis(50),
            slow_commit: Duration::from_secs(1),
            commit_timeout: Duration::from_secs(15),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_small_room_has_no_cooldown_and_a_large_room_spends_a_quarter_of_its_time_broadcasting() {
        let limits = Limits::default();
        let cooldown = |micros| limits.cooldown(Duration::from_micros(micros));
        assert_eq!(cooldown(200), None);
        assert_eq!(cooldown(6_000), Some(Duration::from_millis(24)));
        assert_eq!(cooldown(60_000), Some(Duration::from_millis(35)), "the cooldown is capped");
    }

    #[test]
    fn a_larger_document_has_more_rows_between_snapshots() {
        let limits = Limits::default();
        assert_eq!([0, 50_000, 218_000, 16_000_000].map(|bytes| limits.snapshot_after(bytes)), [500, 500, 1_090, 5_000]);
    }

    #[test]
    fn a_lone_keystroke_is_barely_delayed_and_many_are_batched() {
        let limits = Limits::default();
        assert_eq!([1, 3, 1_000].map(|rows| limits.batch_gap(rows).as_millis()), [1, 3, 4]);
    }
}
