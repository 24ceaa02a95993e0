//! All anchors in a proposal's live text: those of threads, of suggested edits, and of everybody's drafts.

use model::anchor::AnchorRange;
use model::ids::{ProposalId, TeamId};
use sqlx::PgExecutor;
use sqlx::types::Json;

/// Lists each range once.
pub async fn list(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Vec<AnchorRange>> {
    let query = sqlx::query!(
        r#"
        select anchor_start, anchor_end, null::jsonb as "drafted: Json<AnchorRange>" from threads where proposal = $1
        union select anchor_start, anchor_end, null from drafts where proposal = $1
        union select anchor_start, anchor_end, null from suggested_edits where thread in (select id from threads where proposal = $1)
        union select null, null, edit -> 'range' from drafts, jsonb_array_elements(edits) as edit where proposal = $1
        "#,
        proposal.0,
    );
    let rows = query.fetch_all(db).await?.into_iter();
    let ranges = rows.filter_map(|row| {
        row.anchor_start.zip(row.anchor_end).map(|(start, end)| AnchorRange { start, end }).or(row.drafted.map(|range| range.0))
    });
    Ok(ranges.collect())
}

/// Replaces a range wherever it is still stored, and returns the proposal's team. Quotes stay as they were written.
pub async fn replace(db: impl PgExecutor<'_>, proposal: ProposalId, old: &AnchorRange, new: &AnchorRange) -> sqlx::Result<Option<TeamId>> {
    let query = sqlx::query_scalar!(
        "
        with moved_threads as (
            update threads set anchor_start = $4, anchor_end = $5, detached = false where proposal = $1 and anchor_start = $2 and anchor_end = $3
        ), moved_edits as (
            update suggested_edits set anchor_start = $4, anchor_end = $5
            where thread in (select id from threads where proposal = $1) and anchor_start = $2 and anchor_end = $3
        ), moved_drafts as (
            update drafts
            set anchor_start = case when (anchor_start, anchor_end) = ($2, $3) then $4 else anchor_start end,
                anchor_end = case when (anchor_start, anchor_end) = ($2, $3) then $5 else anchor_end end,
                edits = coalesce((
                    select jsonb_agg(case when edit -> 'range' = $6 then jsonb_set(edit, '{range}', $7) else edit end order by nth)
                    from jsonb_array_elements(edits) with ordinality as listed (edit, nth)
                ), edits)
            where proposal = $1
                and ((anchor_start, anchor_end) = ($2, $3) or exists (select from jsonb_array_elements(edits) as edit where edit -> 'range' = $6))
        )
        select team from documents where id = $1
        ",
        proposal.0,
        old.start,
        old.end,
        new.start,
        new.end,
        Json(old) as _,
        Json(new) as _,
    );
    Ok(query.fetch_optional(db).await?.map(TeamId))
}
