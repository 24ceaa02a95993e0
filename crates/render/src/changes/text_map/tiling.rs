//! Gives every byte of two texts a counterpart in the other, also those between the paired blocks.

use std::ops::Range;

use super::rewrites;
use crate::changes::diff::Hunk;
use crate::compare::strands::Strand;

/// Returns pairs of byte ranges, each with the index of its strand. A pair is either the same text or a replacement.
pub fn pairs(old: &str, new: &str, strands: &[Strand]) -> Vec<(usize, Hunk)> {
    let (old_side, new_side) = (Side::new(old, strands, |whole| &whole.old), Side::new(new, strands, |whole| &whole.new));
    let mut all = Vec::new();
    for (index, Strand { whole, pairs }) in strands.iter().enumerate() {
        let end = Hunk { old: whole.old.end..whole.old.end, new: whole.new.end..whole.new.end };
        let (mut found, mut at) = (Vec::new(), (whole.old.start, whole.new.start));
        for pair in pairs.iter().chain([&end]) {
            let (before, old_others) = old_side.stretches(at.0..pair.old.start, index);
            let (after, new_others) = new_side.stretches(at.1..pair.new.start, index);
            found.extend(old_others.into_iter().map(|old| Hunk { old, new: after.start..after.start }));
            found.extend(new_others.into_iter().map(|new| Hunk { old: before.start..before.start, new }));
            rewrites::compare(old, new, Hunk { old: before, new: after }, &mut found);
            rewrites::compare(old, new, pair.clone(), &mut found);
            at = (pair.old.end, pair.new.end);
        }
        all.extend(found.into_iter().map(|pair| (index, pair)));
    }
    all
}

/// One of the two texts.
struct Side<'a> {
    text: &'a str,
    /// The range and index of each strand that moved, ascending.
    moves: Vec<(Range<usize>, usize)>,
}

impl<'a> Side<'a> {
    fn new(text: &'a str, strands: &[Strand], range: fn(&Hunk) -> &Range<usize>) -> Self {
        let mut moves: Vec<_> = strands.iter().enumerate().skip(1).map(|(index, strand)| (range(&strand.whole).clone(), index)).collect();
        moves.sort_by_key(|(range, _)| (range.start, std::cmp::Reverse(range.end)));
        Self { text, moves }
    }

    /// Cuts what moved out of a strand's gap. Returns the stretch with the most text, and the others.
    fn stretches(&self, gap: Range<usize>, strand: usize) -> (Range<usize>, Vec<Range<usize>>) {
        let later = &self.moves[self.moves.partition_point(|(range, _)| range.start < gap.start)..];
        let (mut at, mut stretches) = (gap.start, Vec::new());
        for (moved, index) in later.iter().take_while(|(range, _)| range.start < gap.end) {
            if *index != strand && at <= moved.start && moved.end <= gap.end {
                stretches.push(at..moved.start);
                at = moved.end;
            }
        }
        let mut longest = at..gap.end;
        for stretch in &mut stretches {
            if self.text[stretch.clone()].trim().len() > self.text[longest.clone()].trim().len() {
                std::mem::swap(stretch, &mut longest);
            }
        }
        (longest, stretches)
    }
}
