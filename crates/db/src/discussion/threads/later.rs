//! Threads and draft comments that came after a revision, and their move to the proposal that takes the later edits.

use model::anchor::{AnchorRange, Passage, Surroundings};
use model::ids::{ProposalId, ThreadId};
use sqlx::PgExecutor;
use sqlx::types::Json;

use crate::Writer;
use crate::answer_changes::ChosenChange;

/// A thread or anybody's draft comment, without its words.
pub struct LaterRow {
    pub id: ThreadId,
    /// `None` for a thread about the whole text.
    pub range: Option<AnchorRange>,
    pub passage: Passage,
    /// Whether it was started on a passage of a later text than the revision.
    pub is_new: bool,
    /// Whether it is a suggestion that was accepted after the revision.
    pub is_accepted: bool,
    pub has_disagreement: bool,
    /// What its Done answers carry, if one is unsent or was posted after the revision.
    pub done: Option<Vec<ChosenChange>>,
    /// The name of its starter, if it is blocking and was resolved on the strength of such a posted answer or acceptance. Whoever has
    /// approved the revision since has accepted it as it is.
    pub satisfied_objector: Option<String>,
}

/// Lists what was started on a later text than the revision, or was answered with Done or accepted since. Oldest first.
pub async fn list_after(db: impl PgExecutor<'_>, proposal: ProposalId, revision: i32) -> sqlx::Result<Vec<LaterRow>> {
    let query = sqlx::query_file!("src/discussion/threads/later.sql", proposal.0, revision);
    let rows = query.fetch_all(db).await?.into_iter().map(|row| LaterRow {
        id: ThreadId(row.id),
        range: row.start.zip(row.end).map(|(start, end)| AnchorRange { start, end }),
        passage: Passage { quote: row.quote, before: row.before, after: row.after, surroundings: row.surroundings.map(|json| json.0) },
        is_new: row.is_new,
        is_accepted: row.is_accepted,
        has_disagreement: row.has_disagreement,
        done: row.done.map(|answers| answers.0.concat()),
        satisfied_objector: row.satisfied_objector,
    });
    Ok(rows.collect())
}

/// Moves a thread or a draft comment to another proposal, with its draft replies and notifications. Without a `range` it keeps its anchors.
pub async fn move_to_proposal(db: &mut Writer, thread: ThreadId, to: ProposalId, range: Option<&AnchorRange>) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        with drafted as (
            update drafts set proposal = $2, revision = null,
                anchor_start = case when id = $1 then coalesce($3, anchor_start) end,
                anchor_end = case when id = $1 then coalesce($4, anchor_end) end
            where $1 in (id, thread)
        ),
        notified as (update inbox set proposal = $2 where thread = $1)
        update threads set proposal = $2, origin = $2, revision = null,
            anchor_start = coalesce($3, anchor_start), anchor_end = coalesce($4, anchor_end)
        where id = $1
        ",
        thread.0,
        to.0,
        range.map(|range| range.start.as_slice()),
        range.map(|range| range.end.as_slice()),
    );
    query.execute(&mut **db).await.map(drop)
}
