//! Carries ranges from one version of a text to another, so that a thread stays beside a passage that was rewritten or moved.
//!
//! Blocks are paired as in the rendered comparison ([`strands`]), and the source of each pair is compared by sentences and words
//! ([`rewrites`]). A sentence that stands exactly once in each text is followed wherever it is, and so is a part of a diagram.

use std::ops::Range;

use self::direction::{Direction, Segment};
use crate::changes::diff::Hunk;
use crate::compare::strands;
use crate::drawings::diagrams::Diagrams;
use crate::drawings::diagrams::successors::Successors;
use crate::utf16::Utf16Offsets;

mod direction;
mod rewrites;
mod sentences;
mod tiling;

/// Where each passage of an old text is in a new text, and the reverse. Ranges are `(start, end)` in UTF-16 units.
#[derive(Debug)]
pub struct TextMap {
    forward: Direction,
    backward: Direction,
    forward_parts: Successors,
    backward_parts: Successors,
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
        let forward = Direction::new(segments, new, &new_units).corrected(unique);
        let (before, after) = ((&Diagrams::of(old), &old_units), (&Diagrams::of(new), &new_units));
        let forward_parts = Successors::new(before, after, |range| forward.carry(range));
        let backward_parts = Successors::new(after, before, |range| backward.carry(range));
        Self { forward, backward, forward_parts, backward_parts }
    }

    /// Returns where a range of the old text is in the new one.
    ///
    /// Unchanged text shifts, and changed text widens to its replacement. Text inserted at an edge stays outside. Deleted text, and an
    /// empty range, give an empty range. Of a range that a move tore apart, the larger part is followed.
    pub fn carry(&self, range: (u32, u32)) -> (u32, u32) {
        self.carry_part(range).unwrap_or_else(|| self.forward.carry(range))
    }

    /// Like [`Self::carry`], from the new text to the old one.
    pub fn carry_back(&self, range: (u32, u32)) -> (u32, u32) {
        self.carry_part_back(range).unwrap_or_else(|| self.backward.carry(range))
    }

    /// Like [`Self::carry`], but only for a range in a box, arrow or message of a diagram that both texts have.
    pub fn carry_part(&self, range: (u32, u32)) -> Option<(u32, u32)> {
        self.forward_parts.follow(range, self.forward.carry(range))
    }

    pub fn carry_part_back(&self, range: (u32, u32)) -> Option<(u32, u32)> {
        self.backward_parts.follow(range, self.backward.carry(range))
    }

    /// Returns its size in memory, in bytes.
    pub fn weight(&self) -> u64 {
        (self.forward.weight() + self.backward.weight() + self.forward_parts.weight() + self.backward_parts.weight()) as u64
    }
}
