//! Checks a report against the text, and carries anchors along. A false report must not put a comment on other words.

use std::collections::BTreeMap;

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
pub struct CheckedMove {
    runs: Vec<Run>,
    /// The mover's clocks.
    seen: BTreeMap<u64, u32>,
}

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
        Some(Self { runs, seen: report.seen.clone() })
    }

    /// Returns where a passage is now, if the move has taken both its ends or the greater part of it.
    ///
    /// A passage that stands on both sides of the moved text stays, because its comment may have been written between the cut and the paste.
    pub fn carry(&self, document: &mut Document, range: &AnchorRange) -> Result<Option<AnchorRange>, Damaged> {
        let (Some(start), Some(end)) = (id_of(&range.start), id_of(&range.end)) else { return Ok(None) };
        let Some(order) = document.order()? else { return Ok(None) };
        let (Some(from), Some(to)) = (order.place(start), order.place(end)) else { return Ok(None) };
        let overlaps =
            |run: &&Run| order.place(run.source) <= Some(to) && order.place((run.source.0, run.source.1 + run.length - 1)) >= Some(from);
        let pairs = self.runs.iter().filter(overlaps).flat_map(|run| run.pairs());
        let inside: Vec<(Id, Id)> = pairs.filter(|(source, _)| (Some(from)..=Some(to)).contains(&order.place(*source))).collect();
        let place = |(source, _): &&(Id, Id)| order.place(*source);
        let (Some(&(first, first_copy)), Some(&(last, last_copy))) = (inside.iter().min_by_key(place), inside.iter().max_by_key(place))
        else {
            return Ok(None);
        };
        let is_in_order = order.place(first_copy) <= order.place(last_copy);
        // Letters that the mover had not seen were not left behind on purpose, and their writer's page moves them next.
        let unseen = order.count_newer(start, end, &self.seen).unwrap_or(0);
        let moved = range_of(first_copy, last_copy);
        let ranges = [range.clone(), range_of(first, last), moved.clone()];
        let [Some((rest_from, rest_to)), Some((gap_from, gap_to)), Some((now_from, now_to))] = document.resolve(&ranges)?[..] else {
            return Ok(None);
        };
        let count = u32::try_from(inside.len()).map_err(|_| Damaged)?;
        let stands_around = rest_from < gap_from && gap_to < rest_to;
        let is_taken = (first, last) == (start, end) || (count > (rest_to - rest_from).saturating_sub(unseen) && !stands_around);
        Ok((is_in_order && is_taken && now_to - now_from <= 2 * count + SLACK).then_some(moved))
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
