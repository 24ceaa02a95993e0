//! The way into a document for edits that the server did not make. It keeps the server's text and everybody's screen the same.

use bytes::Bytes;
use yrs::TransactionMut;

use super::order::{Forged, Order};
use super::{Damaged, Document};
use crate::scan::{UpdateScan, scan};

impl Document {
    /// Like [`Self::apply`], but changes nothing if the update is forged. Returns the update to log and to send to the other peers.
    ///
    /// That update repeats no structs, because Yjs acts on the neighbours of a repeated struct, which yrs ignores. For a sync step 2 it
    /// repeats no deletions either, because that message lists all of them.
    pub fn admit(&mut self, update: &Bytes, scan: &UpdateScan<'_>, is_step2: bool) -> Result<Result<Bytes, Forged>, Damaged> {
        if !scan.new_clocks.is_empty()
            && let Some(order) = self.order()?
            && order.add(scan).is_err()
        {
            self.order = None;
            return Ok(Err(Forged));
        }
        let row = if is_step2 || scan.has_known {
            self.apply_edit(update, TransactionMut::encode_update_v1)?.into()
        } else {
            self.apply_edit(update, |_| update.clone())?
        };
        self.record_change(row.len(), scan.inserted, &scan.new_clocks);
        Ok(Ok(row))
    }

    /// Returns the order of the characters, and builds it on first use. A text that was stored with a forged edit has no single order, so
    /// the rule would refuse honest edits there.
    pub(crate) fn order(&mut self) -> Result<Option<&mut Order>, Damaged> {
        if self.order.is_none() {
            let state = self.encoded()?;
            self.order = Some(Order::of(&scan(&state, |_| 0).map_err(|_| Damaged)?));
        }
        Ok(self.order.as_mut().and_then(|order| order.as_mut().ok()))
    }
}
