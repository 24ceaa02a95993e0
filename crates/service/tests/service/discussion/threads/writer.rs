//! A writer with their own replica, who sends each edit immediately but receives others' edits only on request.

use model::ids::{AccountId, ProposalId};
use proptest::sample::Index;
use rooms::{Rooms, ServerEdit, TextChange};
use yrs::undo::{Options, UndoManager};
use yrs::updates::decoder::Decode;
use yrs::{Doc, GetString, ReadTxn, Text, TextRef, Transact, Update};

pub struct Writer {
    account: AccountId,
    doc: Doc,
    text: TextRef,
    history: UndoManager<()>,
    clipboard: String,
}

impl Writer {
    pub fn new(account: AccountId, client: u32) -> Self {
        let doc = rooms::document::new_doc(u64::from(client));
        let text = doc.get_or_insert_text("content");
        // Each edit is its own undo step.
        let options = Options { capture_timeout_millis: 0, ..Options::default() };
        let mut history = UndoManager::with_options(options);
        history.expand_scope(&doc, &text);
        Self { account, doc, text, history, clipboard: String::new() }
    }

    /// Applies the server's current state.
    pub fn receive(&mut self, state: &[u8]) {
        let mut edit = self.doc.transact_mut_with("others");
        edit.apply_update(Update::decode_v1(state).unwrap()).unwrap();
    }

    /// Replaces a passage. Either side may be empty.
    pub fn write(&mut self, from: Index, length: usize, words: &str) -> Vec<u8> {
        let (from, to) = self.passage(from, length);
        self.replace(from, to, words)
    }

    /// Copies a passage, and deletes it if `cut` is set.
    pub fn copy(&mut self, from: Index, length: usize, cut: bool) -> Vec<u8> {
        let (from, to) = self.passage(from, length);
        self.clipboard = model::anchor::slice(&self.current_text(), from, to).unwrap().into();
        if cut { self.replace(from, to, "") } else { self.replace(from, from, "") }
    }

    pub fn paste(&mut self, at: Index) -> Vec<u8> {
        let (at, _) = self.passage(at, 0);
        let words = self.clipboard.clone();
        self.replace(at, at, &words)
    }

    pub fn undo(&mut self) -> Vec<u8> {
        let known = self.doc.transact().state_vector();
        self.history.undo_blocking();
        self.doc.transact().encode_diff_v1(&known)
    }

    pub async fn send(&self, rooms: &Rooms, proposal: ProposalId, update: Vec<u8>) {
        let edit = ServerEdit { account: Some(self.account), cause: None, change: TextChange::Update(update) };
        rooms.edit(proposal, edit).await.unwrap();
    }

    fn current_text(&self) -> String {
        self.text.get_string(&self.doc.transact())
    }

    /// Returns a range of their text, in UTF-16 units.
    fn passage(&self, from: Index, length: usize) -> (u32, u32) {
        passage(&self.current_text(), from, length)
    }

    fn replace(&mut self, from: u32, to: u32, words: &str) -> Vec<u8> {
        let mut edit = self.doc.transact_mut();
        if from < to {
            self.text.remove_range(&mut edit, from, to - from);
        }
        if !words.is_empty() {
            self.text.insert(&mut edit, from, words);
        }
        edit.encode_update_v1()
    }
}

/// Returns the range of up to `length` characters of a text, in UTF-16 units.
pub fn passage(text: &str, from: Index, length: usize) -> (u32, u32) {
    let characters: Vec<char> = text.chars().collect();
    let from = from.index(characters.len() + 1);
    let to = (from + length).min(characters.len());
    let units = |characters: &[char]| u32::try_from(characters.iter().map(|c| c.len_utf16()).sum::<usize>()).unwrap();
    (units(&characters[..from]), units(&characters[..to]))
}
