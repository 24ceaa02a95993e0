//! A room's document, either live (a yrs document) or dormant (encoded bytes), with the metadata that is available without calling yrs.
//!
//! Offsets are UTF-16 code units, as in the browser. yrs can panic on unexpected bytes, so every call catches panics. The document is then
//! discarded and its room reloads it from the log.

use std::collections::HashMap;
use std::ops::Range;
use std::panic::{AssertUnwindSafe, catch_unwind};

use bytes::Bytes;
use yrs::updates::decoder::Decode;
use yrs::updates::encoder::Encode;
use yrs::{
    Assoc, ClientID, Doc, GetString, ID, IdSet, IndexedSequence, OffsetKind, Options, ReadTxn, StateVector, StickyIndex, Text, TextRef,
    Transact, TransactionMut, Update,
};

pub use self::order::Forged;
use self::order::Order;
use super::AnchorRange;
use super::event::{AnchorRanges, ResolvedRanges};
use super::merge::normalise_ranges;
use super::scan::{Deletes, ROOT, UpdateScan, scan};

mod admission;
mod order;
mod sequence;

/// The document has become unusable, or the bytes were invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("the document or the update is damaged")]
pub struct Damaged;

/// A collaborative text.
pub struct Document {
    /// `None` while dormant.
    doc: Option<Doc>,
    /// The whole state as one update, cached until the next change. Always present while dormant.
    encoded: Option<Bytes>,
    /// The clock after the last struct of each client.
    clocks: HashMap<u64, u32>,
    /// An upper bound on the text's size in bytes.
    text_bound: usize,
    /// An approximate upper bound on the encoded size in bytes.
    state_bound: usize,
    deletion: Deletion,
    /// `None` until a peer inserts text, and while dormant.
    order: Option<Result<Order, Forged>>,
}

/// The characters that edits have removed from the text. Those that arrived already deleted do not count.
#[derive(Debug, Default)]
pub struct Deletion {
    /// The clocks of each client.
    pub ranges: Vec<(u64, Range<u32>)>,
    /// The text's length before, in UTF-16 units.
    pub length_before: u32,
}

impl Deletion {
    pub fn count(&self) -> u32 {
        self.ranges.iter().map(|(_, range)| range.end - range.start).sum()
    }
}

/// Creates an empty yrs document with UTF-16 offsets.
pub fn new_doc(client: u64) -> Doc {
    Doc::with_options(Options { offset_kind: OffsetKind::Utf16, ..Options::with_client_id(ClientID::new(client)) })
}

/// Returns a random client id. It has 32 bits, as in Yjs, because every struct carries it.
pub fn random_client() -> u64 {
    u64::from(rand::random::<u32>())
}

/// Applies an update. Fails if it has missing dependencies.
pub fn apply(doc: &Doc, update: &[u8]) -> Result<(), Damaged> {
    catch_panic(|| {
        let update = Update::decode_v1(update).map_err(|_| Damaged)?;
        let mut edit = doc.transact_mut();
        edit.apply_update(update).map_err(|_| Damaged)?;
        if edit.has_missing_updates() { Err(Damaged) } else { Ok(()) }
    })?
}

pub fn text_of(doc: &Doc) -> Result<String, Damaged> {
    let text = doc.get_or_insert_text(ROOT);
    catch_panic(|| text.get_string(&doc.transact()))
}

/// Encodes the whole document as one update.
pub fn encode(doc: &Doc) -> Result<Vec<u8>, Damaged> {
    catch_panic(|| doc.transact().encode_state_as_update_v1(&StateVector::default()))
}

/// Calls into yrs and turns a panic into `Damaged`, so that it affects only this document.
fn catch_panic<T>(call: impl FnOnce() -> T) -> Result<T, Damaged> {
    catch_unwind(AssertUnwindSafe(call)).map_err(|_| Damaged)
}

impl Document {
    /// Builds a document by applying `updates` in order.
    pub fn open<'a>(updates: impl IntoIterator<Item = &'a [u8]>) -> Result<Self, Damaged> {
        let doc = Some(new_doc(random_client()));
        let mut document =
            Self { doc, encoded: None, clocks: HashMap::new(), text_bound: 0, state_bound: 0, deletion: Deletion::default(), order: None };
        document.apply_all(updates)?;
        Ok(document)
    }

    /// Creates a dormant document from a full state. Most clients only read, so it is decoded only when it is edited or its text is needed.
    pub fn dormant(state: Vec<u8>) -> Result<Self, Damaged> {
        let scan = scan(&state, |_| 0).map_err(|_| Damaged)?;
        if scan.has_missing {
            return Err(Damaged);
        }
        // The state contains the text, so its size bounds both.
        let (bound, clocks) = (state.len(), scan.new_clocks.iter().copied().collect());
        Ok(Self {
            doc: None,
            encoded: Some(state.into()),
            clocks,
            text_bound: bound,
            state_bound: bound,
            deletion: Deletion::default(),
            order: None,
        })
    }

    /// Applies updates from the log in order.
    pub fn apply_all<'a>(&mut self, updates: impl IntoIterator<Item = &'a [u8]>) -> Result<(), Damaged> {
        self.order = None;
        let doc = self.live()?;
        for update in updates {
            apply(doc, update)?;
        }
        self.encoded = None;
        self.clocks = self.state_vector()?;
        self.text_bound = self.text()?.len();
        self.encoded()?;
        Ok(())
    }

    /// Applies an update, or returns false and changes nothing if that fails. Slower than [`Self::apply_all`], so only for recovery.
    pub fn try_apply(&mut self, update: &[u8]) -> Result<bool, Damaged> {
        let whole = self.encoded()?;
        if self.apply_all([update]).is_ok() {
            return Ok(true);
        }
        *self = Self::open([whole.as_ref()])?;
        Ok(false)
    }

    /// Reads the clocks from yrs.
    fn state_vector(&mut self) -> Result<HashMap<u64, u32>, Damaged> {
        let doc = self.live()?;
        catch_panic(|| doc.transact().state_vector().iter().map(|(client, clock)| (client.get(), *clock)).collect())
    }

    /// Returns the live document, decoding it first if it is dormant.
    fn live(&mut self) -> Result<&Doc, Damaged> {
        if self.doc.is_none() {
            let doc = new_doc(random_client());
            apply(&doc, self.encoded.as_ref().ok_or(Damaged)?)?;
            self.doc = Some(doc);
        }
        self.doc.as_ref().ok_or(Damaged)
    }

    /// Returns the document and its shared text.
    fn content(&mut self) -> Result<(&Doc, TextRef), Damaged> {
        let doc = self.live()?;
        let text = doc.get_or_insert_text(ROOT);
        Ok((doc, text))
    }

    /// Returns whether only the encoded bytes are in memory.
    pub fn is_dormant(&self) -> bool {
        self.doc.is_none()
    }

    /// Drops the live document and keeps only the encoded bytes.
    pub fn make_dormant(&mut self) -> Result<(), Damaged> {
        if self.doc.is_some() {
            self.encoded()?;
            (self.doc, self.order) = (None, None);
        }
        Ok(())
    }

    /// Returns the clock after the last struct of each client.
    pub fn clocks(&self) -> &HashMap<u64, u32> {
        &self.clocks
    }

    pub fn clock(&self, client: u64) -> u32 {
        self.clocks.get(&client).copied().unwrap_or(0)
    }

    /// Returns whether an update of this size fits the limits. Real sizes are measured only when the cheap bounds exceed them.
    pub fn fits(&mut self, update: usize, inserted: usize, text_limit: usize, state_limit: usize) -> Result<bool, Damaged> {
        if self.text_bound + inserted > text_limit {
            self.text_bound = self.text()?.len();
        }
        if self.state_bound + update > state_limit {
            self.encoded()?;
        }
        Ok(self.text_bound + inserted <= text_limit && self.state_bound + update <= state_limit)
    }

    /// Applies an update from the server or the log that was scanned against [`Self::clock`] and has no missing dependencies.
    pub fn apply(&mut self, update: &[u8], scan: &UpdateScan<'_>) -> Result<(), Damaged> {
        if let Some(Ok(order)) = &mut self.order
            && order.add(scan).is_err()
        {
            self.order = None;
        }
        self.apply_edit(update, |_| ())?;
        self.record_change(update.len(), scan.inserted, &scan.new_clocks);
        Ok(())
    }

    /// Applies an update, notes what it deletes, and lets `read` look at its transaction.
    fn apply_edit<'a, T>(&'a mut self, update: &[u8], read: impl FnOnce(&TransactionMut<'a>) -> T) -> Result<T, Damaged> {
        self.live()?;
        let (doc, clocks, deletion) = (self.doc.as_ref().ok_or(Damaged)?, &self.clocks, &mut self.deletion);
        catch_panic(move || {
            let update = Update::decode_v1(update).map_err(|_| Damaged)?;
            let mut edit = doc.transact_mut();
            if deletion.ranges.is_empty() {
                deletion.length_before = edit.get_text(ROOT).map_or(0, |text| text.len(&edit));
            }
            edit.apply_update(update).map_err(|_| Damaged)?;
            for (client, ranges) in edit.delete_set().iter() {
                let known = clocks.get(&client.get()).copied().unwrap_or(0);
                let existed = ranges.iter().filter(|range| range.start < known);
                deletion.ranges.extend(existed.map(|range| (client.get(), range.start..range.end.min(known))));
            }
            if edit.has_missing_updates() { Err(Damaged) } else { Ok(read(&edit)) }
        })?
    }

    /// Returns what [`Self::apply`] and [`Self::admit`] have deleted since the last call.
    pub fn take_deletion(&mut self) -> Deletion {
        std::mem::take(&mut self.deletion)
    }

    /// Updates the cached metadata after a change.
    fn record_change(&mut self, bytes: usize, inserted: usize, fresh: &[(u64, u32)]) {
        self.encoded = None;
        self.text_bound += inserted;
        self.state_bound += bytes;
        self.clocks.extend(fresh.iter().copied());
    }

    pub fn text(&mut self) -> Result<String, Damaged> {
        text_of(self.live()?)
    }

    /// Returns an approximate upper bound on the encoded size in bytes.
    pub fn state_bound(&self) -> usize {
        self.state_bound
    }

    /// Returns the whole state as one update.
    pub fn encoded(&mut self) -> Result<Bytes, Damaged> {
        if let Some(encoded) = &self.encoded {
            return Ok(encoded.clone());
        }
        let encoded = Bytes::from(encode(self.live()?)?);
        self.state_bound = encoded.len();
        self.encoded = Some(encoded.clone());
        Ok(encoded)
    }

    /// Encodes what a peer with these clocks is missing.
    pub fn difference(&mut self, clocks: &[(u64, u32)]) -> Result<Bytes, Damaged> {
        if clocks.is_empty() {
            return self.encoded();
        }
        // A peer's clock may be ahead of this document's, so clamp it.
        let clocks: Vec<_> = clocks.iter().map(|(client, clock)| (ClientID::new(*client), (*clock).min(self.clock(*client)))).collect();
        let doc = self.live()?;
        catch_panic(|| doc.transact().encode_state_as_update_v1(&StateVector::from_iter(clocks)).into())
    }

    /// Returns whether all of these ranges are already deleted.
    pub fn contains_deletes(&mut self, deletes: &[Deletes]) -> Result<bool, Damaged> {
        if deletes.iter().all(|(_, ranges)| ranges.is_empty()) {
            return Ok(true);
        }
        let mut wanted = IdSet::new();
        for (client, ranges) in deletes {
            // Sorted ranges are appended to the set. Unsorted ranges would take quadratic time.
            for (clock, length) in normalise_ranges(ranges.clone()) {
                wanted.insert(ID::new(ClientID::new(*client), clock), length);
            }
        }
        let doc = self.live()?;
        catch_panic(|| wanted.diff(&doc.transact().snapshot().delete_set).is_empty())
    }

    /// Removes carriage returns and U+0000. Returns the update if there were any.
    pub fn clean(&mut self) -> Result<Option<Vec<u8>>, Damaged> {
        let (doc, text) = self.content()?;
        let edit = catch_panic(|| {
            let mut edit = doc.transact_mut();
            let unclean: Vec<u32> = text
                .get_string(&edit)
                .encode_utf16()
                .zip(0..)
                .filter_map(|(unit, at)| (unit == u16::from(b'\r') || unit == 0).then_some(at))
                .collect();
            // Work backwards so that earlier offsets stay valid.
            for at in unclean.iter().rev() {
                text.remove_range(&mut edit, *at, 1);
            }
            (!unclean.is_empty()).then(|| edit.encode_update_v1())
        })?;
        if let Some(edit) = &edit {
            self.record_change(edit.len(), 0, &[]);
        }
        Ok(edit)
    }

    /// Resolves ranges to offsets. A range is `None` if either end does not resolve.
    pub fn resolve(&mut self, ranges: &[AnchorRange]) -> Result<ResolvedRanges, Damaged> {
        let doc = self.live()?;
        catch_panic(|| {
            let read = doc.transact();
            let place = |bytes: &[u8]| Some(StickyIndex::decode_v1(bytes).ok()?.get_offset(&read)?.index);
            ranges
                .iter()
                .map(|range| Some((place(&range.start)?, place(&range.end)?)).map(|(start, end)| (start, end.max(start))))
                .collect()
        })
    }

    /// Converts offsets to relative positions. A range is `None` if it is past the end.
    pub fn anchor(&mut self, offsets: &[(u32, u32)]) -> Result<AnchorRanges, Damaged> {
        let (doc, text) = self.content()?;
        catch_panic(|| {
            let read = doc.transact();
            let place = |at: u32, assoc: Assoc| Some(text.sticky_index(&read, at, assoc)?.encode_v1());
            offsets
                .iter()
                .map(|(from, to)| Some(AnchorRange { start: place(*from, Assoc::After)?, end: place(*to, Assoc::Before)? }))
                .collect()
        })
    }
}
