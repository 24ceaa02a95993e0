//! Threads and draft comments that came after a revision, and their move to the proposal that takes the later edits.

use model::anchor::{AnchorRange, Passage, Surroundings};
use model::ids::{ProposalId, ThreadId};
use sqlx::PgExecutor;
use sqlx::types::Json;

use crate::Writer;

/// A thread or anybody's draft comment, without its words.
pub struct LaterRow {
    pub id: ThreadId,
    pub range: AnchorRange,
    pub passage: Passage,
    /// Whether it is a suggestion that was resolved by accepting it after the revision.
    pub is_accepted: bool,
}

/// Lists what was started on a passage of a later text than the revision, and the suggestions that were accepted since.
pub async fn list_after(db: impl PgExecutor<'_>, proposal: ProposalId, revision: i32) -> sqlx::Result<Vec<LaterRow>> {
    let query = sqlx::query!(
        r#"
        select found.id as "id!", found.anchor_start as "start!", found.anchor_end as "end!", found.quote as "quote!",
            found.quote_before as "before!", found.quote_after as "after!", found.surroundings as "surroundings: Json<Surroundings>",
            found.is_accepted as "is_accepted!"
        from revisions as sent
        cross join lateral (
            select id, anchor_start, anchor_end, quote, quote_before, quote_after, surroundings, revision, created_at,
                resolved_at is not null and exists (
                    select from landed where document = $1 and seq > sent.seq and starts_with(cause, 'suggestion ' || threads.id)
                ) as is_accepted
            from threads where proposal = $1
            union all
            select id, anchor_start, anchor_end, quote, quote_before, quote_after, surroundings, revision, created_at, false
            from drafts where proposal = $1
        ) as found
        where sent.proposal = $1 and sent.number = $2 and found.anchor_start is not null
            and (found.is_accepted or found.revision is null and found.created_at >= sent.created_at)
        "#,
        proposal.0,
        revision,
    );
    let rows = query.fetch_all(db).await?.into_iter().map(|row| LaterRow {
        id: ThreadId(row.id),
        range: AnchorRange { start: row.start, end: row.end },
        passage: Passage { quote: row.quote, before: row.before, after: row.after, surroundings: row.surroundings.map(|json| json.0) },
        is_accepted: row.is_accepted,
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
