//! Matches typed words as ranked search does, for a list that keeps its own order. Pure.

use super::marks::Marker;
use super::query::{Query, Word};

pub(crate) struct WordFilter(Query);

impl WordFilter {
    pub fn new(typed: &str) -> Self {
        Self(Query::parse(typed))
    }

    /// Whether it lets everything pass.
    pub fn is_empty(&self) -> bool {
        self.0.words.is_empty()
    }

    /// Returns letters that every matching ASCII text contains, by which the database leaves out most rows.
    pub fn required_letters(&self) -> Vec<&str> {
        self.0.words.iter().map(shared_start).collect()
    }

    /// Keeps the rows that have every word, and every phrase in quotation marks.
    pub fn retain<T>(&self, rows: &mut Vec<T>, text: fn(&T) -> &str) {
        let (Self(query), mut marker) = (self, Marker::new(&self.0));
        rows.retain(|row| {
            let found = marker.mark_title(text(row)).found;
            (0..query.words.len()).all(|place| found.words >> place & 1 == 1)
                && query.phrases.iter().enumerate().all(|(place, phrase)| !phrase.is_required || found.phrases >> place & 1 == 1)
        });
    }

    /// Returns a line as escaped HTML whose only element is `<mark>`.
    pub fn mark(&self, line: &str) -> String {
        Marker::new(&self.0).mark(line).to_html()
    }
}

/// Returns how all forms of a word begin. A stem's last letter may not be the word's, as in `retri` of “retry”.
fn shared_start(word: &Word) -> &str {
    let shared = |stem: &String| stem.bytes().zip(word.folded.bytes()).take_while(|(a, b)| a == b && a.is_ascii_lowercase()).count();
    let length = word.completions.iter().map(shared).fold(shared(&word.stem), usize::min);
    &word.folded[..length.saturating_sub(1)]
}
