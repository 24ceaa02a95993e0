//! An account's proposals that are waiting for others.

use model::account::Person;
use model::ids::{AccountId, TeamId};
use sqlx::PgExecutor;
use sqlx::types::Json;
use time::OffsetDateTime;
use uuid::Uuid;

/// A proposal whose latest revision still needs a review.
pub struct WaitingProposal {
    pub id: Uuid,
    /// The proposal's number.
    pub proposal: i32,
    /// The design's number, as in D-12.
    pub design: i32,
    /// The design's title.
    pub title: String,
    /// The team's slug.
    pub slug: String,
    /// The team's name.
    pub team: String,
    /// The latest revision's number.
    pub revision: i32,
    /// When that revision was sent.
    pub since: OffsetDateTime,
    /// The awaited reviewers in the order requested. `None` if no one is awaited and no one has given a verdict.
    pub people: Option<Json<Vec<Person>>>,
}

/// Lists proposals that an account opened or wrote in, in its teams (or in `team` only), most recently sent first, after `after`.
pub async fn list_waiting(
    db: impl PgExecutor<'_>,
    account: AccountId,
    team: Option<TeamId>,
    after: Option<(OffsetDateTime, Uuid)>,
    limit: i64,
) -> sqlx::Result<Vec<WaitingProposal>> {
    let (after_at, after_id) = after.unzip();
    sqlx::query_as!(
        WaitingProposal,
        r#"
        select proposals.id, proposals.number as proposal, designs.number as design, designs.title, teams.slug, teams.name as team,
            newest.number as revision, newest.created_at as since, others.people as "people?: Json<Vec<Person>>"
        from (
            select id from proposals where (created_by = $1 or successor = $1) and state = 'in_review'
            union
            select document from contributions where account = $1
        ) as mine
        join proposals on proposals.id = mine.id and proposals.state = 'in_review'
        join designs on designs.id = proposals.design and designs.archived_at is null and readable(designs, $1)
            and designs.state not in ('superseded', 'withdrawn')
        join teams on teams.id = designs.team
        join active_members as members on members.team = teams.id and members.account = $1
        join lateral (
            select revisions.number, revisions.created_at
            from revisions
            where revisions.proposal = proposals.id
            order by revisions.number desc
            limit 1
        ) as newest on true
        left join lateral (
            select jsonb_agg(jsonb_build_object('id', accounts.id, 'name', accounts.name) order by awaited.since, accounts.id) as people
            from awaited
            join accounts on accounts.id = awaited.account
            where awaited.proposal = proposals.id and accounts.id <> $1
        ) as others on true
        where ($2::uuid is null or designs.team = $2)
            and ($3::timestamptz is null or (newest.created_at, proposals.id) < ($3, $4::uuid))
            and (others.people is not null or not exists (
                select from reviews
                where reviews.proposal = proposals.id and reviews.revision = newest.number and reviews.verdict <> 'comment'
                    and reviews.withdrawn_at is null and reviews.dismissed_at is null and reviews.lapsed_at is null
            ))
        order by newest.created_at desc, proposals.id desc
        limit $5
        "#,
        account.0,
        team.map(|team| team.0),
        after_at,
        after_id,
        limit,
    )
    .fetch_all(db)
    .await
}
