//! Conversion between Rust's byte offsets and JavaScript's UTF-16 offsets.

/// A lookup table of one text's offsets.
pub struct Utf16Index {
    /// For each byte, and for the end of the text, the number of UTF-16 units before its character.
    before: Vec<usize>,
}

impl Utf16Index {
    pub fn new(text: &str) -> Self {
        let mut before = Vec::with_capacity(text.len() + 1);
        let mut units = 0;
        for character in text.chars() {
            before.extend(std::iter::repeat_n(units, character.len_utf8()));
            units += character.len_utf16();
        }
        before.push(units);
        Self { before }
    }

    /// Converts a byte offset to a UTF-16 offset.
    pub fn to_utf16(&self, byte: usize) -> usize {
        self.before[byte]
    }

    /// Converts a UTF-16 offset to a byte offset, rounding up to a character boundary.
    pub fn to_byte(&self, at: usize) -> usize {
        self.before.partition_point(|before| *before < at).min(self.before.len() - 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn offsets_round_trip() {
        let text = "aü🦀b";
        let units = Utf16Index::new(text);
        for (byte, _) in text.char_indices().chain([(text.len(), ' ')]) {
            assert_eq!(units.to_utf16(byte), text[..byte].encode_utf16().count());
            assert_eq!(units.to_byte(units.to_utf16(byte)), byte);
        }
        assert_eq!((units.to_byte(3), units.to_byte(100)), (7, 8), "never inside a character or past the end");
    }
}
