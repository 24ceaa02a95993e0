//! The words that one text changes in another, sentence by sentence. Only what a reader sees counts: wrapping, padding, list numbers,
//! emphasis, split paragraphs and moved passages change no word.

use model::why::Piece;

use self::sides::Side;
pub(crate) use self::sides::split as split_into_sentences;
use crate::{TextMap, tree};

mod changes;
mod groups;
mod pieces;
mod sides;

/// More changes than this are a rewrite, which nobody follows sentence by sentence.
const MAX_CHANGES: usize = 1_000;

/// Changed words that stand close together. Ranges are UTF-16 offsets.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WordChange {
    pub old: ChangedWords,
    pub new: ChangedWords,
    pub pieces: Vec<Piece>,
}

/// One side of a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ChangedWords {
    /// Empty if only the other side has words.
    pub exact: (u32, u32),
    /// With one more word of the sentence at each end. Empty if the other side has whole sentences instead.
    pub phrase: (u32, u32),
}

#[derive(Debug)]
pub struct Rewording {
    map: TextMap,
    /// In the order of the new text.
    pub changes: Vec<WordChange>,
}

impl Rewording {
    pub fn between(old: &str, new: &str) -> Self {
        let (map, before, after) = (TextMap::between(old, new), tree::build(old).blocks, tree::build(new).blocks);
        let (old, new) = (Side::new(old, &before), Side::new(new, &after));
        let mut changes = changes::of(&groups::between(&old, &new, &map), &old, &new);
        changes.sort_by_key(|change| (change.new.exact, change.old.exact));
        changes.truncate(MAX_CHANGES);
        Self { map, changes }
    }

    /// Returns where a range of the old text is in the new one. A deleted range goes to the change that deleted it.
    pub fn carry(&self, range: (u32, u32)) -> (u32, u32) {
        let carried = self.map.carry(range);
        let deletes = |WordChange { old, new, .. }: &&WordChange| {
            carried.0 == carried.1 || (new.exact.0 == new.exact.1 && old.exact.0 <= range.0 && range.1 <= old.exact.1)
        };
        self.changes_in(range).find(deletes).map_or(carried, |change| change.new.phrase)
    }

    /// Returns whether it changes any word in a range of the old text.
    pub fn touches(&self, range: (u32, u32)) -> bool {
        self.changes_in(range).next().is_some()
    }

    fn changes_in(&self, (from, to): (u32, u32)) -> impl Iterator<Item = &WordChange> {
        self.changes.iter().filter(move |change| change.old.exact.0 < to && from < change.old.exact.1)
    }

    /// Returns about its size in memory, in bytes.
    pub fn weight(&self) -> u64 {
        self.map.weight() + (self.changes.len() * pieces::MAX_CHARS) as u64
    }
}

/// Returns the UTF-16 ranges of a text's sentences, in order. A table row counts as one, and so does a line of code.
pub fn sentence_ranges(markdown: &str) -> Vec<(u32, u32)> {
    let blocks = tree::build(markdown).blocks;
    let side = Side::new(markdown, &blocks);
    side.sentences.iter().map(|sentence| side.units_of(sentence)).collect()
}
