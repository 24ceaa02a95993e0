//! Requests to a room for its text, positions and server edits. A response that contains text waits until that text is committed.

use std::sync::Arc;

use db::checkpoints::{ReplacedText, Replacement};
use db::history;
use db::log::DocumentState;
use model::anchor::slice;
use platform::clock::fresh_id;
use render::Splice;

use super::Room;
use crate::committer::PendingRow;
use crate::document::{Damaged, random_client};
use crate::event::{AnchorRanges, Reply, ResolvedRanges};
use crate::peer::CloseReason;
use crate::queue::{Deferred, QueueEntry};
use crate::reconcile::Reconciled;
use crate::scan::scan;
use crate::{AnchorRange, CommittedText, EditTransaction, RangeReplacement, RoomError, ServerEdit, TextChange, lineage, wire};

impl Room {
    /// Responds to a peer's sync step 1. A browser that has just opened the document has no state, so it gets the cached encoded bytes.
    pub(super) fn handle_step1(&mut self, peer: u64, state_vector: &[u8]) -> Result<(), Damaged> {
        let Ok(clocks) = wire::parse_state_vector(state_vector) else {
            self.close(peer, CloseReason::MALFORMED);
            return Ok(());
        };
        let frame = wire::step2(&self.document.difference(&clocks)?);
        // In degraded mode nothing waits, so that people can keep editing together from memory.
        if self.queue.is_empty() || self.shows_uncommitted() {
            self.send(peer, frame);
        } else {
            self.queue.defer(Deferred::Frame(peer, frame));
        }
        Ok(())
    }

    /// Returns the current text and state.
    fn current_text(&mut self) -> Result<CommittedText, Damaged> {
        Ok(CommittedText { text: self.document.text()?, seq: self.seq, state: self.document.encoded()?.to_vec() })
    }

    /// Sends a response immediately, or defers it until its text is committed.
    fn respond_or_defer(&mut self, deferred: Deferred) {
        if self.queue.is_empty() {
            let seq = self.seq;
            self.deliver(deferred, seq);
        } else if self.announced_degraded {
            fail(deferred, &RoomError::Unavailable);
        } else {
            self.queue.defer(deferred);
        }
    }

    pub(super) fn read(&mut self, reply: Reply<CommittedText>) -> Result<(), Damaged> {
        let current = self.current_text()?;
        self.respond_or_defer(Deferred::Read(reply, current));
        Ok(())
    }

    pub(super) fn resolve(&mut self, ranges: Vec<AnchorRange>, reply: Reply<(CommittedText, ResolvedRanges)>) -> Result<(), Damaged> {
        let current = self.current_text()?;
        let resolved = self.document.resolve(&ranges)?;
        self.respond_or_defer(Deferred::Resolve(reply, ranges, current, resolved));
        Ok(())
    }

    pub(super) fn anchor(&mut self, seq: i64, offsets: &[(u32, u32)], reply: Reply<Option<AnchorRanges>>) -> Result<(), Damaged> {
        if seq == self.seq && self.queue.is_empty() {
            let _ = reply.send(Ok(Some(self.document.anchor(offsets)?)));
        } else {
            let _ = reply.send(Ok(None));
        }
        Ok(())
    }

    pub(super) async fn edit(
        &mut self,
        edit: ServerEdit,
        transaction: Option<Arc<dyn EditTransaction>>,
        reply: Reply<i64>,
    ) -> Result<(), Damaged> {
        if let Some(seq) = edit.cause.as_ref().and_then(|cause| self.applied_causes.get(cause)) {
            let _ = reply.send(Ok(*seq));
            return Ok(());
        }
        // Concurrent requests with the same cause share one edit.
        if let Some(duplicate) =
            self.queue.entries().find(|entry| edit.cause.is_some() && entry.row.as_ref().is_some_and(|row| row.cause == edit.cause))
        {
            duplicate.replies.push(reply);
            return Ok(());
        }
        let refusal = if self.announced_degraded {
            Some(RoomError::Unavailable)
        } else {
            (self.state == DocumentState::Closed).then_some(RoomError::ReadOnly)
        };
        if let Some(refusal) = refusal {
            let _ = reply.send(Err(refusal));
            return Ok(());
        }
        match self.apply_server_edit(edit).await? {
            Ok(mut row) => {
                if let Some(row) = row.as_mut().filter(|_| transaction.is_some()) {
                    // The cause keeps a commit whose answer was lost from being made twice.
                    row.cause.get_or_insert_with(|| format!("edit {}", fresh_id()));
                    row.transaction = transaction;
                }
                self.push(QueueEntry { row, replies: vec![reply], ..QueueEntry::default() });
            }
            Err(error) => drop(reply.send(Err(error))),
        }
        Ok(())
    }

    /// Applies a server edit and returns its row, or `None` if it changes nothing and has no cause.
    async fn apply_server_edit(&mut self, edit: ServerEdit) -> Result<Result<Option<PendingRow>, RoomError>, Damaged> {
        // A restore saves a checkpoint however little it changes, so that it can be taken back.
        let replaced_text = if let TextChange::Restore(_, history_entry) = &edit.change {
            Some(Box::new(self.capture_replaced_text(history_entry.clone())?))
        } else {
            None
        };
        let (update, merge) = match edit.change {
            TextChange::Text(text) | TextChange::Restore(text, _) => {
                (lineage::advance(&self.document.encoded()?, &text, self.unused_client())?.update, None)
            }
            TextChange::Replace(replacements) => match self.build_replacement(&replacements)? {
                Some(update) => (update, None),
                None => return Ok(Err(RoomError::Outdated)),
            },
            TextChange::Merge { base, text } => match self.merge_text(base, text).await? {
                Some(update) => (update, None),
                None => return Ok(Err(RoomError::Outdated)),
            },
            TextChange::Update(update) => (update, None),
            TextChange::Version(version) => match self.merge_version(version).await? {
                Ok(Reconciled { update, record }) => (update, Some(Box::new(record))),
                Err(Damaged) => return Ok(Err(RoomError::Damaged)),
            },
        };
        let Ok(scan) = scan(&update, |client| self.document.clock(client)) else { return Ok(Err(RoomError::Damaged)) };
        if scan.has_missing {
            return Ok(Err(RoomError::Damaged));
        }
        let limits = &self.shared.limits;
        if !self.document.fits(update.len(), scan.inserted, limits.text_bytes, limits.state_bytes)? {
            return Ok(Err(RoomError::TooLarge));
        }
        self.document.apply(&update, &scan)?;
        if update == wire::EMPTY_UPDATE && edit.cause.is_none() {
            return Ok(Ok(None));
        }
        let claims = edit.account.map_or_default(|account| self.claim_clients(account, &scan));
        // A hold rejects an edit that a person requested, just as it rejects their typing.
        let by_server = edit.account.is_none();
        let (bytes, account, cause) = (update.into(), edit.account, edit.cause);
        let base = merge.as_ref().and_then(|merge| merge.arrival.as_ref()).map(|arrival| arrival.version);
        Ok(Ok(Some(PendingRow {
            bytes,
            account,
            by_server,
            cause,
            base,
            claims,
            token: None,
            replaced_text,
            returned: None,
            merge,
            transaction: None,
        })))
    }

    /// Captures the current text. It can include uncommitted edits, because the checkpoint is only committed if they are.
    fn capture_replaced_text(&mut self, history_entry: history::NewHistoryRow) -> Result<ReplacedText, Damaged> {
        let (started_at, mut authors) = self.session.start_and_authors();
        authors.extend(self.queue.entries().filter_map(|entry| entry.account()));
        let by = Replacement::Restore(history_entry);
        Ok(ReplacedText { began: started_at, authors: authors.into_iter().collect(), text: self.document.text()?, by })
    }

    /// Builds the update for these replacements. Returns `None` if a range's text has changed or two ranges overlap.
    fn build_replacement(&mut self, replacements: &[RangeReplacement]) -> Result<Option<Vec<u8>>, Damaged> {
        let ranges: Vec<AnchorRange> = replacements.iter().map(|item| item.range.clone()).collect();
        let (resolved, text) = (self.document.resolve(&ranges)?, self.document.text()?);
        let Some(edits) = to_edits(&text, replacements, &resolved) else { return Ok(None) };
        lineage::edit(&self.document.encoded()?, &edits, self.unused_client()).map(Some)
    }

    /// Returns a client id that the document has not seen, because an account may not write under another account's client.
    pub(super) fn unused_client(&self) -> u64 {
        loop {
            let client = random_client();
            if self.document.clock(client) == 0 && !self.owners.accounts.contains_key(&client) {
                return client;
            }
        }
    }

    /// Sends a response for the text committed at `seq`. Only frames are sent while a reload is pending: the document may lack another
    /// process's rows below `seq`, and a snapshot of it would replace them. The reload answers the reads.
    pub(super) fn deliver(&mut self, deferred: Deferred, seq: i64) {
        if self.needs_reload && !matches!(deferred, Deferred::Frame(..)) {
            return self.queue.defer(deferred);
        }
        match deferred {
            Deferred::Frame(peer, frame) => self.send(peer, frame),
            Deferred::Read(reply, current) => drop(reply.send(Ok(CommittedText { seq, ..current }))),
            Deferred::Resolve(reply, _, current, resolved) => drop(reply.send(Ok((CommittedText { seq, ..current }, resolved)))),
            Deferred::Snapshot(snapshot, turn) => self.compact(snapshot, turn, seq),
        }
    }
}

/// Converts replacements to edits in ascending order, if every range has the expected text and none overlap.
fn to_edits(text: &str, replacements: &[RangeReplacement], resolved: &ResolvedRanges) -> Option<Vec<Splice>> {
    let mut found: Vec<(u32, u32, &RangeReplacement)> = Vec::with_capacity(replacements.len());
    for (item, range) in replacements.iter().zip(resolved) {
        // An empty text has only one position, whatever the range refers to.
        let (from, to) = if text.is_empty() { (0, 0) } else { (*range)? };
        let actual = slice(text, from, to).filter(|_| !item.original.is_empty() || text.is_empty());
        found.push((actual == Some(&item.original)).then_some((from, to, item))?);
    }
    found.sort_by_key(|(from, to, _)| (*from, *to));
    let disjoint = found.windows(2).all(|two| two[0].1 <= two[1].0);
    let edits = found.into_iter().flat_map(|(from, _, RangeReplacement { original, replacement, .. })| {
        render::edits(original, replacement).into_iter().map(move |edit| Splice { at: from + edit.at, ..edit })
    });
    disjoint.then(|| edits.collect())
}

/// Fails a deferred response.
pub(super) fn fail(deferred: Deferred, error: &RoomError) {
    match deferred {
        Deferred::Frame(..) | Deferred::Snapshot(..) => {}
        Deferred::Read(reply, _) => drop(reply.send(Err(error.clone()))),
        Deferred::Resolve(reply, ..) => drop(reply.send(Err(error.clone()))),
    }
}
