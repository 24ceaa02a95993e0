//! A room's part in moved text: it checks each report, passes it to the pages that want reports, moves the anchors inside, and stores it.

use bus::Hint;
use bytes::Bytes;
use db::move_reports::NewReport;
use model::ids::AccountId;
use tokio::time::{Duration, Instant, timeout};

use super::Room;
use crate::document::Damaged;
use crate::moves::{CheckedMove, Letters, Origins, RecentReports, Report, proven_runs};
use crate::peer::CloseReason;
use crate::queue::QueueEntry;
use crate::remote_message::RemoteMessage;
use crate::token_bucket::TokenBucket;
use crate::wire;

/// A report must fit into a message on the bus.
const MAX_REPORT_BYTES: usize = 512 << 10;

/// What is stored for one account in one document, so that moving cannot fill the disk.
const MAX_STORED: i64 = 5_000;
const MAX_STORED_BYTES: i64 = 8 << 20;

/// A check reads the room's recent past. This allows a held key, and the reports of a long time offline.
const BURST: u32 = 200;
const PER_SECOND: u32 = 40;

/// The room serves nobody meanwhile. An anchor that is not moved is later found by its quote, and a page sends its report again.
const STORE_TIMEOUT: Duration = Duration::from_secs(1);

pub(super) struct Moves {
    recent: RecentReports,
    /// Whether the database may have reports that `recent` lacks.
    pub is_stale: bool,
    /// Those whose anchors have not been moved yet.
    checked: Vec<CheckedMove>,
    /// Those whose edits are committed and that are not stored yet, each with the peer that sent it.
    pub committed: Vec<(u64, NewReport)>,
    allowance: TokenBucket,
}

impl Default for Moves {
    fn default() -> Self {
        Self {
            recent: RecentReports::default(),
            is_stale: true,
            checked: Vec::new(),
            committed: Vec::new(),
            allowance: TokenBucket::new(BURST, PER_SECOND, Instant::now()),
        }
    }
}

impl Room {
    /// Answers a page's request for reports. It gets the later ones as they come.
    pub(super) async fn send_recent_moves(&mut self, peer: u64) {
        let Some(connection) = self.peers.get_mut(&peer).filter(|connection| !connection.wants_moves) else { return };
        connection.wants_moves = true;
        if self.moves.is_stale && !self.announced_degraded {
            let Ok(Ok(stored)) = timeout(STORE_TIMEOUT, RecentReports::load(&self.shared.db, self.id)).await else {
                tracing::warn!(document = %self.id, "cannot read the reports of moved text");
                self.close(peer, CloseReason::TRY_LATER);
                return;
            };
            self.moves.recent = stored;
            self.moves.is_stale = false;
        }
        let frames: Vec<Bytes> = self.moves.recent.reports().map(|report| wire::moved(report)).collect();
        for frame in frames {
            self.send(peer, frame);
        }
    }

    /// Handles a report, which follows its edit.
    pub(super) fn handle_move(&mut self, peer: u64, bytes: &[u8]) -> Result<(), Damaged> {
        let Some(connection) = self.peers.get(&peer).filter(|connection| connection.can_write()) else { return Ok(()) };
        let (account, offline_edits) = (connection.identity.account, connection.offline_edits.clone());
        if bytes.len() > MAX_REPORT_BYTES || !self.moves.allowance.take(1, Instant::now()) {
            return Ok(());
        }
        let Ok(report) = Report::parse(bytes, self.shared.limits.text_bytes) else { return Ok(()) };
        if !self.is_possible(&report, account)? {
            return Ok(());
        }
        let letters = Letters::of(self.deletions.past().chain(offline_edits.as_deref()));
        let Some(checked) = CheckedMove::check(&report, &letters) else { return Ok(()) };
        if report.runs.iter().all(|run| self.owners.accounts.get(&run.copy.0) == Some(&account)) {
            let origins = Origins::encode(&proven_runs(&checked, &letters, &mut self.document)?, &report.runs);
            let new = NewReport { copy: report.runs[0].copy, account, report: bytes.to_vec(), weight: report.weight, origins };
            self.share_move(peer, &new);
            // An edit that is refused after all must leave no proof, because other letters can then take its ids.
            self.push(QueueEntry { report: Some(Box::new((peer, new))), ..QueueEntry::default() });
        } else {
            // Only a copy's writer can say where it comes from, so this report serves only the anchors.
            self.confirm_move(peer, bytes);
        }
        self.moves.checked.push(checked);
        Ok(())
    }

    /// Returns whether the source is deleted, and the copy is the account's or a reported one.
    fn is_possible(&mut self, report: &Report, account: AccountId) -> Result<bool, Damaged> {
        let limit = self.shared.limits.text_bytes;
        let exists = |(client, clock), length| clock + length <= self.document.clock(client);
        // Of two copies of the same text, the losing one is reported as moved to the winning one.
        let is_reported = |(client, clock): (u64, u32)| {
            let mut runs =
                self.moves.recent.reports().filter_map(|earlier| Report::parse(earlier, limit).ok()).flat_map(|earlier| earlier.runs);
            runs.any(|run| run.copy.0 == client && (run.copy.1..run.copy.1 + run.length).contains(&clock))
        };
        let is_own = |client| self.owners.accounts.get(&client) == Some(&account);
        let is_possible = report.runs.iter().all(|run| exists(run.source, run.length) && exists(run.copy, run.length))
            && report.runs.iter().find(|run| !is_own(run.copy.0)).is_none_or(|run| is_reported(run.copy));
        Ok(is_possible && self.document.contains_deletes(&report.sources())?)
    }

    /// Passes a peer's report to the other pages and processes.
    fn share_move(&mut self, peer: u64, new: &NewReport) {
        self.remote.publish(&RemoteMessage::Move(Bytes::copy_from_slice(&new.report)));
        self.relay_move(&new.report, new.weight, Some(peer));
    }

    pub(super) fn relay_remote_move(&mut self, bytes: &[u8]) {
        if let Ok(report) = Report::parse(bytes, self.shared.limits.text_bytes) {
            self.relay_move(bytes, report.weight, None);
        }
    }

    fn relay_move(&mut self, report: &[u8], weight: i32, except: Option<u64>) {
        if self.moves.recent.add(report, weight) {
            let others = self.peers.iter().filter(|(_, connection)| !connection.wants_moves).map(|(peer, _)| *peer);
            self.broadcast(&wire::moved(report), &others.chain(except).collect::<Vec<_>>());
        }
    }

    /// Sends a page its own report, so that it stops sending that again.
    fn confirm_move(&mut self, peer: u64, report: &[u8]) {
        if self.peers.get(&peer).is_some_and(|connection| connection.wants_moves) {
            self.send(peer, wire::moved(report));
        }
    }

    /// Stores the reports whose edits are committed. Moves the anchors of threads, suggestions and everybody's drafts, and tells the pages.
    pub(super) async fn store_moves(&mut self) {
        let committed = std::mem::take(&mut self.moves.committed);
        if !committed.is_empty() && !matches!(timeout(STORE_TIMEOUT, self.store_reports(&committed)).await, Ok(Ok(()))) {
            tracing::warn!(document = %self.id, "cannot store the reports of moved text");
        }
        let checked = std::mem::take(&mut self.moves.checked);
        if checked.is_empty() || self.announced_degraded {
            return;
        }
        if !matches!(timeout(STORE_TIMEOUT, self.store_anchors(&checked)).await, Ok(Ok(()))) {
            tracing::warn!(document = %self.id, "cannot move the anchors in moved text");
        }
    }

    async fn store_reports(&mut self, committed: &[(u64, NewReport)]) -> sqlx::Result<()> {
        let reports: Vec<&NewReport> = committed.iter().map(|(_, new)| new).collect();
        db::move_reports::insert(&self.shared.db, self.id, &reports).await?;
        for (peer, new) in committed {
            // A room that has read the stored reports since this one was checked does not have it.
            self.share_move(*peer, new);
            self.confirm_move(*peer, &new.report);
        }
        db::move_reports::delete_oldest(&self.shared.db, self.id, MAX_STORED, MAX_STORED_BYTES).await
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
