//! Checks a report against the text, and carries anchors along. A false report must not put a comment on other words.

use model::anchor::AnchorRange;
use yrs::updates::decoder::Decode;
use yrs::updates::encoder::Encode;
use yrs::{Assoc, ClientID, ID, StickyIndex};

use super::report::Run;
use super::{Letters, Report};
use crate::document::{Damaged, Document};
use crate::scan::Id;

/// A passage may be this much longer than twice its moved characters, for the margins of a list and for edits that came with the move.
const SLACK: u32 = 20;

/// The parts of a report whose copy is known to read as its source did.
#[derive(Debug)]
pub struct CheckedMove(Vec<Run>);

impl CheckedMove {
    /// Returns `None` if a copy differs from its source.
    pub fn check(report: &Report, letters: &Letters<'_>) -> Option<Self> {
        let mut runs: Vec<Run> = Vec::new();
        for run in &report.runs {
            let texts = letters.read(run.source, run.length).into_iter().zip(letters.read(run.copy, run.length));
            for ((source, copy), units) in run.pairs().zip(texts) {
                let (Some(old), Some(new)) = units else { continue };
                if old != new {
                    return None;
                }
                let ends_at = |start: Id, length: u32, id: Id| (start.0, start.1 + length) == id;
                match runs.last_mut() {
                    Some(last) if ends_at(last.source, last.length, source) && ends_at(last.copy, last.length, copy) => last.length += 1,
                    _ => runs.push(Run { source, copy, length: 1 }),
                }
            }
        }
        Some(Self(runs))
    }

    /// Returns where a passage is after the move, if its anchor must change.
    pub fn carry(&self, document: &mut Document, range: &AnchorRange) -> Result<Option<AnchorRange>, Damaged> {
        let (Some(start), Some(end)) = (id_of(&range.start), id_of(&range.end)) else { return Ok(None) };
        match self.taken(document, start, end)? {
            None => self.trimmed(document, start, end),
            taken => Ok(taken),
        }
    }

    /// Returns where a passage is now, if the move has taken it.
    ///
    /// Only a passage's first and last letters are sure to be its own, because other text may have come between them. So the passage goes
    /// with those letters, and with its greater part if a move parts them.
    fn taken(&self, document: &mut Document, start: Id, end: Id) -> Result<Option<AnchorRange>, Damaged> {
        let Some(order) = document.order()? else { return Ok(None) };
        let (Some(from), Some(to)) = (order.place(start), order.place(end)) else { return Ok(None) };
        let overlaps =
            |run: &&Run| order.place(run.source) <= Some(to) && order.place((run.source.0, run.source.1 + run.length - 1)) >= Some(from);
        let pairs = self.0.iter().filter(overlaps).flat_map(|run| run.pairs());
        let inside: Vec<(Id, Id)> = pairs.filter(|(source, _)| (Some(from)..=Some(to)).contains(&order.place(*source))).collect();
        let place = |(source, _): &&(Id, Id)| order.place(*source);
        let (Some(&(first, first_copy)), Some(&(last, last_copy))) = (inside.iter().min_by_key(place), inside.iter().max_by_key(place))
        else {
            return Ok(None);
        };
        let is_in_order = order.place(first_copy) <= order.place(last_copy);
        let moved = range_of(first_copy, last_copy);
        let ranges = [range_of(start, end), moved.clone(), range_of(start, start), range_of(end, end)];
        let lengths: Vec<_> = document.resolve(&ranges)?.iter().map(|found| found.map(|(from, to)| to - from)).collect();
        let [Some(rest), Some(now), Some(start_left), Some(end_left)] = lengths[..] else { return Ok(None) };
        let count = u32::try_from(inside.len()).map_err(|_| Damaged)?;
        let is_taken = (first == start || last == end) && (start_left + end_left == 0 || count > rest);
        Ok((is_in_order && is_taken && now <= 2 * count + SLACK).then_some(moved))
    }

    /// Returns a passage without the copies that have landed at its edges, where its own first or last letters are deleted.
    fn trimmed(&self, document: &mut Document, start: Id, end: Id) -> Result<Option<AnchorRange>, Damaged> {
        let Some(order) = document.order()? else { return Ok(None) };
        let inside = self.0.iter().filter(|run| (order.place(start)..=order.place(end)).contains(&order.place(run.copy)));
        let copies: Vec<_> = inside.map(|run| range_of(run.copy, (run.copy.0, run.copy.1 + run.length - 1))).collect();
        if copies.is_empty() {
            return Ok(None);
        }
        let [Some(passage), Some(first), Some(last)] =
            document.resolve(&[range_of(start, end), range_of(start, start), range_of(end, end)])?[..]
        else {
            return Ok(None);
        };
        let mut copies: Vec<(u32, u32)> = document.resolve(&copies)?.into_iter().flatten().collect();
        copies.sort_unstable();
        let (mut from, mut to) = passage;
        if first.0 == first.1 {
            from = copies.iter().fold(from, |from, copy| if copy.0 <= from { from.max(copy.1) } else { from });
        }
        if last.0 == last.1 {
            to = copies.iter().rfold(to, |to, copy| if copy.1 >= to { to.min(copy.0) } else { to });
        }
        if (from, to) == passage {
            Ok(None)
        } else if from < to {
            Ok(document.anchor(&[(from, to)])?.pop().flatten())
        } else {
            // A deleted letter is an empty range that nothing can land in.
            let deleted = if first.0 == first.1 { start } else { end };
            Ok(Some(range_of(deleted, deleted)))
        }
    }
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
