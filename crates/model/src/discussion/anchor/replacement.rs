//! Finds what took a passage's place when no earlier text is there to compare with. The result is for display only.

use super::search::only;
use super::{IndexedText, Passage};

/// By how many bytes a rewrite can grow. Context that is further apart belongs to passages that were moved.
const MAX_GROWTH: usize = 1_000;

impl IndexedText<'_> {
    /// Returns what stands between the passage's context, or else in its `resolved` range, or else the spot where that has collapsed.
    pub fn find_replacement(&self, resolved: Option<(u32, u32)>, passage: &Passage) -> Option<(u32, u32)> {
        let is_own = |range: &(u32, u32)| !self.is_twin(*range, passage);
        self.between_context(passage).filter(is_own).or_else(|| match resolved? {
            (from, to) if from < to => self.slice(from, to).map(|_| (from, to)).filter(is_own),
            (spot, _) => self.spot_at(self.byte_offset(spot), passage),
        })
    }

    fn between_context(&self, Passage { quote, before, after, .. }: &Passage) -> Option<(u32, u32)> {
        let length = self.text.len();
        let head = if before.is_empty() { 0 } else { only(self.occurrences(before, 0..length))? };
        let start = head + before.len();
        let reach = length.min(start + quote.len() + MAX_GROWTH + after.len());
        // The two sides overlap if a deletion took a line break or a list's marker with it.
        let end = if after.is_empty() { Some(length).filter(|end| *end == reach) } else { only(self.occurrences(after, head..reach)) }?;
        Some(self.range_of(start.min(end)..end))
    }

    /// The words around the spot are not offered as a replacement, because they are just as often what a deletion has left.
    fn spot_at(&self, spot: usize, passage: &Passage) -> Option<(u32, u32)> {
        // Pasting over everything collapses all ranges at an edge, which says nothing of where they were.
        let is_at_edge = spot == 0 && !passage.before.is_empty() || spot == self.text.len() && !passage.after.is_empty();
        (!is_at_edge).then(|| self.range_of(spot..spot))
    }
}
