//! Looks up where each word of a query occurs.

use std::collections::HashMap;

use db::ranking::{IndexPart, StemRange};

use super::query::{Prefix, Query, Word, is_number};
use super::shelf::Shelf;
use crate::{Result, Service};

/// The most postings of one stem in designs. Reading them takes about 10 ms.
pub(super) const MAX_POSTINGS: i32 = 30_000;

/// The most for a prefix, or in remarks. More would match nearly everything, and so tell little.
const MAX_LOOSE_POSTINGS: i32 = 3_000;

/// A design, or a remark on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Key {
    /// The index of its shelf.
    pub shelf: usize,
    pub number: i32,
    /// 0 for the design itself.
    pub remark: i32,
}

impl Key {
    pub fn is_design(self) -> bool {
        self.remark == 0
    }
}

/// How often a design or remark has a word.
#[derive(Clone, Copy, Default)]
pub(super) struct Occurrences {
    /// The count and the neighbours of its stem.
    pub whole: Option<(i16, i32)>,
    /// The count of the longer words that begin with it.
    pub longer: i32,
}

pub(super) type Matches = HashMap<Key, Occurrences>;

/// Where the words of a query occur.
pub(super) struct Lookup {
    /// One for each word.
    pub matches: Vec<Matches>,
    /// Whether some word has more postings than were read.
    pub is_cut: bool,
}

impl Service {
    /// A number that occurs as it was typed stops being a prefix.
    pub(super) async fn look_up(&self, shelves: &[Shelf], query: &mut Query) -> Result<Lookup> {
        let (mut owners, mut ranges) = (Vec::new(), Vec::new());
        for (index, word) in query.words.iter().enumerate() {
            let whole = [(IndexPart::Design, MAX_POSTINGS), (IndexPart::Remark, MAX_LOOSE_POSTINGS)];
            ranges.extend(whole.map(|(part, limit)| StemRange::only(part, &word.stem, limit)));
            owners.resize(ranges.len(), (index, true));
            ranges.extend(longer_words(word));
            owners.resize(ranges.len(), (index, false));
        }
        let mut matches = vec![Matches::new(); query.words.len()];
        let mut is_cut = false;
        for (place, shelf) in shelves.iter().enumerate() {
            let lists = self.read_postings(shelf, &ranges).await?;
            is_cut |= ranges.iter().zip(&lists).any(|(range, postings)| usize::try_from(range.limit) == Ok(postings.len()));
            for (&(word, is_whole), postings) in owners.iter().zip(lists) {
                matches[word].reserve(postings.len());
                for posting in postings {
                    let found = matches[word].entry(Key { shelf: place, number: posting.number, remark: posting.remark }).or_default();
                    if is_whole {
                        found.whole = Some((posting.count, posting.neighbours));
                    } else {
                        found.longer += i32::from(posting.count);
                    }
                }
            }
        }
        for (word, matches) in query.words.iter_mut().zip(&mut matches) {
            if is_number(&word.folded) && matches.values().any(|found| found.whole.is_some()) {
                word.prefix = Prefix::Never;
                matches.retain(|_, found| found.whole.is_some());
            }
        }
        Ok(Lookup { matches, is_cut })
    }
}

/// Titles have a range of their own, which no limit on the texts can cut short.
fn longer_words(word: &Word) -> Vec<StemRange> {
    let parts: &[IndexPart] = match word.prefix {
        Prefix::Never => &[],
        Prefix::InTitles => &[IndexPart::Title],
        Prefix::Unfinished | Prefix::Also => &[IndexPart::Title, IndexPart::Design, IndexPart::Remark],
    };
    // No stem has a space, so the first bound passes over only the word's own stem.
    let first = if word.stem == word.folded { format!("{} ", word.folded) } else { word.folded.clone() };
    let last = format!("{}{}", word.folded, char::MAX);
    let ranges = |&part: &IndexPart| {
        let limit = if part == IndexPart::Remark { MAX_LOOSE_POSTINGS / 3 } else { MAX_LOOSE_POSTINGS };
        let completions = word.completions.iter().map(move |stem| StemRange::only(part, stem, limit));
        completions.chain([StemRange { part, first: first.clone(), last: last.clone(), limit }])
    };
    parts.iter().flat_map(ranges).collect()
}
