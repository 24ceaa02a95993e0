//! Orders changes by when they were made: by the rows of the log that inserted their new words or deleted their old words.
//!
//! Each change is dated by the first and the last character of its words. Where compaction has removed the row, an insertion is dated by
//! the first edit of its Yjs client and then by its clock, and a deletion counts as oldest.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap};

use db::log::StoredUpdate;
use model::anchor::AnchorRange;
use model::ids::ProposalId;
use model::revision::ComparisonSide;
use rooms::document::{Damaged, Document};
use rooms::scan::{Id, scan};
use rooms::varint::Reader;

use super::ChangeList;
use crate::blocking::run_cpu;
use crate::{Error, Result, Service};

/// For some characters, the seq of the first row that inserts or deletes each, once that is found.
type Seqs = BTreeMap<Id, Option<i64>>;

impl Service {
    /// Returns the positions in `changes`, newest first. `anchors` are those of the changes' new words.
    pub(super) async fn newest_first(
        &self,
        proposal: ProposalId,
        list: &ChangeList,
        changes: &[usize],
        anchors: &[Option<AnchorRange>],
    ) -> Result<Vec<usize>> {
        if changes.len() < 2 {
            return Ok((0..changes.len()).collect());
        }
        let state = if let ComparisonSide::Version(number) = list.texts.old.side {
            db::versions::find_state(&self.db, self.proposal_context(proposal).await?.design, number).await?
        } else {
            db::revisions::find_by_number(&self.db, proposal, list.texts.revision).await?.map(|revision| revision.state)
        };
        let state = state.ok_or_else(|| Error::not_found("revision"))?;
        let log = db::log::list_updates(&self.db, proposal, 0, list.texts.new.live_seq.unwrap_or_default()).await?;
        let new: Vec<Vec<Id>> = anchors.iter().map(|range| ends(range.as_ref())).collect();
        let clients: Vec<u64> = new.iter().flatten().map(|(client, _)| *client).collect();
        let began = db::authors::list_by_clients(&self.db, proposal, &clients).await?;
        let began: HashMap<u64, i64> = began.into_iter().map(|known| (known.client, known.first_seq)).collect();
        let offsets: Vec<(u32, u32)> = changes.iter().map(|index| list.changes[*index].old).collect();
        let length = state.len() + log.iter().map(|row| row.bytes.len()).sum::<usize>();
        let order = run_cpu(length, move || {
            let anchors = Document::dormant(state)?.anchor(&offsets)?;
            let old: Vec<Vec<Id>> =
                anchors.iter().zip(&offsets).map(|(range, (from, to))| ends(range.as_ref().filter(|_| from < to))).collect();
            let (inserted, deleted) = find_rows(&log, &new, &old);
            let mut order = Vec::from_iter(0..new.len());
            order.sort_by_cached_key(|nth| {
                let typed = new[*nth].iter().filter_map(|id| Some((inserted[id].or(began.get(&id.0).copied())?, id.1)));
                Reverse(typed.chain(old[*nth].iter().filter_map(|id| Some((deleted[id]?, 0)))).max())
            });
            Ok::<_, Damaged>(order)
        });
        Ok(order.await??)
    }
}

/// Returns the ids of the characters that a range's anchors stick to.
fn ends(range: Option<&AnchorRange>) -> Vec<Id> {
    let id = |position: &Vec<u8>| {
        let mut reader = Reader::new(position);
        // Any other tag stands for the start or the end of the text.
        reader.byte().ok().filter(|tag| *tag == 0)?;
        Some((reader.number().ok()?, reader.number_u32().ok()?))
    };
    range.into_iter().flat_map(|range| [&range.start, &range.end]).filter_map(id).collect()
}

/// Finds the rows that insert the `new` characters, and those that delete the `old` characters.
fn find_rows(log: &[StoredUpdate], new: &[Vec<Id>], old: &[Vec<Id>]) -> (Seqs, Seqs) {
    let [mut inserted, mut deleted] = [new, old].map(|ids| ids.iter().flatten().map(|id| (*id, None)).collect::<Seqs>());
    for row in log {
        let Ok(update) = scan(&row.bytes, |_| 0) else { continue };
        let note = |seqs: &mut Seqs, client: u64, from: u32, to: u32| {
            for (_, seq) in seqs.range_mut((client, from)..(client, to)) {
                seq.get_or_insert(row.seq);
            }
        };
        for section in &update.sections {
            note(&mut inserted, section.client, section.clock, section.end);
        }
        for (client, runs) in &update.deletes {
            for (clock, length) in runs {
                note(&mut deleted, *client, *clock, clock + length);
            }
        }
    }
    (inserted, deleted)
}
