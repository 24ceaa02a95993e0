//! Chooses and orders the designs of a team's page.

use model::design::DesignState;
use model::ids::{AccountId, TeamId};
use model::listing::{ListQuery, StatusFilter};
use model::proposal::ProposalState;
use sqlx::PgExecutor;
use time::OffsetDateTime;
use uuid::Uuid;

pub struct Browse<'a> {
    pub team: TeamId,
    pub viewer: AccountId,
    /// Its words and its cursor are ignored.
    pub query: &'a ListQuery,
    /// The designs that pass the query's status by an open proposal.
    pub by_proposal: &'a [Uuid],
    pub at: OffsetDateTime,
}

/// What a design is sorted by, which also serves as the cursor for the next page.
pub struct SortKey {
    pub number: i32,
    pub active_at: OffsetDateTime,
    /// In lower case. Empty unless the list is sorted by title.
    pub title: String,
}

/// Lists the matching designs after `after`, with the number of those on all pages.
pub async fn list_matching(
    db: impl PgExecutor<'_>,
    browse: &Browse<'_>,
    after: Option<&SortKey>,
    limit: Option<i64>,
) -> sqlx::Result<(Vec<(Uuid, SortKey)>, i64)> {
    let ListQuery { filter, status, sort, .. } = browse.query;
    let rows = sqlx::query_file!(
        "src/library/designs/browse.sql",
        browse.team.0,
        browse.viewer.0,
        sort.unwrap_or_default().as_str(),
        filter.archived,
        filter.state.map(DesignState::as_str),
        filter.proposal.map(ProposalState::as_str),
        filter.label.as_deref(),
        filter.mine,
        filter.overdue,
        browse.at,
        status.map(StatusFilter::as_str),
        browse.by_proposal,
        after.map(|key| key.number),
        after.map(|key| key.active_at),
        after.map(|key| key.title.as_str()),
        limit,
    )
    .fetch_all(db)
    .await?;
    let total = rows.first().map_or(0, |row| row.total);
    Ok((rows.into_iter().map(|row| (row.id, SortKey { number: row.number, active_at: row.active_at, title: row.title })).collect(), total))
}

pub struct OpenProposal {
    pub id: Uuid,
    pub design: Uuid,
}

/// Lists the proposals in this state of the designs that `viewer` can read, without paused ones.
pub async fn list_proposals_in(
    db: impl PgExecutor<'_>,
    team: TeamId,
    viewer: AccountId,
    state: ProposalState,
) -> sqlx::Result<Vec<OpenProposal>> {
    sqlx::query_as!(
        OpenProposal,
        "
        select proposals.id, proposals.design
        from proposals
        join designs on designs.id = proposals.design
        where designs.team = $1 and readable(designs, $2) and proposals.state = $3 and designs.state not in ('superseded', 'withdrawn')
        ",
        team.0,
        viewer.0,
        state.as_str(),
    )
    .fetch_all(db)
    .await
}
