//! The decision record: the votes, the gate and the open threads, with names as they are at the merge.

use std::collections::BTreeSet;

use db::decisions::NewDecision;
use db::threads::ThreadRow;
use model::decision::{OpenRisk, ThreadOutcome, Vote};

use super::PreparedMerge;
use crate::change::Change;
use crate::discussion::threads::MAX_OPEN_THREADS;
use crate::review::reviews::review_status;

/// Records the decision, with the threads that are open and what becomes of them.
pub(super) async fn decision(
    change: &mut Change,
    merge: &PreparedMerge,
    summary: &str,
    open: &[ThreadRow],
    outcomes: &[ThreadOutcome],
) -> sqlx::Result<()> {
    let PreparedMerge { context, newest, gate_input, version } = merge;
    let mut authors = db::authors::list_up_to(&mut *change.tx, context.proposal, newest.seq).await?;
    let tokens = db::history::list_writing_tokens(&mut *change.tx, context.proposal).await?;
    for author in &mut authors {
        author.via = tokens.iter().find(|(account, _)| author.id == Some(*account)).map(|(_, via)| via.clone());
    }
    let suggesters = db::suggestions::list_credited(&mut *change.tx, context.proposal).await?;
    let mut awaited = db::review_requests::list_awaited(&mut *change.tx, context.proposal).await?;
    awaited.sort_unstable();
    let new = NewDecision {
        design: context.design,
        version: *version,
        proposal: context.proposal,
        revision: newest.number,
        why: &context.why,
        authors: &authors,
        suggesters: &suggesters,
        votes: &votes(merge),
        gate: &gate_input.gate().requirements,
        practices: gate_input.facts.practices.as_deref().unwrap_or_default(),
        risks: &open.iter().map(risk).collect::<Vec<_>>(),
        summary,
        outcomes,
        imported: None,
        awaited: &awaited,
        by: change.by.account,
        at: change.at,
    };
    db::decisions::insert(&mut change.tx, new).await?;
    db::decisions::save_resolved_threads(&mut change.tx, context.design, *version, MAX_OPEN_THREADS).await
}

/// Returns every vote on every revision, oldest first, including those that did not count.
fn votes(merge: &PreparedMerge) -> Vec<Vote> {
    let covered = merge.gate_input.facts.coverage();
    let counted: BTreeSet<usize> = covered.iter().flat_map(|covered| covered.by.iter().copied()).collect();
    let reviews = merge.gate_input.reviews.iter().enumerate();
    reviews
        .map(|(index, review)| Vote {
            by: review.submitted.by.clone().via(review.via.clone()),
            revision: review.submitted.revision,
            verdict: review.submitted.verdict,
            summary: review.summary.clone(),
            at: review.at,
            counted: counted.contains(&index),
            standing: review_status(&merge.gate_input, index),
            carried_from: review.carried_from,
        })
        .collect()
}

fn risk(thread: &ThreadRow) -> OpenRisk {
    OpenRisk { thread: thread.id, kind: thread.kind, quote: thread.passage.quote.clone(), by: thread.by.name.clone(), edits: Vec::new() }
}
