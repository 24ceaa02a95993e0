//! A text without its white space, in which a passage is the same however it is wrapped, indented or quoted.

use std::ops::Range;

use super::Passage;
use super::outline::Outline;
use super::search::{MAX_CANDIDATES, occurrences};

/// Offsets are bytes of [`Self::text`], unless they are called source offsets.
pub(super) struct Compact {
    pub text: String,
    pub outline: Outline,
    /// The offset and the source offset of each word.
    words: Vec<(usize, usize)>,
    source_len: usize,
}

impl Compact {
    pub fn new(source: &str) -> Self {
        let (mut text, mut words, mut outline) = (String::with_capacity(source.len()), Vec::new(), Outline::default());
        let mut line_end = 0;
        for line in source.split_inclusive('\n') {
            line_end += line.len();
            let (content, start) = (line.trim_start_matches(|letter: char| letter.is_whitespace() || letter == '>'), text.len());
            let mut at = line_end - content.len();
            for piece in content.split_inclusive(char::is_whitespace) {
                let word = piece.trim_end();
                if !word.is_empty() {
                    words.push((text.len(), at));
                    text.push_str(word);
                }
                at += piece.len();
            }
            outline.add_line(line, content.trim_end(), &text, start);
        }
        Self { text, outline, words, source_len: source.len() }
    }

    /// Converts a source offset.
    pub fn offset(&self, source: usize) -> usize {
        let next = self.words.partition_point(|(_, start)| *start <= source);
        let end = self.words.get(next).map_or(self.text.len(), |(at, _)| *at);
        next.checked_sub(1).map_or(0, |word| end.min(self.words[word].0 + source - self.words[word].1))
    }

    /// Returns the source range of the white space at an offset, which is empty inside a word.
    pub fn gap(&self, at: usize) -> Range<usize> {
        let next = self.words.partition_point(|(start, _)| *start < at);
        let start = next.checked_sub(1).map_or(0, |word| self.words[word].1 + at - self.words[word].0);
        match self.words.get(next) {
            Some(&(offset, source)) if offset == at => start..source,
            None if at == self.text.len() => start..self.source_len,
            _ => start..start,
        }
    }

    /// Returns the first places of `needle`.
    pub fn find(&self, needle: &str) -> impl Iterator<Item = usize> {
        occurrences(&self.text, needle, 0..self.text.len()).take(MAX_CANDIDATES)
    }
}

/// A passage with its context, as a text of its own.
pub(super) struct CompactPassage {
    pub source: String,
    pub compact: Compact,
    /// The quote's range in the compact text.
    pub range: Range<usize>,
}

impl CompactPassage {
    pub fn new(Passage { quote, before, after, .. }: &Passage) -> Self {
        let source = [before.as_str(), quote, after].concat();
        let compact = Compact::new(&source);
        Self { range: compact.offset(before.len())..compact.offset(before.len() + quote.len()), source, compact }
    }

    pub fn before(&self) -> &str {
        &self.compact.text[..self.range.start]
    }

    pub fn quote(&self) -> &str {
        &self.compact.text[self.range.clone()]
    }

    pub fn after(&self) -> &str {
        &self.compact.text[self.range.end..]
    }
}
