//! What a run of deletions has removed from a text, and whether its author has only moved that text.

use std::ops::Range;

use model::timeline::DeletedText;
use render::deletion::{describe, still_missing};

use crate::document::{Damaged, Deletion, Document};
use crate::past_text::PastText;

/// About a sentence, in UTF-16 units. Less is a correction.
const LARGE: u32 = 80;
/// Half of a short text is large too, from this many units on.
const SMALLEST_HALF: u32 = 10;
/// So is a whole text, unless it is only a false start.
const SMALLEST_WHOLE: u32 = 3;
/// More bytes than one key inserts.
const SMALLEST_PASTE: usize = 5;

pub fn is_large(deleted: u32, length: u32) -> bool {
    deleted >= LARGE || (deleted >= SMALLEST_HALF && deleted * 2 >= length) || (deleted >= SMALLEST_WHOLE && deleted >= length)
}

/// The characters that one account has deleted, and how much that account has pasted since the first of them.
#[derive(Clone, Debug, Default)]
pub struct Removal {
    clocks: Vec<(u64, Range<u32>)>,
    /// In UTF-16 units.
    pub deleted: u32,
    /// In bytes.
    pasted: usize,
}

/// What a removal has turned out to be.
pub enum Outcome {
    Moved,
    Deleted(DeletedText),
}

impl Removal {
    pub fn add_deletion(&mut self, deletion: &Deletion) {
        self.clocks.extend_from_slice(&deletion.ranges);
        self.deleted += deletion.count();
    }

    /// Returns whether the insertion is a paste, and enough has been pasted that the removed text may be back.
    pub fn add_insertion(&mut self, bytes: usize) -> bool {
        if bytes < SMALLEST_PASTE {
            return false;
        }
        self.pasted += bytes;
        self.may_be_back()
    }

    fn may_be_back(&self) -> bool {
        self.pasted >= self.substantial_part()
    }

    /// Returns half of what was deleted, or the size of a large deletion if that is less.
    fn substantial_part(&self) -> usize {
        self.deleted.div_ceil(2).min(LARGE) as usize
    }

    /// Compares the text from before with the document. It was a move if most of it is back, and the rest would not be a large deletion.
    pub fn outcome(&self, before: &PastText, document: &mut Document) -> Result<Outcome, Damaged> {
        let mut passages = before.find(&self.clocks);
        if self.may_be_back() {
            let missing = still_missing(&before.text, &passages, &document.text()?);
            let missing_units = count_units(&before.text, &missing);
            if missing_units < self.substantial_part() {
                return Ok(Outcome::Moved);
            }
            // A few words may come back by chance.
            if count_units(&before.text, &passages) >= missing_units + self.substantial_part() {
                passages = missing;
            }
        }
        // PostgreSQL stores no U+0000, and a space keeps the offsets.
        Ok(Outcome::Deleted(describe(&before.text.replace('\0', " "), &passages)))
    }
}

fn count_units(text: &str, passages: &[Range<usize>]) -> usize {
    passages.iter().map(|passage| text[passage.clone()].encode_utf16().count()).sum()
}
