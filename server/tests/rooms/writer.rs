//! A simulated writer that edits at full speed and tracks which edits were acknowledged.

use std::collections::BTreeSet;
use std::time::Duration;

use futures::FutureExt;
use model::ids::ProposalId;
use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use tokio_util::sync::CancellationToken;
use yrs::{Doc, GetString, Transact};

use crate::common::yjs::{Client, document};

/// The most marks that a writer keeps, so that the text does not grow for ever.
const MAX_MARKS: usize = 40;

/// An edit that inserts or removes a unique mark.
#[derive(Clone, Copy, Debug)]
enum Edit {
    Insert(usize),
    Delete(usize),
}

/// A writer, across all its connections.
pub struct Writer {
    pub proposal: ProposalId,
    pub token: String,
    doc: Doc,
    client: Option<Client>,
    address: String,
    rng: StdRng,
    /// All its edits, in order.
    edits: Vec<Edit>,
    /// This connection's frames, each with the number of edits made by then.
    frames: Vec<(u64, usize)>,
    /// The number of acknowledged edits.
    pub acknowledged: usize,
    /// The last text it saw before the server warned that further edits may be lost.
    durable_text: Option<String>,
}

impl Writer {
    pub fn new(proposal: ProposalId, token: String, seed: u64) -> Self {
        let (doc, rng) = (document(), StdRng::seed_from_u64(seed));
        let (edits, frames) = (Vec::new(), Vec::new());
        Self { proposal, token, doc, client: None, address: String::new(), rng, edits, frames, acknowledged: 0, durable_text: None }
    }

    /// Returns the prefix of its marks.
    pub fn name(&self) -> String {
        self.doc.client_id().get().to_string()
    }

    pub async fn connect(&mut self, address: &str) {
        self.address = format!("{address}/sync/{}?token={}&acks=1", self.proposal, self.token);
        self.reconnect().await;
    }

    /// Reconnects to the same server, keeping its document.
    pub async fn reconnect(&mut self) {
        self.frames.clear();
        self.client = Some(Client::connect(&self.address, self.doc.clone()).await);
    }

    pub fn client(&self) -> &Client {
        self.client.as_ref().expect("it has connected")
    }

    pub fn is_closed(&self) -> bool {
        self.client().closed.is_some()
    }

    pub fn close_code(&self) -> Option<u16> {
        self.client.as_ref()?.closed
    }

    pub fn edit_count(&self) -> usize {
        self.edits.len()
    }

    /// Returns whether all its edits are acknowledged.
    pub fn is_saved(&self) -> bool {
        self.acknowledged == self.edits.len()
    }

    pub fn text(&self) -> String {
        self.doc.get_or_insert_text("content").get_string(&self.doc.transact())
    }

    /// Processes the messages received so far.
    pub fn receive(&mut self) {
        let client = self.client.as_mut().expect("it has connected");
        // Cancel-safe: an incomplete message is read on the next call.
        while client.closed.is_none() {
            let sent = client.sent;
            if client.next().now_or_never().is_none() {
                break;
            }
            if client.sent > sent {
                // The reply to the server's sync step 1 contains all earlier edits.
                self.frames.push((client.sent, self.edits.len()));
            }
            if client.modes.last() == Some(&1) {
                self.durable_text.get_or_insert_with(|| client.text());
            } else if client.acked > 0 {
                // A warning outlasts its connection: a new server has those edits only when it has acknowledged the first frame.
                self.durable_text = None;
            }
        }
        let acknowledged = self.frames.iter().filter(|(frame, _)| *frame <= client.acked).map(|(_, edits)| *edits).max();
        self.acknowledged = self.acknowledged.max(acknowledged.unwrap_or(0));
        self.frames.retain(|(frame, _)| *frame > client.acked);
    }

    /// Processes received messages, and makes an edit once it has the text.
    pub async fn step(&mut self) {
        self.receive();
        let Some(mut client) = self.client.take() else { return };
        if client.closed.is_none() && client.step2_received > 0 && client.step1_received > 0 {
            self.edit(&mut client).await;
            self.frames.push((client.sent, self.edits.len()));
        }
        self.client = Some(client);
    }

    /// Writes until the connection ends, or until it is cancelled and everything is saved.
    pub async fn write_until(mut self, address: String, cancel: CancellationToken) -> Self {
        self.connect(&address).await;
        while !(self.is_closed() || cancel.is_cancelled() && self.is_saved()) {
            if cancel.is_cancelled() {
                self.receive();
            } else {
                self.step().await;
            }
            tokio::time::sleep(Duration::from_millis(self.rng.random_range(2..8))).await;
        }
        self
    }

    async fn edit(&mut self, client: &mut Client) {
        let text = client.text();
        let own: Vec<usize> = marks(&text, &self.name()).into_iter().collect();
        let number = self.edits.len();
        if own.len() > MAX_MARKS || (own.len() > 5 && self.rng.random_bool(0.3)) {
            let victim = own[self.rng.random_range(0..own.len())];
            let mark = mark(&self.name(), victim);
            let at = text.find(&mark).expect("it is there");
            self.edits.push(Edit::Delete(victim));
            // Marks are ASCII, so byte offsets equal UTF-16 offsets.
            client.delete(u32::try_from(at).unwrap(), u32::try_from(mark.len()).unwrap()).await;
        } else {
            let ends: Vec<usize> = std::iter::once(0).chain(text.match_indices('>').map(|(at, _)| at + 1)).collect();
            let at = ends[self.rng.random_range(0..ends.len())];
            self.edits.push(Edit::Insert(number));
            client.insert(u32::try_from(at).unwrap(), &mark(&self.name(), number)).await;
        }
    }

    /// Returns a lower bound on how many of another writer's edits it has seen.
    pub fn seen(&self, name: &str) -> usize {
        newest(&self.text(), name)
    }

    /// Like [`Self::seen`], but counts only edits seen before a warning that they may be lost.
    pub fn seen_durable(&self, name: &str) -> usize {
        self.durable_text.as_deref().map_or_else(|| self.seen(name), |text| newest(text, name))
    }

    /// Returns how many of its edits (at least `promised`) a stored text reflects, or `None` if no such prefix matches.
    pub fn stored_prefix(&self, stored: &str, promised: usize) -> Option<usize> {
        let stored = marks(stored, &self.name());
        let mut state = BTreeSet::new();
        for (done, edit) in self.edits.iter().enumerate() {
            if done >= promised && state == stored {
                return Some(done);
            }
            match edit {
                Edit::Insert(number) => state.insert(*number),
                Edit::Delete(number) => state.remove(number),
            };
        }
        (state == stored).then_some(self.edits.len())
    }

    /// Returns the marks that it has inserted and not deleted.
    pub fn marks(&self) -> Vec<String> {
        let mut state = BTreeSet::new();
        for edit in &self.edits {
            match edit {
                Edit::Insert(number) => state.insert(*number),
                Edit::Delete(number) => state.remove(number),
            };
        }
        state.into_iter().map(|number| mark(&self.name(), number)).collect()
    }
}

fn mark(name: &str, number: usize) -> String {
    format!("<{name}.{number}>")
}

/// Returns the numbers of a writer's marks in a text.
fn marks(text: &str, name: &str) -> BTreeSet<usize> {
    let start = format!("<{name}.");
    text.match_indices(&start).filter_map(|(at, _)| text[at + start.len()..].split_once('>')?.0.parse().ok()).collect()
}

/// Returns how many edits a writer had made when it inserted its newest mark in a text.
fn newest(text: &str, name: &str) -> usize {
    marks(text, name).last().map_or(0, |newest| newest + 1)
}
