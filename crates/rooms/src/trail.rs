//! A document's recent past, as a state and the updates after it. Recording costs a keystroke only a copy of its bytes.

use bytes::Bytes;

use super::document;
use super::document::{Damaged, Document};

/// A stretch ends when its updates outweigh its state by this much, so that encoding a new state stays rare.
const SLACK_BYTES: usize = 64 << 10;
/// The memory of an update beyond its bytes.
const UPDATE_OVERHEAD: usize = 40;

/// Updates are numbered from 0 in the order in which the room applied them.
pub struct Trail {
    current: Stretch,
    /// Finished stretches that somebody still needs.
    earlier: Vec<Stretch>,
}

struct Stretch {
    /// The number of the first update.
    first: usize,
    /// The document before it.
    state: Bytes,
    updates: Vec<Box<[u8]>>,
    bytes: usize,
}

impl Stretch {
    fn new(first: usize, state: Bytes) -> Self {
        Self { first, state, updates: Vec::new(), bytes: 0 }
    }

    fn end(&self) -> usize {
        self.first + self.updates.len()
    }

    fn contains(&self, number: usize) -> bool {
        (self.first..self.end()).contains(&number)
    }
}

impl Trail {
    pub fn new(state: Bytes) -> Self {
        Self { current: Stretch::new(0, state), earlier: Vec::new() }
    }

    /// Records an update that was just applied, and returns its number.
    pub fn push(&mut self, update: &[u8]) -> usize {
        self.current.updates.push(update.into());
        self.current.bytes += update.len() + UPDATE_OVERHEAD;
        self.current.end() - 1
    }

    /// Rebuilds the text from just before an update.
    pub fn text_before(&self, number: usize) -> Result<String, Damaged> {
        let stretch = self.earlier.iter().chain([&self.current]).find(|stretch| stretch.contains(number)).ok_or(Damaged)?;
        let past = document::new_doc(document::random_client());
        document::apply(&past, &stretch.state)?;
        for update in &stretch.updates[..number - stretch.first] {
            document::apply(&past, update)?;
        }
        document::text_of(&past)
    }

    /// Returns everything that it keeps, oldest first.
    pub fn updates(&self) -> impl Iterator<Item = &[u8]> {
        let stretches = self.earlier.iter().chain([&self.current]);
        stretches.flat_map(|stretch| std::iter::once(stretch.state.as_ref()).chain(stretch.updates.iter().map(AsRef::as_ref)))
    }

    pub fn is_long(&self) -> bool {
        self.current.bytes > self.current.state.len() + SLACK_BYTES
    }

    /// Goes on from the document's present state, and forgets the past except around the `needed` updates.
    pub fn shorten(&mut self, document: &mut Document, needed: &[usize]) -> Result<(), Damaged> {
        let next = Stretch::new(self.current.end(), document.encoded()?);
        self.earlier.push(std::mem::replace(&mut self.current, next));
        self.earlier.retain(|stretch| needed.iter().any(|number| stretch.contains(*number)));
        Ok(())
    }
}
