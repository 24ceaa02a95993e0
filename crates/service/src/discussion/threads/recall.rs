//! Looks up passages that are gone in earlier states of a proposal's text, to learn which twins they had at the end.

use db::suggestions::EditRow;
use db::threads::ThreadRow;
use model::anchor::{AnchorRange, IndexedText, Passage, Placement};
use model::ids::{ProposalId, ThreadId};
use rooms::CommittedText;
use rooms::document::{Damaged, Document};

use crate::blocking::run_cpu;
use crate::{Result, Service};

/// How far to go back in the log. Each step rebuilds the document, so the steps are few and grow.
const EDITS_BACK: [i64; 8] = [1, 2, 3, 6, 20, 100, 500, 2_500];

/// The newest revisions, which stand in for the part of the log that has been compacted.
const MAX_REVISIONS: usize = 3;

/// A passage that is looked for by its anchors.
struct Recalled {
    range: AnchorRange,
    quote: String,
    /// The passage in the newest state in which the range was found to contain the quote.
    passage: Option<Passage>,
}

impl Recalled {
    fn new(range: &AnchorRange, quote: &str) -> Self {
        Self { range: range.clone(), quote: quote.into(), passage: None }
    }
}

impl Service {
    /// Returns whether the quote also stood elsewhere while a selection held it.
    pub(super) async fn had_twin(&self, proposal: ProposalId, seq: i64, selected: Option<AnchorRange>, quote: &str) -> Result<bool> {
        let wanted = selected.iter().map(|range| Recalled::new(range, quote)).collect();
        let recalled = self.recall(proposal, seq, wanted).await?;
        Ok(recalled.iter().any(|one| one.passage.as_ref().is_some_and(Passage::was_repeated)))
    }

    /// Renews and stores the surroundings of the threads that would be reattached. Returns whether there are any.
    pub(super) async fn renew_moved_threads(
        &self,
        proposal: ProposalId,
        live: &CommittedText,
        rows: &mut [ThreadRow],
        places: (&[Option<(u32, u32)>], &[Placement]),
    ) -> Result<bool> {
        let (mut moved, mut wanted) = (Vec::new(), Vec::new());
        for ((row, at), placement) in rows.iter_mut().zip(places.0).zip(places.1) {
            let is_moved = matches!(placement, Placement::Reattached { .. }) && at.is_none_or(|(from, to)| from == to);
            if let Some(range) = row.range.as_ref().filter(|_| is_moved && !row.draft && row.proposal.is_some()) {
                wanted.push(Recalled::new(range, &row.passage.quote));
                moved.push(row);
            }
        }
        for (row, last) in moved.iter_mut().zip(self.recall(proposal, live.seq, wanted).await?) {
            row.passage.renew(last.passage);
            db::threads::update_surroundings(&self.db, row).await?;
        }
        Ok(!moved.is_empty())
    }

    /// Renews and stores the surroundings of the suggested edits whose quote is in the text, but no longer between their anchors.
    pub(crate) async fn renew_lost_edits(
        &self,
        proposal: ProposalId,
        live: &CommittedText,
        edits: &mut [(ThreadId, EditRow)],
        resolved: &[Option<(u32, u32)>],
    ) -> Result<()> {
        let (text, mut lost, mut wanted) = (IndexedText::new(&live.text), Vec::new(), Vec::new());
        for ((thread, edit), at) in edits.iter_mut().zip(resolved) {
            let quote = edit.passage.quote.as_str();
            let is_anchored = quote.is_empty() || at.and_then(|(from, to)| text.slice(from, to)) == Some(quote);
            if !is_anchored && !edit.passage.is_renewed() && live.text.contains(quote) {
                wanted.push(Recalled::new(&edit.range, quote));
                lost.push((*thread, edit));
            }
        }
        for ((thread, edit), last) in lost.into_iter().zip(self.recall(proposal, live.seq, wanted).await?) {
            edit.passage.renew(last.passage);
            db::suggestions::update_surroundings(&self.db, thread, edit).await?;
        }
        Ok(())
    }

    /// Fills in the passages that can be found before `seq`.
    async fn recall(&self, proposal: ProposalId, seq: i64, mut wanted: Vec<Recalled>) -> Result<Vec<Recalled>> {
        for back in EDITS_BACK {
            if is_complete(&wanted) {
                return Ok(wanted);
            }
            let document = rooms::log::document_at(&mut *self.db.acquire().await?, proposal, (seq - back).max(0)).await?;
            let Some(document) = document else { break };
            wanted = find_in(document, wanted).await?;
            if back >= seq {
                break;
            }
        }
        for (number, _) in db::revisions::list_times(&self.db, proposal).await?.into_iter().rev().take(MAX_REVISIONS) {
            if is_complete(&wanted) {
                break;
            }
            if let Some(revision) = db::revisions::find_by_number(&self.db, proposal, number).await? {
                wanted = find_in(Document::dormant(revision.state)?, wanted).await?;
            }
        }
        Ok(wanted)
    }
}

fn is_complete(wanted: &[Recalled]) -> bool {
    wanted.iter().all(|one| one.passage.is_some())
}

async fn find_in(mut document: Document, mut wanted: Vec<Recalled>) -> Result<Vec<Recalled>> {
    let found = run_cpu(document.state_bound(), move || {
        let ranges: Vec<AnchorRange> = wanted.iter().map(|one| one.range.clone()).collect();
        let (text, resolved) = (document.text()?, document.resolve(&ranges)?);
        let text = IndexedText::new(&text);
        for (one, range) in wanted.iter_mut().zip(resolved).filter(|(one, _)| one.passage.is_none()) {
            let range = range.filter(|(from, to)| text.slice(*from, *to).is_some_and(|held| held.contains(&one.quote)));
            one.passage = range.map(|(from, to)| text.passage_at(from, to));
        }
        Ok::<_, Damaged>(wanted)
    });
    Ok(found.await??)
}
