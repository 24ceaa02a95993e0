//! Chooses the gap and marker before each unit of the merged text, where it may have a neighbour that it has in neither side.

use super::rows::Row;
use super::side::RunPart;
use super::units::{Kind, PADDING, Unit};
use super::{BASE, MINE, THEIRS, Texts, winner};

/// What precedes a unit in one text, once the deleted units are left out.
#[derive(Clone, Copy)]
struct Lead<'a> {
    gap: &'a str,
    /// The unit whose marker it has.
    marked: &'a Unit<'a>,
    /// The index of the unit before it.
    previous: usize,
    opens_block: bool,
}

pub struct Leads<'a> {
    texts: Texts<'a>,
    /// For each unit of each text, whether it is in the merged text or in a conflict.
    kept: [Vec<bool>; 3],
}

impl<'a> Leads<'a> {
    pub fn new<'r>(texts: Texts<'a>, kept_rows: impl Iterator<Item = &'r Row>) -> Self {
        let mut kept = texts.map(|units| vec![false; units.len()]);
        for (text, index) in kept_rows.flat_map(|row| row.units.into_iter().enumerate()) {
            if let Some(index) = index {
                kept[text][index] = true;
            }
        }
        Self { texts, kept }
    }

    /// Returns the gap and marker between two rows. With `only`, that side decides if they are its neighbours.
    pub fn between(&self, previous: &Row, row: &Row, only: Option<usize>) -> (&'a str, &'a str) {
        let (gap, marker) = self.choose(previous, row, only);
        // Chinese and Japanese put no space after a stop, but the unit that now comes before may have no stop.
        // Words outside the cells of an HTML table can also follow a tag without a space.
        let is_words = |unit: &Unit<'_>| unit.kind == Kind::Sentence || unit.body.starts_with(char::is_alphanumeric);
        let needs_space = [MINE, THEIRS].into_iter().filter_map(|side| row.unit(self.texts, side)).any(is_words);
        (if gap.is_empty() && needs_space && self.ends_in_word(previous, only) { " " } else { gap }, marker)
    }

    /// Returns whether a row ends in a letter or digit: as this side has it, or else as it is merged.
    fn ends_in_word(&self, row: &Row, only: Option<usize>) -> bool {
        let ends = [BASE, MINE, THEIRS].map(|text| row.unit(self.texts, text).map(|unit| unit.body.ends_with(char::is_alphanumeric)));
        only.and_then(|side| ends[side]).or_else(|| ends[winner(ends[BASE], ends[MINE], ends[THEIRS])?]).unwrap_or(true)
    }

    fn choose(&self, previous: &Row, row: &Row, only: Option<usize>) -> (&'a str, &'a str) {
        if [previous, row].iter().all(|row| row.unit(self.texts, BASE).is_some_and(|unit| unit.kind == Kind::Edge)) {
            return (PADDING, "");
        }
        let own_marker = only.filter(|_| row.has_rival_markers).and_then(|side| row.unit(self.texts, side)).map(|unit| unit.marker);
        let only =
            only.filter(|side| row.units[*side].is_some_and(|index| Some(self.lead(*side, index).previous) == previous.units[*side]));
        let lead = |text: usize| {
            let index = row.units[text].filter(|_| only.is_none_or(|side| side == text))?;
            let lead = self.lead(text, index);
            // A unit no longer opens its block if a later one has moved before it.
            let overtaker = previous.unit(self.texts, text).filter(|unit| lead.opens_block && unit.block == self.texts[text][index].block);
            Some(overtaker.map_or(lead, |unit| Lead { gap: unit.gap, opens_block: false, ..lead }))
        };
        let leads = [lead(BASE), lead(MINE), lead(THEIRS)];
        let (mut chosen, marker) = match leads {
            [Some(base), Some(mine), Some(theirs)] => {
                let [old, my, their] = [base, mine, theirs].map(|lead| lead.marked);
                let side = winner(old.marker, my.marker, their.marker).or_else(|| winner(old.shape(), my.shape(), their.shape()));
                let gap = winner(base.gap, mine.gap, theirs.gap).and_then(|side| leads[side]).unwrap_or(wider(mine, theirs));
                (gap, if side == Some(THEIRS) { their.marker } else { my.marker })
            }
            [_, Some(lead), _] | [_, None, Some(lead)] => (lead, lead.marked.marker),
            [_, None, None] => return ("", ""),
        };
        let marker = own_marker.unwrap_or(marker);
        let neighbour = |side: usize| leads[side].filter(|lead| Some(lead.previous) == previous.units[side]);
        match (neighbour(MINE), neighbour(THEIRS)) {
            (Some(_), Some(_)) => {}
            (Some(lead), None) | (None, Some(lead)) => chosen = wider(chosen, lead),
            (None, None) => return self.between_strangers(previous, row, chosen, marker),
        }
        (chosen.gap, if chosen.gap.contains('\n') { marker } else { "" })
    }

    /// Keeps two units that never met from running into each other, unless both sides began the same block with them.
    fn between_strangers(&self, previous: &Row, row: &Row, lead: Lead<'a>, marker: &'a str) -> (&'a str, &'a str) {
        let Some((side, index)) = [MINE, THEIRS].into_iter().find_map(|side| Some((side, previous.units[side]?))) else {
            return (lead.gap, marker);
        };
        let tail =
            |row: &Row| row.parts.into_iter().flatten().find(|part| matches!(part, RunPart::Tail(_))).filter(|_| row.units[BASE].is_none());
        if tail(previous).is_some() && tail(row).is_some() {
            let next = &self.texts[side][index + 1];
            return (next.gap, if next.kind == Kind::Sentence { next.marker } else { marker });
        }
        let can_continue =
            matches!(self.texts[side][index].kind, Kind::Sentence | Kind::Item | Kind::HtmlRow) || lead.marked.kind == Kind::HtmlRow;
        let shares_block = |text: usize| Some(previous.unit(self.texts, text)?.block == row.unit(self.texts, text)?.block);
        let are_apart = [BASE, MINE, THEIRS].into_iter().filter_map(shares_block).max() == Some(false);
        let needed = if lead.opens_block || are_apart { 2 } else { usize::from(!can_continue) };
        (if line_ends(lead.gap) < needed && lead.marked.kind != Kind::Edge { PADDING } else { lead.gap }, marker)
    }

    /// A unit that is now the first of its paragraph or block takes over the opening.
    fn lead(&self, text: usize, index: usize) -> Lead<'a> {
        let (units, unit) = (self.texts[text], &self.texts[text][index]);
        let previous = self.kept[text][..index].iter().rposition(|kept| *kept).unwrap_or(0);
        let marked = if unit.kind == Kind::Sentence && previous < unit.leaf { &units[unit.leaf] } else { unit };
        let opens_block = previous < unit.block;
        Lead { gap: if opens_block { units[unit.block].gap } else { marked.gap }, marked, previous, opens_block }
    }
}

/// Returns the lead with more line ends, or the first.
fn wider<'a>(one: Lead<'a>, other: Lead<'a>) -> Lead<'a> {
    if line_ends(other.gap) > line_ends(one.gap) { other } else { one }
}

fn line_ends(gap: &str) -> usize {
    gap.matches('\n').count()
}
