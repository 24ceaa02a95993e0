//! Carries ranges from one version of a text to another, so that a thread stays beside a passage that was rewritten or moved.
//!
//! Blocks are paired as in the rendered comparison ([`strands`]), and the source of each pair is compared by sentences and words
//! ([`rewrites`]). A sentence that stands exactly once in each text is followed wherever it is.

use std::ops::Range;

use self::direction::{Direction, Segment};
use crate::compare::strands;
use crate::diff::Hunk;
use crate::utf16::Utf16Offsets;

mod direction;
mod rewrites;
pub(crate) mod sentences;
mod tiling;

/// Where each passage of an old text is in a new text, and the reverse. Ranges are `(start, end)` in UTF-16 units.
#[derive(Debug)]
pub struct TextMap {
    forward: Direction,
    backward: Direction,
}

impl TextMap {
    /// Compares two texts, which takes about as long as their rendered comparison.
    pub fn between(old: &str, new: &str) -> Self {
        let (old_units, new_units) = (Utf16Offsets::new(old), Utf16Offsets::new(new));
        let units = |offsets: &Utf16Offsets<'_>, bytes: &Range<usize>| (offsets.at(bytes.start), offsets.at(bytes.end));
        let segment = |(strand, pair): (usize, Hunk)| Segment {
            from: units(&old_units, &pair.old),
            to: units(&new_units, &pair.new),
            strand,
            is_same: old[pair.old] == new[pair.new],
        };
        let strands = strands::between(old, new);
        let segments: Vec<Segment> = tiling::pairs(old, new, &strands).into_iter().map(segment).collect();
        let unique: Vec<Segment> = (strands.len()..).zip(sentences::unique(old, new)).map(segment).collect();
        let reversed = |all: &[Segment]| all.iter().map(|segment| Segment { from: segment.to, to: segment.from, ..*segment }).collect();
        let backward = Direction::new(reversed(&segments), old, &old_units).corrected(reversed(&unique));
        Self { forward: Direction::new(segments, new, &new_units).corrected(unique), backward }
    }

    /// Returns where a range of the old text is in the new one.
    ///
    /// Unchanged text shifts, and changed text widens to its replacement. Text inserted at an edge stays outside. Deleted text, and an
    /// empty range, give an empty range. Of a range that a move tore apart, the larger part is followed.
    pub fn carry(&self, range: (u32, u32)) -> (u32, u32) {
        self.forward.carry(range)
    }

    /// Like [`Self::carry`], from the new text to the old one.
    pub fn carry_back(&self, range: (u32, u32)) -> (u32, u32) {
        self.backward.carry(range)
    }

    /// Returns its size in memory, in bytes.
    pub fn weight(&self) -> u64 {
        (self.forward.weight() + self.backward.weight()) as u64
    }
}
