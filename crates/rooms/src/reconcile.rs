//! Makes a document hold the result of a three-way merge. Pure.
//!
//! Yjs interleaves concurrent edits character by character, which turns `60` and `10` into `6010`. So the other side's update is applied
//! as it is, to keep the lineage that later updates build on, and a repair then changes the text to the merged one.
//!
//! A repair is an edit without an author. The room commits it together with the version's update and the conflicts. The repair leaves one
//! deleted character as a marker. A device that syncs without the marker has missed the version, so its edits are applied to the previous
//! state and merged in the same way. A browser takes in no version while it has unsaved edits, so that the marker always tells whether an
//! edit was made before or after the version.

use std::collections::HashMap;

use db::conflicts::{Arrival, ConflictRow, MergeRecord, Spot};
use model::anchor::{IndexedText, Passage};
use model::conflict::ConflictKind;
use model::ids::ConflictId;
use model::picture::PictureMap;
use platform::clock::fresh_id;
use render::{MergedText, TextConflict};

use super::document::{Damaged, Document, random_client};
use super::lineage;
use super::merge::merge;
use super::scan::{UpdateScan, scan};

/// Marker clients have this bit above their 32 random ones, so that a room knows them without asking the database.
const MARKER_BIT: u64 = 1 << 32;

/// The most characters of the neighbour that an empty passage is anchored to.
const NEIGHBOUR_CHARS: usize = 32;

/// An accepted version on its way into a proposal.
#[derive(Clone, Debug)]
pub struct IncomingVersion {
    pub number: i32,
    /// The Yjs update from the previous version.
    pub update: Vec<u8>,
    pub previous_text: String,
    pub text: String,
    /// The pictures that the proposal and the version have replaced since the previous version.
    pub replaced: [PictureMap; 2],
}

/// The server's update, and what is stored with it.
pub struct Reconciled {
    pub update: Vec<u8>,
    pub record: MergeRecord,
}

/// The text from before an arrival, without and with an edit from a device that has missed it.
pub struct LateEdit {
    pub base: String,
    pub edited: String,
}

/// Returns the version's update together with the repair. The repair also leaves a marker, by which [`unseen_markers`] tells later.
pub fn merge_version(state: bytes::Bytes, version: &IncomingVersion) -> Result<Reconciled, Damaged> {
    let mut document = Document::open([state.as_ref()])?;
    let merged = render::merge_texts_with_pictures(&version.previous_text, &document.text()?, &version.text, version.replaced.each_ref());
    document.apply_all([version.update.as_slice()])?;
    let marker = unused_client(&document, MARKER_BIT);
    let mark = lineage::mark(&document.encoded()?, marker)?;
    document.apply_all([mark.as_slice()])?;
    let repair = repair(&mut document, &merged.text)?;
    let mut conflicts = anchor_conflicts(&mut document, merged, version.number, false)?;
    conflicts.extend(picture_conflicts(version.replaced.each_ref(), version.number));
    let record = MergeRecord { arrival: Some(Arrival { version: version.number, marker, state }), conflicts };
    Ok(Reconciled { update: merge(&[&version.update, &mark, &repair]).ok_or(Damaged)?, record })
}

/// Applies a sync step 2 to the text from before `arrival`. Returns `None` if it changes nothing there, or builds on later text.
pub fn replay_late_edit(arrival: &Arrival, update: &[u8]) -> Result<Option<LateEdit>, Damaged> {
    let mut past = Document::open([arrival.state.as_ref()])?;
    let base = past.text()?;
    if scan(update, |client| past.clock(client)).map_err(|_| Damaged)?.has_missing {
        return Ok(None);
    }
    past.apply_all([update])?;
    past.clean()?;
    let edited = past.text()?;
    Ok((edited != base).then_some(LateEdit { base, edited }))
}

/// Returns the repair for a sync step 2 from a device that has not seen `arrival`, or `None` if Yjs merges it rightly by itself.
pub fn merge_late_edit(state: &[u8], arrival: &Arrival, update: &[u8]) -> Result<Option<Reconciled>, Damaged> {
    let Some(LateEdit { base, edited }) = replay_late_edit(arrival, update)? else { return Ok(None) };
    let mut document = Document::open([state])?;
    let merged = render::merge_texts(&base, &edited, &document.text()?);
    document.apply_all([update])?;
    if merged.conflicts.is_empty() && merged.text == document.text()? {
        return Ok(None);
    }
    let update = repair(&mut document, &merged.text)?;
    let conflicts = anchor_conflicts(&mut document, merged, arrival.version, true)?;
    Ok(Some(Reconciled { update, record: MergeRecord { arrival: None, conflicts } }))
}

/// Returns the markers of a document that the sender of a sync step 2 has not seen. That message lists every deletion that it knows.
pub fn unseen_markers(document: &Document, step2: &UpdateScan<'_>) -> Vec<u64> {
    let is_marker = |client: &u64| client >> 32 == MARKER_BIT >> 32;
    let seen: Vec<u64> =
        step2.deletes.iter().map(|(client, _)| *client).filter(|client| is_marker(client) && document.clock(*client) > 0).collect();
    document.clocks().keys().copied().filter(|client| is_marker(client) && !seen.contains(client)).collect()
}

/// Anchors the conflicts of a merged text in the document that holds it.
pub fn anchor_conflicts(document: &mut Document, merged: MergedText, version: i32, offline: bool) -> Result<Vec<ConflictRow>, Damaged> {
    let MergedText { text, conflicts } = merged;
    let units = |bytes: usize| u32::try_from(text[..bytes].encode_utf16().count()).unwrap_or(u32::MAX);
    let index = IndexedText::new(&text);
    let mut groups = HashMap::new();
    let anchored = conflicts.into_iter().map(|TextConflict { kind, range, theirs, group }| {
        let (spot, from, to) = if !range.is_empty() {
            (Spot::Passage, range.start, range.end)
        } else if let Some(line) = text[range.end..].split_inclusive('\n').next() {
            (Spot::Before, range.end, range.end + line.chars().take(NEIGHBOUR_CHARS).map(char::len_utf8).sum::<usize>())
        } else {
            (Spot::After, range.end - text.chars().rev().take(NEIGHBOUR_CHARS).map(char::len_utf8).sum::<usize>(), range.end)
        };
        let (from, to) = (units(from), units(to));
        let range = document.anchor(&[(from, to)])?.pop().flatten();
        let passage = index.passage_at(from, to);
        let group = group.map(|group| *groups.entry(group).or_insert_with(fresh_id));
        Ok(ConflictRow { id: ConflictId(fresh_id()), version, kind, offline, theirs, range, passage, spot, is_picture: false, group })
    });
    anchored.collect()
}

/// Returns a conflict for each path that a proposal and a version gave different pictures. The path finds it in the text, without an anchor.
pub fn picture_conflicts([mine, theirs]: [&PictureMap; 2], version: i32) -> Vec<ConflictRow> {
    let rivals = theirs.iter().filter(|(path, theirs)| mine.get(*path).is_some_and(|mine| mine.url != theirs.url));
    let conflicts = rivals.map(|(path, theirs)| ConflictRow {
        id: ConflictId(fresh_id()),
        version,
        kind: ConflictKind::Edit,
        offline: false,
        theirs: theirs.url.clone(),
        range: None,
        passage: Passage { quote: path.clone(), ..Passage::default() },
        spot: Spot::Passage,
        is_picture: true,
        group: None,
    });
    conflicts.collect()
}

/// Changes a document's text and returns the update.
fn repair(document: &mut Document, text: &str) -> Result<Vec<u8>, Damaged> {
    let update = lineage::edit(&document.encoded()?, &render::narrow_edits(&document.text()?, text), unused_client(document, 0))?;
    document.apply_all([update.as_slice()])?;
    if document.text()? == text { Ok(update) } else { Err(Damaged) }
}

fn unused_client(document: &Document, bits: u64) -> u64 {
    loop {
        let client = random_client() | bits;
        if document.clock(client) == 0 {
            return client;
        }
    }
}
