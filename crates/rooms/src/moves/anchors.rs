//! Checks a report against the text, and carries anchors along. A false report must not put a comment on other words.

use std::collections::HashSet;

use model::anchor::AnchorRange;
use yrs::updates::decoder::Decode;
use yrs::updates::encoder::Encode;
use yrs::{Assoc, ClientID, ID, StickyIndex};

use super::report::Run;
use super::{Letters, Report};
use crate::document::{Damaged, Document};
use crate::scan::Id;

/// A passage may be this much longer than twice its moved characters, for the margins of a list and for edits that came with the move.
const SLACK: usize = 20;

/// The parts of a report whose copy is known to read as its source did.
#[derive(Debug)]
pub struct CheckedMove {
    runs: Vec<Run>,
    /// The sources that are line ends.
    line_ends: HashSet<Id>,
}

impl CheckedMove {
    /// Returns `None` if a copy differs from its source.
    pub fn check(report: &Report, letters: &Letters<'_>) -> Option<Self> {
        let (mut runs, mut line_ends) = (Vec::<Run>::new(), HashSet::new());
        for run in &report.runs {
            let texts = letters.read(run.source, run.length).into_iter().zip(letters.read(run.copy, run.length));
            for ((source, copy), units) in run.pairs().zip(texts) {
                let (Some(old), Some(new)) = units else { continue };
                if old != new {
                    return None;
                }
                line_ends.extend((old == u16::from(b'\n')).then_some(source));
                let ends_at = |start: Id, length: u32, id: Id| (start.0, start.1 + length) == id;
                match runs.last_mut() {
                    Some(last) if ends_at(last.source, last.length, source) && ends_at(last.copy, last.length, copy) => last.length += 1,
                    _ => runs.push(Run { source, copy, length: 1 }),
                }
            }
        }
        Some(Self { runs, line_ends })
    }

    /// Returns where a passage is after the move, if its anchor must change.
    ///
    /// Only a passage's first and last letters are sure to be its own, because other text may have come between them. So a passage goes
    /// only with those letters.
    pub fn carry(&self, document: &mut Document, range: &AnchorRange) -> Result<Option<AnchorRange>, Damaged> {
        let (Some(start), Some(end)) = (id_of(&range.start), id_of(&range.end)) else { return Ok(None) };
        let Some(order) = document.order()? else { return Ok(None) };
        let (Some(from), Some(to)) = (order.place(start), order.place(end)) else { return Ok(None) };
        let is_inside = |id| order.place(id).is_some_and(|place| (from..=to).contains(&place));
        let overlaps = |run: &&Run| order.place(run.source) <= Some(to) && order.place(last_of(run.source, run)) >= Some(from);
        let mut taken: Vec<_> = self.runs.iter().filter(overlaps).flat_map(|run| run.pairs()).filter(|pair| is_inside(pair.0)).collect();
        taken.sort_by_cached_key(|(source, _)| order.place(*source));
        let landed: Vec<_> = self.runs.iter().filter(|run| is_inside(run.copy) && !is_inside(run.source)).collect();
        let has_taken_an_end = taken.first().is_some_and(|first| first.0 == start) || taken.last().is_some_and(|last| last.0 == end);
        if !has_taken_an_end && landed.is_empty() {
            return Ok(None);
        }
        let passage = Passage { start, end, has_start: length(document, start, start)? > 0, has_end: length(document, end, end)? > 0 };
        match (passage.has_start || passage.has_end, has_taken_an_end) {
            (false, true) => copy_of(document, &taken),
            (true, true) => self.parted(document, &passage, &taken),
            (true, false) => trimmed(document, &passage, &landed),
            (false, false) => Ok(None),
        }
    }

    /// The move has taken one end and left the other. Unless the parts are side by side again, the passage goes with the greater part.
    fn parted(&self, document: &mut Document, passage: &Passage, taken: &[(Id, Id)]) -> Result<Option<AnchorRange>, Damaged> {
        let (first, last) = if passage.has_end { (taken[0].1, passage.end) } else { (passage.start, taken[taken.len() - 1].1) };
        let rest = length(document, passage.start, passage.end)?;
        if (rest..=rest + taken.len()).contains(&length(document, first, last)?) {
            return Ok(Some(range_of(first, last)));
        }
        // The part gets a new end, which is most likely the passage's own on the line of the old end.
        let mut lines = taken.split(|(source, _)| self.line_ends.contains(source)).filter(|line| !line.is_empty());
        let line = if passage.has_end { lines.next() } else { lines.next_back() };
        line.filter(|_| taken.len() > rest).map_or(Ok(None), |line| copy_of(document, line))
    }
}

/// The first and last letters of a passage, and whether the text still shows each.
struct Passage {
    start: Id,
    end: Id,
    has_start: bool,
    has_end: bool,
}

/// Returns the range of some letters' copies, if those are in order and close together.
fn copy_of(document: &mut Document, taken: &[(Id, Id)]) -> Result<Option<AnchorRange>, Damaged> {
    let (first, last) = (taken[0].1, taken[taken.len() - 1].1);
    let is_in_order = document.order()?.is_some_and(|order| order.place(first) <= order.place(last));
    Ok((is_in_order && length(document, first, last)? <= 2 * taken.len() + SLACK).then(|| range_of(first, last)))
}

/// Returns a passage without the other text that has landed where its own first or last letters are deleted.
fn trimmed(document: &mut Document, passage: &Passage, landed: &[&Run]) -> Result<Option<AnchorRange>, Damaged> {
    let Some(old) = document.resolve(&[range_of(passage.start, passage.end)])?[0] else { return Ok(None) };
    let copies: Vec<_> = landed.iter().map(|run| range_of(run.copy, last_of(run.copy, run))).collect();
    let mut copies: Vec<(u32, u32)> = document.resolve(&copies)?.into_iter().flatten().collect();
    copies.sort_unstable();
    let from = copies.iter().fold(old.0, |from, copy| if !passage.has_start && copy.0 <= from { from.max(copy.1) } else { from });
    let to = copies.iter().rfold(old.1, |to, copy| if !passage.has_end && copy.1 >= to { to.min(copy.0) } else { to });
    Ok(if from < to && (from, to) != old { document.anchor(&[(from, to)])?.pop().flatten() } else { None })
}

/// Returns how much text is shown from one letter to another, in UTF-16 units.
fn length(document: &mut Document, first: Id, last: Id) -> Result<usize, Damaged> {
    Ok(document.resolve(&[range_of(first, last)])?[0].map_or(0, |(from, to)| (to - from) as usize))
}

/// Returns the last letter of a run's source or copy.
fn last_of((client, clock): Id, run: &Run) -> Id {
    (client, clock + run.length - 1)
}

fn id_of(position: &[u8]) -> Option<Id> {
    StickyIndex::decode_v1(position).ok()?.id().map(|id| (id.client.get(), id.clock))
}

fn range_of(first: Id, last: Id) -> AnchorRange {
    AnchorRange { start: position(first, Assoc::After), end: position(last, Assoc::Before) }
}

fn position((client, clock): Id, assoc: Assoc) -> Vec<u8> {
    StickyIndex::from_id(ID::new(ClientID::new(client), clock), assoc).encode_v1()
}
