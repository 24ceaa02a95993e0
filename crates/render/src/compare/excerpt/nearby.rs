//! The changed blocks near a passage, because a point is often answered in another paragraph of its section.

use std::cell::OnceCell;
use std::ops::Range;

use super::drawn::DrawnChanges;
use super::pairs::Pairs;
use super::pieces::Compared;
use super::units::{MAX_UNITS, Units};
use super::{cut, html};
use crate::changes::diff::Hunk;

/// More would bury the answer on the card.
const MAX_BLOCKS: usize = 3;

/// The changed blocks that are no point's passage.
pub struct FreeChanges<'t> {
    before: &'t Units<'t>,
    after: &'t Units<'t>,
    drawn: &'t DrawnChanges<'t>,
    /// Each with its HTML and, if that shows the whole change, its lines. Several points may share one block.
    all: Vec<(&'t Hunk, OnceCell<Written>)>,
}

type Written = Option<(String, Option<Hunk>)>;

impl<'t> FreeChanges<'t> {
    pub fn new(before: &'t Units<'t>, after: &'t Units<'t>, pairs: &'t Pairs, drawn: &'t DrawnChanges<'t>, points: &[Hunk]) -> Self {
        let is_free = |change: &&Hunk| !points.iter().any(|point| touches(change, point));
        Self { before, after, drawn, all: pairs.changed.iter().filter(is_free).map(|change| (change, OnceCell::new())).collect() }
    }

    /// Returns those of a `section` that are nearest to an offset and outside the lines that are `shown` already, in text order.
    pub fn near(&self, offset: usize, section: &Range<usize>, shown: &Hunk) -> impl Iterator<Item = &(String, Option<Hunk>)> {
        let is_inside = |new: &Range<usize>| new.end <= section.end && (section.start < new.end || section.start == 0);
        let mut found: Vec<_> =
            self.all.iter().filter(|(change, _)| is_inside(&change.new) && !touches(change, shown)).enumerate().collect();
        found.sort_by_key(|(_, (change, _))| {
            change.new.start.saturating_sub(shown.new.end.max(offset)) + offset.saturating_sub(change.new.end)
        });
        found.truncate(MAX_BLOCKS);
        found.sort_by_key(|(order, _)| *order);
        found.into_iter().filter_map(|(_, (change, written))| written.get_or_init(|| self.write(change)).as_ref())
    }

    fn write(&self, change: &Hunk) -> Written {
        if let Some((html, is_whole)) = self.drawn.list(change) {
            return Some((html, is_whole.then(|| change.clone())));
        }
        let blocks =
            |units: &Units<'t>, bytes: &Range<usize>| if bytes.is_empty() { Vec::new() } else { units.blocks(&units.touched(bytes)) };
        let (mut old, mut new) = (blocks(self.before, &change.old), blocks(self.after, &change.new));
        let is_cut = old.len().max(new.len()) > MAX_UNITS;
        old.truncate(MAX_UNITS);
        new.truncate(MAX_UNITS);
        let compared = Compared::new(&old, &new);
        let (all, _) = compared.pieces(&Hunk { old: 0..0, new: 0..0 });
        let kept = cut::shorten(&all, 0, (false, is_cut));
        let lines = (!is_cut && cut::is_whole(&all, &kept)).then(|| Hunk { old: self.before.lines(&old), new: self.after.lines(&new) });
        (compared.is_changed() && !kept.is_empty()).then(|| (html::write(&kept), lines))
    }
}

fn touches(change: &Hunk, other: &Hunk) -> bool {
    let overlap = |one: &Range<usize>, other: &Range<usize>| one.start.max(other.start) < one.end.min(other.end);
    overlap(&change.old, &other.old) || overlap(&change.new, &other.new)
}
