//! Stops the merge of a revision that lacks the fix for which a blocking comment was resolved.
//!
//! An open blocking comment needs no such rule, because the gate is evaluated before any thread moves.

use db::answer_changes::{AnswerRow, ChosenChange};
use db::context::ProposalContext;
use db::threads::LaterRow;
use model::anchor::IndexedText;
use model::ids::{ProposalId, ThreadId};
use rooms::document::{Damaged, Document};
use sqlx::PgConnection;

use super::later_threads::LaterThread;
use super::revision_document;
use crate::Result;
use crate::blocking::run_cpu;

/// Says why the revision cannot be merged. The fix can be among the later edits that `moving` would follow, or can have been undone.
pub(super) async fn find_obstacle(
    db: &mut PgConnection,
    context: &ProposalContext,
    revision: i32,
    moving: &[LaterThread],
) -> Result<Option<String>> {
    let name = match moving.iter().find_map(|thread| thread.satisfied_objector.clone()) {
        Some(name) => Some(name),
        None => find_by_stored_fix(db, context.proposal, revision).await?,
    };
    let Some(name) = name else { return Ok(None) };
    let blocks = db::policies::find_by_design(db, context.design).await?.policy.threads_block;
    Ok(blocks.then(|| {
        format!(
            "{name}’s blocking comment was resolved with a change that revision {revision} lacks. Send the change as a new revision, or \
             ask {name} to approve revision {revision} without it."
        )
    }))
}

/// Returns who resolved their blocking comment after an accepted suggestion, or after a Done that carries a change which the revision
/// lacks. Both are stored, so they are known also once the live text has lost the fix. A change in the comment's own passage is not stored.
async fn find_by_stored_fix(db: &mut PgConnection, proposal: ProposalId, revision: i32) -> Result<Option<String>> {
    let mut rows = db::threads::list_after(&mut *db, proposal, revision).await?;
    rows.retain(|row| row.satisfied_objector.is_some());
    if rows.is_empty() {
        return Ok(None);
    }
    let threads: Vec<ThreadId> = rows.iter().map(|row| row.id).collect();
    let answers = db::answer_changes::list(&mut *db, &threads, None).await?;
    let sent = revision_document(db, proposal, revision).await?;
    Ok(run_cpu(sent.state_bound(), move || select(rows, &answers, (proposal, revision), sent)).await??)
}

fn select(
    rows: Vec<LaterRow>,
    answers: &[AnswerRow],
    (proposal, revision): (ProposalId, i32),
    mut sent: Document,
) -> Result<Option<String>, Damaged> {
    let markdown = sent.text()?;
    let text = IndexedText::new(&markdown);
    for row in rows {
        // A comment on the later words was no objection to the revision.
        if let Some(range) = row.range.as_ref().filter(|_| row.is_new) {
            let resolved = sent.resolve(std::slice::from_ref(range))?.pop().flatten();
            if resolved.is_none() || text.place(resolved, &row.passage).unchanged().is_none() {
                continue;
            }
        }
        let standing = answers.iter().filter(|answer| answer.thread == row.id && !answer.is_replaced);
        let carried: Vec<&ChosenChange> =
            standing.flat_map(|answer| answer.changes.iter()).filter(|one| one.proposal == proposal).collect();
        let new_words: Vec<_> = carried.iter().filter_map(|one| one.new.as_ref().map(|(range, _)| range.clone())).collect();
        // Anchors that the revision does not know stand on words that were typed since.
        if row.is_accepted || carried.iter().any(|one| one.revision == revision) || sent.resolve(&new_words)?.contains(&None) {
            return Ok(row.satisfied_objector);
        }
    }
    Ok(None)
}
