//! Positions in a text.

use serde::Serialize;

/// A span of text, which may cover several lines.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Span {
    /// The start, as a byte offset into the whole text.
    pub from: usize,
    /// The end, exclusive.
    pub to: usize,
    /// The line of the start, counted from 1.
    pub line: usize,
    /// The column of the start, in characters counted from 1.
    pub column: usize,
}

impl Span {
    /// Returns the span of `text`, which starts here and has no line break.
    pub(crate) fn covering(self, text: &str) -> Self {
        Self { to: self.from + text.len(), ..self }
    }

    /// Returns the empty span just after `text`, which starts here.
    pub(crate) fn after(self, text: &str) -> Self {
        let from = self.from + text.len();
        Self { from, to: from, line: self.line, column: self.column + text.chars().count() }
    }
}
