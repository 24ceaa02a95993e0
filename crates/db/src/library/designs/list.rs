//! Pagination of a team's designs, most recently changed first.

use model::design::{DesignFilter, DesignState};
use model::ids::{AccountId, DesignId, TeamId};
use model::proposal::ProposalState;
use sqlx::PgExecutor;
use time::OffsetDateTime;
use uuid::Uuid;

/// A design's position in the list, which also serves as the cursor for the next page.
pub struct DesignPosition {
    pub id: DesignId,
    pub changed: OffsetDateTime,
}

/// Lists the designs that match a filter, most recently changed first, after `after`. It ignores the filter's search words.
pub async fn list_recent(
    db: impl PgExecutor<'_>,
    team: TeamId,
    viewer: AccountId,
    filter: &DesignFilter,
    after: Option<(OffsetDateTime, Uuid)>,
    limit: i64,
    at: OffsetDateTime,
) -> sqlx::Result<Vec<DesignPosition>> {
    let (after_at, after_id) = after.unzip();
    // Walks the index in order and stops when the page is full. A very selective filter scans all of the team's designs,
    // about 20 ms for 10,000.
    let rows = sqlx::query!(
        "
        select designs.id, designs.changed_at
        from designs
        where designs.team = $1 and readable(designs, $12)
            and (designs.archived_at is not null) = $2
            and ($3::text is null or designs.state = $3)
            and ($4::uuid is null or designs.owner = $4)
            and ($5::text is null or $5 = (
                select proposals.state
                from proposals
                where proposals.design = designs.id and proposals.state in ('draft', 'in_review')
                order by proposals.number desc
                limit 1
            ))
            and (not $9 or designs.review_by < (select ($10::timestamptz at time zone usable_zone(time_zone))::date from teams where id = $1))
            and ($11::text is null or $11 = any(designs.labels))
            and ($6::timestamptz is null or (designs.changed_at, designs.id) < ($6, $7::uuid))
        order by designs.changed_at desc, designs.id desc
        limit $8
        ",
        team.0,
        filter.archived,
        filter.state.map(DesignState::as_str),
        filter.mine.then_some(viewer.0),
        filter.proposal.map(ProposalState::as_str),
        after_at,
        after_id,
        limit,
        filter.overdue,
        at,
        filter.label.as_deref(),
        viewer.0,
    )
    .fetch_all(db)
    .await?;
    Ok(rows.into_iter().map(|row| DesignPosition { id: DesignId(row.id), changed: row.changed_at }).collect())
}
