//! Converts byte offsets to UTF-16 offsets: browsers and Yjs count UTF-16 units, Rust and the parser count bytes.

use std::ops::Range;

/// Bytes between two stored counts, and so the most that a lookup reads.
const STEP: usize = 64;

/// A text's UTF-16 offsets, looked up in constant time.
pub struct Utf16Offsets<'a> {
    bytes: &'a [u8],
    /// Units in the first `n * STEP` bytes.
    counts: Vec<u32>,
}

impl<'a> Utf16Offsets<'a> {
    pub fn new(text: &'a str) -> Self {
        let bytes = text.as_bytes();
        let mut counts = Vec::with_capacity(bytes.len() / STEP + 1);
        let mut seen = 0;
        for chunk in bytes.chunks(STEP) {
            counts.push(seen);
            seen += count(chunk);
        }
        counts.push(seen);
        Self { bytes, counts }
    }

    /// Returns the UTF-16 offset of a byte offset on a character boundary.
    pub fn at(&self, byte: usize) -> u32 {
        let block = byte / STEP;
        self.counts[block] + count(&self.bytes[block * STEP..byte])
    }

    /// Returns the bytes of a UTF-16 range, cut to the text and moved to character boundaries.
    pub fn byte_range(&self, (start, end): (u32, u32)) -> Range<usize> {
        self.byte(start)..self.byte(end.max(start))
    }

    fn byte(&self, offset: u32) -> usize {
        let block = self.counts.partition_point(|&seen| seen <= offset) - 1;
        let mut seen = self.counts[block];
        let is_past = |&at: &usize| {
            seen += count(&self.bytes[at..=at]);
            seen > offset
        };
        (block * STEP..self.bytes.len()).find(is_past).unwrap_or(self.bytes.len())
    }
}

/// Counts the UTF-16 units in UTF-8 bytes: one per character, two for a four-byte character.
fn count(bytes: &[u8]) -> u32 {
    bytes.iter().map(|&byte| u32::from(byte & 0xc0 != 0x80) + u32::from(byte >= 0xf0)).sum()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::Utf16Offsets;

    proptest! {
        #[test]
        fn offsets_match_utf16_at_every_character_boundary(text in ".{0,300}") {
            let units = Utf16Offsets::new(&text);
            for (at, _) in text.char_indices().chain([(text.len(), ' ')]) {
                prop_assert_eq!(units.at(at) as usize, text[..at].encode_utf16().count());
                prop_assert_eq!(units.byte(units.at(at)), at);
            }
        }
    }
}
