//! The threads and draft comments that are about the edits after a revision. They follow those edits, and are no part of the decision.

use db::answer_changes::{ChosenChange, LEFT_OUT_OF};
use db::revisions::RevisionRow;
use db::threads::LaterRow;
use model::anchor::{AnchorRange, IndexedText};
use model::ids::{ProposalId, ThreadId};
use model::picture::PictureMap;
use render::{RangePair, Targets};
use rooms::document::{Damaged, Document};
use sqlx::PgConnection;

use super::later_fixes::{self, AnchoredText, RemovedWords};
use super::revision_document;
use crate::Result;
use crate::blocking::run_cpu;
use crate::change::Change;
use crate::discussion::threads::blocking::lapse_dismissals;

pub(super) struct LaterThread {
    pub id: ThreadId,
    /// Its range in the live text, unless its passage is gone.
    range: Option<(u32, u32)>,
    /// Who resolved this blocking comment of theirs because of the later edits.
    pub satisfied_objector: Option<String>,
    /// The later changes that its answers carry, each with its ranges in the revision and in the live text.
    carried: Vec<(ChosenChange, RangePair)>,
}

/// Finds what was started since the revision on a passage that the revision lacks, the suggestions that were accepted since, and the
/// comments whose Done has its fix in the later edits. `pictures` are those of the live text.
pub(super) async fn find(
    db: &mut PgConnection,
    proposal: ProposalId,
    newest: &RevisionRow,
    live: Document,
    pictures: PictureMap,
) -> Result<Vec<LaterThread>> {
    let rows = db::threads::list_after(&mut *db, proposal, newest.number).await?;
    if rows.is_empty() {
        return Ok(Vec::new());
    }
    let removed = later_fixes::load_removed(db, proposal, &rows).await?;
    let sent = revision_document(db, proposal, newest.number).await?;
    let targets = Targets { old_pictures: newest.pictures.0.clone(), pictures, ..Targets::default() };
    let revision = (proposal, newest.number);
    Ok(run_cpu(live.state_bound(), move || select(&rows, &removed, (revision, sent), live, &targets)).await??)
}

fn select(
    rows: &[LaterRow],
    removed: &RemovedWords,
    (revision, mut sent): ((ProposalId, i32), Document),
    mut live: Document,
    targets: &Targets,
) -> Result<Vec<LaterThread>, Damaged> {
    let nowhere = || AnchorRange { start: Vec::new(), end: Vec::new() };
    let ranges: Vec<AnchorRange> = rows.iter().map(|row| row.range.clone().unwrap_or_else(nowhere)).collect();
    let resolved = sent.resolve(&ranges)?.into_iter().zip(live.resolve(&ranges)?);
    let texts = [sent.text()?, live.text()?];
    let mut sent = AnchoredText { markdown: &texts[0], index: IndexedText::new(&texts[0]), document: sent };
    let mut live = AnchoredText { markdown: &texts[1], index: IndexedText::new(&texts[1]), document: live };
    let fixes = later_fixes::find(rows, removed, (revision, &mut sent), &mut live, targets)?;
    let later = rows.iter().zip(fixes).zip(resolved).filter_map(|((row, fix), (in_sent, in_live))| {
        let range = row.range.as_ref().and_then(|_| live.index.place(in_live, &row.passage).range());
        // Anchors that only the live text knows stand on words that were typed since, even if the revision has the same words elsewhere.
        let is_on_new_words = in_sent.is_none() && in_live.is_some();
        let is_on_changed_words = range.is_some() && sent.index.place(in_sent, &row.passage).unchanged().is_none();
        let is_on_later_words = row.is_new && (is_on_new_words || is_on_changed_words);
        // A comment on the later words was no objection to the revision.
        let satisfied_objector = row.satisfied_objector.clone().filter(|_| !is_on_later_words);
        // A disagreement with the revision belongs to its decision, unless an objector went ahead only because of the later fix.
        let follows_fix = !row.has_disagreement || satisfied_objector.is_some();
        let moves = is_on_later_words || (follows_fix && (row.is_accepted || fix.exists()));
        moves.then_some(LaterThread { id: row.id, range, satisfied_objector, carried: fix.carried })
    });
    Ok(later.collect())
}

/// Moves them to the proposal with this `state`, whose text equals the live text.
pub(super) async fn move_to(change: &mut Change, proposal: ProposalId, state: Vec<u8>, threads: Vec<LaterThread>) -> Result<()> {
    let ranges = |thread: &LaterThread| thread.range.into_iter().chain(thread.carried.iter().map(|(_, (_, new))| *new)).collect::<Vec<_>>();
    let offsets: Vec<(u32, u32)> = threads.iter().flat_map(ranges).collect();
    let mut anchors = run_cpu(state.len(), move || Document::dormant(state)?.anchor(&offsets)).await??.into_iter();
    for LaterThread { id, range, carried, .. } in threads {
        let anchor = range.and_then(|_| anchors.next().flatten());
        db::threads::move_to_proposal(&mut change.tx, id, proposal, anchor.as_ref()).await?;
        let mut moved = Vec::new();
        for (chosen, (old, (from, to))) in carried {
            let new = anchors.next().flatten().filter(|_| from < to).zip(chosen.new.as_ref().map(|(_, passage)| passage.clone()));
            // The version's text is the revision's, so a range of the one is a range of the other.
            moved.push((chosen, ChosenChange { proposal, revision: LEFT_OUT_OF, old, new }));
        }
        replace_carried(change, id, &moved).await?;
    }
    Ok(lapse_dismissals(change, proposal).await?)
}

/// Replaces the first change of each pair with the second, in all of a thread's answers.
async fn replace_carried(change: &mut Change, thread: ThreadId, pairs: &[(ChosenChange, ChosenChange)]) -> sqlx::Result<()> {
    if pairs.is_empty() {
        return Ok(());
    }
    for (answer, changes) in db::answer_changes::list_by_answer(&mut *change.tx, thread).await? {
        let replace = |chosen: ChosenChange| pairs.iter().find(|(old, _)| *old == chosen).map_or(chosen, |(_, new)| new.clone());
        db::answer_changes::replace(&mut change.tx, answer, &changes.into_iter().map(replace).collect::<Vec<_>>()).await?;
    }
    Ok(())
}
