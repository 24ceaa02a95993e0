//! One direction of a text map: sorted segments, in which a range is looked up by bisection.

use std::collections::BTreeMap;

use crate::utf16::Utf16Offsets;

/// Parts of a range that land at most this far apart stay one range: a blank line and a list's marker fit between them.
const MAX_APART: u32 = 6;

/// A range of one text and what it is in the other.
#[derive(Clone, Copy, Debug)]
pub struct Segment {
    pub from: (u32, u32),
    pub to: (u32, u32),
    /// Segments of one strand have the same order in both texts.
    pub strand: usize,
    pub is_same: bool,
}

impl Segment {
    fn carry(&self, (start, end): (u32, u32)) -> (u32, u32) {
        let shift = |offset: u32| offset.clamp(self.from.0, self.from.1) - self.from.0 + self.to.0;
        if self.is_same { (shift(start), shift(end)) } else { self.to }
    }
}

#[derive(Debug)]
pub struct Direction {
    /// Ascending by `from`, which is never empty.
    segments: Box<[Segment]>,
    /// The target text's length.
    length: u32,
    /// The target's offsets that split a surrogate pair, ascending.
    inside_pairs: Box<[u32]>,
}

impl Direction {
    pub fn new(mut segments: Vec<Segment>, target: &str, units: &Utf16Offsets<'_>) -> Self {
        segments.retain(|segment| segment.from.0 < segment.from.1);
        segments.sort_by_key(|segment| segment.from);
        segments.dedup_by(|next, last| {
            let goes_on = last.is_same && next.is_same && (last.strand, last.from.1, last.to.1) == (next.strand, next.from.0, next.to.0);
            if goes_on {
                (last.from.1, last.to.1) = (next.from.1, next.to.1);
            }
            goes_on
        });
        let inside_pairs = target.bytes().enumerate().filter(|&(_, byte)| byte >= 0xf0).map(|(at, _)| units.at(at) + 1).collect();
        Self { segments: segments.into(), length: units.at(target.len()), inside_pairs }
    }

    /// Lays unchanged passages over the segments that lead somewhere else.
    pub fn corrected(self, mut passages: Vec<Segment>) -> Self {
        passages.retain(|passage| self.carry(passage.from) != passage.to);
        passages.sort_by_key(|passage| passage.from);
        let mut segments = passages.clone();
        for segment in &self.segments {
            let later = &passages[passages.partition_point(|passage| passage.from.1 <= segment.from.0)..];
            let covered = later.iter().map(|passage| passage.from).take_while(|from| from.0 < segment.from.1);
            let mut at = segment.from.0;
            for (start, end) in covered.chain([(segment.from.1, segment.from.1)]) {
                segments.extend((at < start).then(|| Segment { from: (at, start), to: segment.carry((at, start)), ..*segment }));
                at = end;
            }
        }
        segments.sort_by_key(|segment| segment.from);
        Self { segments: segments.into(), ..self }
    }

    pub fn weight(&self) -> usize {
        size_of::<Self>() + size_of_val(&*self.segments) + size_of_val(&*self.inside_pairs)
    }

    pub fn carry(&self, (start, end): (u32, u32)) -> (u32, u32) {
        let rest = &self.segments[self.segments.partition_point(|segment| segment.from.1 <= start)..];
        let splits = |offset: u32| u32::from(self.inside_pairs.binary_search(&offset).is_ok());
        let touched = &rest[..rest.partition_point(|segment| start < end && segment.from.0 < end)];
        if let Some((start, end)) = largest_part(touched, (start, end)) {
            return (start - splits(start), end + splits(end));
        }
        let spot = rest.first().map_or(self.length, |segment| segment.carry((start, start)).0);
        (spot - splits(spot), spot - splits(spot))
    }
}

/// Returns where most of a range went, or `None` if all of it was deleted.
fn largest_part(touched: &[Segment], range: (u32, u32)) -> Option<(u32, u32)> {
    let mut strands: BTreeMap<usize, ((u32, u32), u32)> = BTreeMap::new();
    for segment in touched.iter().filter(|segment| segment.to.0 < segment.to.1) {
        let carried = segment.carry(range);
        let (part, size) = strands.entry(segment.strand).or_insert((carried, 0));
        *part = (part.0.min(carried.0), part.1.max(carried.1));
        *size += segment.from.1.min(range.1).saturating_sub(segment.from.0.max(range.0));
    }
    let mut parts: Vec<_> = strands.into_values().collect();
    parts.sort_unstable();
    parts.dedup_by(|(next, added), (last, size)| {
        let adjoins = next.0 <= last.1 + MAX_APART;
        if adjoins {
            (last.1, *size) = (last.1.max(next.1), *size + *added);
        }
        adjoins
    });
    parts.into_iter().max_by_key(|&(_, size)| size).map(|(part, _)| part)
}
