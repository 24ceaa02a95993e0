//! The decision record: the votes, the gate and the open threads, with names as they are at the merge.

use db::decisions::NewDecision;
use db::threads::ThreadRow;
use model::decision::{OpenRisk, ThreadOutcome};
use model::ids::{RiskId, ThreadId};
use platform::clock::fresh_id;

use super::PreparedMerge;
use crate::Result;
use crate::change::Change;
use crate::discussion::threads::MAX_OPEN_THREADS;
use crate::discussion::threads::endings::load_endings;
use crate::review::decisions::disagreements;

/// Records the decision, with the threads that are open and what becomes of them.
pub(super) async fn decision(
    change: &mut Change,
    merge: &PreparedMerge,
    summary: &str,
    open: &[ThreadRow],
    outcomes: &[ThreadOutcome],
) -> Result<()> {
    let PreparedMerge { context, newest, gate_input, version } = merge;
    let mut authors = db::authors::list_up_to(&mut *change.tx, context.proposal, newest.seq).await?;
    let tokens = db::history::list_writing_tokens(&mut *change.tx, context.proposal).await?;
    for author in &mut authors {
        author.via = tokens.iter().find(|(account, _)| author.id == Some(*account)).map(|(_, via)| via.clone());
    }
    let suggesters = db::suggestions::list_credited(&mut *change.tx, context.proposal).await?;
    let mut awaited = db::review_requests::list_awaited(&mut *change.tx, context.proposal).await?;
    awaited.sort_unstable();
    let mut disagreements = disagreements::collect(&mut change.tx, (context.proposal, context.number), gate_input, change.at).await?;
    let rows = db::threads::list_by_proposal(&mut *change.tx, context.proposal, MAX_OPEN_THREADS).await?;
    let threads: Vec<ThreadId> = rows.iter().map(|row| row.id).collect();
    // A dismissed comment about the later edits has moved on with them.
    let has_moved = |thread| gate_input.facts.dismissed.iter().any(|one| one.thread == thread) && !threads.contains(&thread);
    disagreements.retain(|disagreement| !disagreement.thread.is_some_and(has_moved));
    for disagreement in &mut disagreements {
        // Its thread may also become a risk, which is retired by the thread's id.
        disagreement.id = RiskId(fresh_id());
    }
    let new = NewDecision {
        design: context.design,
        version: *version,
        proposal: context.proposal,
        revision: newest.number,
        why: &context.why,
        authors: &authors,
        suggesters: &suggesters,
        votes: &gate_input.votes(),
        gate: &gate_input.gate().requirements,
        practices: gate_input.facts.practices.as_deref().unwrap_or_default(),
        risks: &open.iter().map(risk).collect::<Vec<_>>(),
        summary,
        outcomes,
        disagreements: &disagreements,
        imported: None,
        awaited: &awaited,
        by: change.by.account,
        at: change.at,
    };
    db::decisions::insert(&mut change.tx, new).await?;
    let endings = load_endings(&mut change.tx, &threads).await?;
    Ok(db::decisions::save_resolved_threads(&mut change.tx, (context.design, *version), &endings, MAX_OPEN_THREADS).await?)
}

fn risk(thread: &ThreadRow) -> OpenRisk {
    OpenRisk { thread: thread.id, kind: thread.kind, quote: thread.passage.quote.clone(), by: thread.by.name.clone(), edits: Vec::new() }
}
