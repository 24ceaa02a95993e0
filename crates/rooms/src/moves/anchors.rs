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

    /// Returns where a passage is now, if the move has taken both its ends or the greater part of it.
    ///
    /// A passage that stands on both sides of the moved text stays, because its comment may have been written between the cut and the paste.
    pub fn carry(&self, document: &mut Document, range: &AnchorRange) -> Result<Option<AnchorRange>, Damaged> {
        let (Some(start), Some(end)) = (id_of(&range.start), id_of(&range.end)) else { return Ok(None) };
        let Some(order) = document.order()? else { return Ok(None) };
        let (Some(from), Some(to)) = (order.place(start), order.place(end)) else { return Ok(None) };
        let overlaps =
            |run: &&Run| order.place(run.source) <= Some(to) && order.place((run.source.0, run.source.1 + run.length - 1)) >= Some(from);
        let placed = self
            .0
            .iter()
            .filter(overlaps)
            .flat_map(|run| run.pairs())
            .filter_map(|(source, copy)| Some((order.place(source)?, copy, source)));
        let inside: Vec<_> = placed.filter(|(place, ..)| (from..=to).contains(place)).collect();
        let (Some(first), Some(last)) = (inside.iter().min(), inside.iter().max()) else { return Ok(None) };
        let is_in_order = order.place(first.1) <= order.place(last.1);
        let moved = AnchorRange { start: position(first.1, Assoc::After), end: position(last.1, Assoc::Before) };
        let gap = AnchorRange { start: position(first.2, Assoc::After), end: position(last.2, Assoc::Before) };
        let [Some(left), Some(gap), Some(now)] = document.resolve(&[range.clone(), gap, moved.clone()])?[..] else { return Ok(None) };
        let count = u32::try_from(inside.len()).map_err(|_| Damaged)?;
        let stands_around = left.0 < gap.0 && gap.1 < left.1;
        let is_taken = (first.0, last.0) == (from, to) || (count > left.1 - left.0 && !stands_around);
        Ok((is_in_order && is_taken && now.1 - now.0 <= 2 * count + SLACK).then_some(moved))
    }
}

fn id_of(position: &[u8]) -> Option<Id> {
    StickyIndex::decode_v1(position).ok()?.id().map(|id| (id.client.get(), id.clock))
}

fn position((client, clock): Id, assoc: Assoc) -> Vec<u8> {
    StickyIndex::from_id(ID::new(ClientID::new(client), clock), assoc).encode_v1()
}
