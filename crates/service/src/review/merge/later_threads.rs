//! The threads and draft comments that are about the edits after a revision. They follow those edits, and are no part of the decision.

use db::threads::LaterRow;
use model::anchor::IndexedText;
use model::ids::{ProposalId, ThreadId};
use rooms::document::{Damaged, Document};
use sqlx::PgConnection;

use super::revision_document;
use crate::Result;
use crate::blocking::run_cpu;
use crate::change::Change;

pub(super) struct LaterThread {
    pub id: ThreadId,
    /// Its range in the live text, unless its passage is gone.
    range: Option<(u32, u32)>,
}

/// Finds what was started since the revision on a passage that the revision lacks, and the suggestions that were accepted since.
pub(super) async fn find(db: &mut PgConnection, proposal: ProposalId, revision: i32, live: Document) -> Result<Vec<LaterThread>> {
    let rows = db::threads::list_after(&mut *db, proposal, revision).await?;
    if rows.is_empty() {
        return Ok(Vec::new());
    }
    let sent = revision_document(db, proposal, revision).await?;
    Ok(run_cpu(live.state_bound(), move || select(&rows, sent, live)).await??)
}

fn select(rows: &[LaterRow], mut sent: Document, mut live: Document) -> Result<Vec<LaterThread>, Damaged> {
    let (ranges, texts): (Vec<_>, _) = (rows.iter().map(|row| row.range.clone()).collect(), [sent.text()?, live.text()?]);
    let (sent_text, live_text) = (IndexedText::new(&texts[0]), IndexedText::new(&texts[1]));
    let resolved = rows.iter().zip(sent.resolve(&ranges)?).zip(live.resolve(&ranges)?);
    let later = resolved.filter_map(|((row, in_sent), in_live)| {
        let range = live_text.place(in_live, &row.passage).range();
        // Anchors that only the live text knows stand on words that were typed since, even if the revision has the same words elsewhere.
        let is_on_new_words = in_sent.is_none() && in_live.is_some();
        let is_on_changed_words = range.is_some() && sent_text.place(in_sent, &row.passage).unchanged().is_none();
        (row.is_accepted || is_on_new_words || is_on_changed_words).then_some(LaterThread { id: row.id, range })
    });
    Ok(later.collect())
}

/// Moves them to the proposal with this `state`, whose text equals the live text.
pub(super) async fn move_to(change: &mut Change, proposal: ProposalId, state: Vec<u8>, threads: Vec<LaterThread>) -> Result<()> {
    let offsets: Vec<(u32, u32)> = threads.iter().filter_map(|thread| thread.range).collect();
    let mut anchors = run_cpu(state.len(), move || Document::dormant(state)?.anchor(&offsets)).await??.into_iter();
    for LaterThread { id, range } in threads {
        let anchor = range.and_then(|_| anchors.next().flatten());
        db::threads::move_to_proposal(&mut change.tx, id, proposal, anchor.as_ref()).await?;
    }
    Ok(())
}
