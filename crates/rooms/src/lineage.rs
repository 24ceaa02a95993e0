//! The chain of accepted versions. Version n+1 is version n plus one update, made by diffing the texts under a new client id.

use yrs::{Doc, ReadTxn, Text, Transact};

pub use super::document::{Damaged, random_client};
use super::document::{apply, encode, new_doc, text_of};
use super::scan::ROOT;

/// The step from one state to the next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VersionStep {
    /// The v1 update from the old state to the new state.
    pub update: Vec<u8>,
    /// The new state as a single v1 update.
    pub state: Vec<u8>,
}

/// Changes the text of `state` to `text`, using word-level edits by `client`. An empty `state` is the empty document.
pub fn advance(state: &[u8], text: &str, client: u64) -> Result<VersionStep, Damaged> {
    let doc = open(state, client)?;
    let update = apply_edits(&doc, &render::edits(&text_of(&doc)?, text));
    if text_of(&doc)? != text {
        return Err(Damaged);
    }
    Ok(VersionStep { update, state: encode(&doc)? })
}

/// Applies edits (in ascending order) to `state` as `client` and returns the update.
pub fn edit(state: &[u8], edits: &[render::Splice], client: u64) -> Result<Vec<u8>, Damaged> {
    Ok(apply_edits(&open(state, client)?, edits))
}

/// Returns an update by `client` that leaves only a deleted character.
pub fn mark(state: &[u8], client: u64) -> Result<Vec<u8>, Damaged> {
    let (insert, delete) =
        (render::Splice { at: 0, delete: 0, insert: " ".into() }, render::Splice { at: 0, delete: 1, insert: String::new() });
    // Edits are applied from the last to the first.
    edit(state, &[delete, insert], client)
}

pub fn text(state: &[u8]) -> Result<String, Damaged> {
    text_of(&open(state, random_client())?)
}

/// Returns the clients that have structs in a state.
pub fn clients(state: &[u8]) -> Result<Vec<u64>, Damaged> {
    let doc = open(state, random_client())?;
    let read = doc.transact();
    Ok(read.state_vector().iter().map(|(client, _)| client.get()).collect())
}

/// Returns a random client id that the state does not use. Reusing an id would make two different edits look identical.
pub fn unused_client(state: &[u8]) -> Result<u64, Damaged> {
    let used = clients(state)?;
    loop {
        let client = random_client();
        if !used.contains(&client) {
            return Ok(client);
        }
    }
}

/// Decodes a state into a document that `client` can edit.
fn open(state: &[u8], client: u64) -> Result<Doc, Damaged> {
    let doc = new_doc(client);
    if !state.is_empty() {
        apply(&doc, state)?;
    }
    Ok(doc)
}

/// Applies edits to a document and returns them as one update.
fn apply_edits(doc: &Doc, edits: &[render::Splice]) -> Vec<u8> {
    let content = doc.get_or_insert_text(ROOT);
    let mut edit = doc.transact_mut();
    // Work backwards so that earlier offsets, which refer to the old text, stay valid.
    for change in edits.iter().rev() {
        if change.delete > 0 {
            content.remove_range(&mut edit, change.at, change.delete);
        }
        if !change.insert.is_empty() {
            content.insert(&mut edit, change.at, &change.insert);
        }
    }
    edit.encode_update_v1()
}
