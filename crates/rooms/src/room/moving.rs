//! A room's part in moved text: it checks each report, passes it to the pages that want reports, and moves the anchors inside.

use std::collections::VecDeque;

use bus::Hint;
use bytes::Bytes;
use tokio::time::{Duration, Instant, timeout};

use super::Room;
use crate::document::Damaged;
use crate::moves::{CheckedMove, Letters, Report};
use crate::remote_message::RemoteMessage;
use crate::token_bucket::TokenBucket;
use crate::wire;

/// The reports that a page gets when it connects, because it may have been away while its user typed.
const MAX_RECENT: usize = 200;
/// Also the limit of one report, which must fit into a message on the bus.
const MAX_RECENT_BYTES: usize = 512 << 10;

/// A check reads the room's recent past. This allows a held key, and the reports of a long time offline.
const BURST: u32 = 200;
const PER_SECOND: u32 = 40;

/// The room serves nobody meanwhile. An anchor that is not moved is later found by its quote.
const STORE_TIMEOUT: Duration = Duration::from_secs(1);

pub(super) struct Moves {
    recent: VecDeque<Bytes>,
    /// Those whose anchors have not been moved yet.
    unstored: Vec<CheckedMove>,
    allowance: TokenBucket,
}

impl Default for Moves {
    fn default() -> Self {
        Self { recent: VecDeque::new(), unstored: Vec::new(), allowance: TokenBucket::new(BURST, PER_SECOND, Instant::now()) }
    }
}

impl Room {
    /// Handles a report, which follows its edit. An empty one asks for reports.
    pub(super) fn handle_move(&mut self, peer: u64, bytes: &[u8]) -> Result<(), Damaged> {
        let Some(connection) = self.peers.get_mut(&peer) else { return Ok(()) };
        if bytes.is_empty() {
            if !std::mem::replace(&mut connection.wants_moves, true) {
                for report in self.moves.recent.clone() {
                    self.send(peer, wire::moved(&report));
                }
            }
            return Ok(());
        }
        let is_news = bytes.len() <= MAX_RECENT_BYTES && self.moves.recent.iter().all(|report| report != bytes);
        if !connection.can_write() || !is_news || !self.moves.allowance.take(1, Instant::now()) {
            return Ok(());
        }
        if let Some(checked) = self.check_move(peer, bytes)? {
            let report = Bytes::copy_from_slice(bytes);
            self.moves.unstored.push(checked);
            self.remote.publish(&RemoteMessage::Move(report.clone()));
            self.relay_move(report, Some(peer));
        }
        Ok(())
    }

    /// Returns `None` unless the source is deleted, the copy reads the same, and the copy is the sender's or a reported one.
    fn check_move(&mut self, peer: u64, bytes: &[u8]) -> Result<Option<CheckedMove>, Damaged> {
        let limit = self.shared.limits.text_bytes;
        let (Some(connection), Ok(report)) = (self.peers.get(&peer), Report::parse(bytes, limit)) else { return Ok(None) };
        let exists = |(client, clock), length| clock + length <= self.document.clock(client);
        // Of two copies of the same text, the losing one is reported as moved to the winning one.
        let is_reported = |(client, clock): (u64, u32)| {
            let mut runs =
                self.moves.recent.iter().filter_map(|earlier| Report::parse(earlier, limit).ok()).flat_map(|earlier| earlier.runs);
            runs.any(|run| run.copy.0 == client && (run.copy.1..run.copy.1 + run.length).contains(&clock))
        };
        let is_own = |client| self.owners.accounts.get(&client) == Some(&connection.identity.account);
        let is_possible = report.runs.iter().all(|run| exists(run.source, run.length) && exists(run.copy, run.length))
            && report.runs.iter().find(|run| !is_own(run.copy.0)).is_none_or(|run| is_reported(run.copy));
        if !is_possible || !self.document.contains_deletes(&report.sources())? {
            return Ok(None);
        }
        Ok(CheckedMove::check(&report, &Letters::of(self.deletions.past().chain(connection.offline_edits.as_deref()))))
    }

    pub(super) fn relay_move(&mut self, report: Bytes, except: Option<u64>) {
        let frame = wire::moved(&report);
        let recent = &mut self.moves.recent;
        recent.push_back(report);
        while recent.len() > MAX_RECENT || recent.iter().map(Bytes::len).sum::<usize>() > MAX_RECENT_BYTES {
            recent.pop_front();
        }
        let others = self.peers.iter().filter(|(_, connection)| !connection.wants_moves).map(|(peer, _)| *peer);
        self.broadcast(&frame, &others.chain(except).collect::<Vec<_>>());
    }

    /// Moves the anchors of threads, suggestions and everybody's drafts, and tells the pages.
    pub(super) async fn move_anchors(&mut self) {
        let moves = std::mem::take(&mut self.moves.unstored);
        if moves.is_empty() || self.announced_degraded {
            return;
        }
        if !matches!(timeout(STORE_TIMEOUT, self.store_anchors(&moves)).await, Ok(Ok(()))) {
            tracing::warn!(document = %self.id, "cannot move the anchors in moved text");
        }
    }

    async fn store_anchors(&mut self, moves: &[CheckedMove]) -> sqlx::Result<()> {
        let mut team = None;
        for old in db::anchors::list(&self.shared.db, self.id).await? {
            let mut new = None;
            for moved in moves {
                let carried = moved.carry(&mut self.document, new.as_ref().unwrap_or(&old));
                self.needs_reload |= carried.is_err();
                new = carried.ok().flatten().or(new);
            }
            if let Some(new) = new {
                team = db::anchors::replace(&self.shared.db, self.id, &old, &new).await?;
            }
        }
        if let Some(team) = team {
            self.shared.bus.publish(Hint::Threads { team, id: self.id });
        }
        Ok(())
    }
}
