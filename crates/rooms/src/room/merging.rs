//! Merging an accepted version or a program's text into the document, and merging edits that were made offline before it arrived.
//!
//! The room waits while another thread computes the merge, so the document cannot change in between.

use bytes::Bytes;
use db::conflicts::Arrival;
use db::log::DocumentState;
use tokio::task::spawn_blocking;
use tokio::time::timeout;

use super::Room;
use super::writing::EditAction;
use crate::committer::PendingRow;
use crate::document::Damaged;
use crate::peer::CloseReason;
use crate::queue::QueueEntry;
use crate::reconcile::{IncomingVersion, Reconciled};
use crate::scan::scan;
use crate::{lineage, reconcile, wire};

impl Room {
    pub(super) async fn merge_version(&mut self, version: IncomingVersion) -> Result<Result<Reconciled, Damaged>, Damaged> {
        let state = self.document.encoded()?;
        Ok(self.compute(move || reconcile::merge_version(state, &version)).await)
    }

    /// Returns the update that adds the changes from `base` to `text`, or `None` if they conflict with the document's.
    pub(super) async fn merge_text(&mut self, base: String, text: String) -> Result<Option<Vec<u8>>, Damaged> {
        let (state, current, client) = (self.document.encoded()?, self.document.text()?, self.unused_client());
        self.compute(move || {
            let merged = render::merge_texts(&base, &text, &current);
            merged.conflicts.is_empty().then(|| lineage::edit(&state, &render::edits(&current, &merged.text), client)).transpose()
        })
        .await
    }

    /// Applies a sync step 2 from a device that has missed an arrival, with the repair that it needs. Whatever this leaves undone, such as
    /// acknowledging or refusing it, is done as for any other edit.
    pub(super) async fn merge_late_edits(&mut self, peer: u64, step2: &Bytes) -> Result<(), Damaged> {
        let Some(connection) = self.peers.get_mut(&peer).filter(|connection| connection.can_write()) else { return Ok(()) };
        if self.state == DocumentState::Held {
            // By the time the hold ends a plain Yjs client has seen the arrival, and its next step 2 no longer shows what it had missed.
            connection.held_step2.get_or_insert_with(|| Bytes::copy_from_slice(step2));
        } else if self.state == DocumentState::Open {
            let update = connection.held_step2.take().unwrap_or_else(|| step2.clone());
            self.merge_late_edit(peer, update).await?;
        }
        Ok(())
    }

    async fn merge_late_edit(&mut self, peer: u64, update: Bytes) -> Result<(), Damaged> {
        let Ok(edit) = scan(&update, |client| self.document.clock(client)) else { return Ok(()) };
        let markers = reconcile::unseen_markers(&self.document, &edit);
        if markers.is_empty() || update == wire::EMPTY_UPDATE {
            return Ok(());
        }
        let is_returned = match self.classify(peer, &update, &edit, true)? {
            // A deletion looks known if the version has moved or replaced the same words.
            EditAction::Apply | EditAction::AlreadyKnown => false,
            EditAction::ApplyReturned => true,
            _ => return Ok(()),
        };
        let arrival = match self.find_first_arrival(&markers).await {
            Ok(Some(arrival)) => arrival,
            Ok(None) => return Ok(()),
            Err(error) => {
                // The device keeps the edit, and sends it again.
                tracing::warn!(document = %self.id, %error, "cannot check an offline edit for conflicts");
                self.close(peer, CloseReason::TRY_LATER);
                return Ok(());
            }
        };
        let (state, late) = (self.document.encoded()?, update.clone());
        let Ok(Some(Reconciled { update: repair, record })) =
            self.compute(move || reconcile::merge_late_edit(&state, &arrival, &late)).await
        else {
            return Ok(());
        };
        let Some(account) = self.peers.get(&peer).map(|connection| connection.identity.account) else { return Ok(()) };
        let Ok(bytes) = self.document.admit(&update, &edit, false)? else { return Ok(()) };
        let row = self.peer_row((peer, account), bytes, &edit, is_returned);
        self.push(QueueEntry { row: Some(row), author: Some((peer, None)), ..QueueEntry::default() });
        let repaired = scan(&repair, |client| self.document.clock(client)).map_err(|_| Damaged)?;
        self.document.apply(&repair, &repaired)?;
        let row = PendingRow { merge: Some(Box::new(record)), ..PendingRow::by_server(repair.into()) };
        self.push(QueueEntry { row: Some(row), ..QueueEntry::default() });
        Ok(())
    }

    async fn find_first_arrival(&mut self, markers: &[u64]) -> sqlx::Result<Option<Arrival>> {
        let query = db::conflicts::find_first_arrival(&self.shared.db, self.id, markers);
        let stored = timeout(self.shared.limits.slow_commit, query).await.map_err(|_| sqlx::Error::PoolTimedOut)??;
        let mut uncommitted = self.queue.entries().filter_map(|entry| entry.row.as_ref()?.merge.as_ref()?.arrival.clone());
        Ok(stored.or_else(|| uncommitted.find(|arrival| markers.contains(&arrival.marker))))
    }

    /// Runs a merge on another thread. It holds copies of the document, so it counts as a load.
    async fn compute<T: Send + 'static>(&mut self, work: impl FnOnce() -> Result<T, Damaged> + Send + 'static) -> Result<T, Damaged> {
        let _permit = self.shared.load_permits.acquire().await.ok();
        spawn_blocking(work).await.map_err(|_| Damaged)?
    }
}
