//! A text joined from parts of another, because whether a character is hidden depends on neighbours in other parts.

use std::ops::Range;

#[derive(Default)]
pub struct Joined {
    pub text: String,
    /// Each part's range in `text`, and in the text that it came from.
    parts: Vec<(Range<usize>, Range<usize>)>,
}

impl Joined {
    pub fn push(&mut self, part: &str, origin: Range<usize>) {
        if !part.is_empty() {
            self.parts.push((self.text.len()..self.text.len() + part.len(), origin));
            self.text.push_str(part);
        }
    }

    /// Returns where each part of a range came from. A part that differs in length from its origin maps to all of it.
    pub fn origins(&self, range: Range<usize>) -> impl Iterator<Item = Range<usize>> {
        let Range { start, end } = range;
        let first = self.parts.partition_point(|(own, _)| own.end <= start);
        self.parts[first..].iter().take_while(move |(own, _)| own.start < end).map(move |(own, origin)| {
            let shift = |at: usize| origin.start + at.clamp(own.start, own.end) - own.start;
            if own.len() == origin.len() { shift(start)..shift(end) } else { origin.clone() }
        })
    }
}
