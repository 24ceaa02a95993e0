//! The outbox. Triggers write its events, and each gets its position in its team's feed after it is committed.
//!
//! An event is written in the transaction of its change. The feed's next reader, or else a background task, numbers the committed events
//! under a lock. A late commit therefore gets a late position, and writers never wait for each other. After a restore, positions continue
//! from the clock's milliseconds.

use model::ids::{AccountId, DesignId, ProposalId, TeamId};
use serde_json::Value;
use sqlx::{PgExecutor, PgPool};
use time::OffsetDateTime;
use uuid::Uuid;

use crate::Writer;

/// The positions that a feed still has: above `expired`, up to `head`. A restore leaves a gap between them.
#[derive(Clone, Copy, Debug)]
pub struct FeedRange {
    pub head: i64,
    pub expired: i64,
    /// Whether committed events wait for their positions.
    pub is_behind: bool,
}

pub async fn find_range(db: impl PgExecutor<'_>, team: TeamId) -> sqlx::Result<FeedRange> {
    let query = sqlx::query_as!(
        FeedRange,
        r#"
        select coalesce(max(head), 0) as "head!", coalesce(max(expired), 0) as "expired!",
            exists (select from events where team = $1 and position is null) as "is_behind!"
        from feeds
        where team = $1
        "#,
        team.0,
    );
    query.fetch_one(db).await
}

/// Lists the teams whose events wait for their positions.
pub async fn list_behind(db: impl PgExecutor<'_>) -> sqlx::Result<Vec<TeamId>> {
    let teams = sqlx::query_scalar!("select id from teams where id in (select team from events where position is null)");
    Ok(teams.fetch_all(db).await?.into_iter().map(TeamId).collect())
}

/// Returns the newest position of each of these teams that has one.
pub async fn list_heads(db: impl PgExecutor<'_>, teams: &[TeamId]) -> sqlx::Result<Vec<(TeamId, i64)>> {
    let ids: Vec<Uuid> = teams.iter().map(|team| team.0).collect();
    let rows = sqlx::query!("select team, head from feeds where team = any($1)", &ids).fetch_all(db).await?;
    Ok(rows.into_iter().map(|row| (TeamId(row.team), row.head)).collect())
}

/// Returns whether an event has a position.
pub async fn exists(db: impl PgExecutor<'_>, team: TeamId, position: i64) -> sqlx::Result<bool> {
    let query =
        sqlx::query_scalar!(r#"select exists (select from events where team = $1 and position = $2) as "exists!""#, team.0, position);
    query.fetch_one(db).await
}

/// Gives a team's committed events the next positions, and queues a look at their designs' gates.
pub async fn number(db: &PgPool, team: TeamId, now: OffsetDateTime) -> sqlx::Result<()> {
    crate::restores::notice(db).await?;
    let mut tx = crate::begin(db).await?;
    // The lock is a statement of its own, because only a new one sees what was committed while it waited.
    let lock = sqlx::query_scalar!(
        r#"
        insert into feeds (team) values ($1) on conflict (team) do update set head = feeds.head
        returning greatest(head, (select feed_floor from instance)) as "head!"
        "#,
        team.0,
    );
    let head = lock.fetch_one(&mut *tx).await?;
    sqlx::query!(
        "
        with numbered as (
            update events set position = $2::bigint + waiting.nth
            from (select id, row_number() over (order by id) as nth from events where team = $1 and position is null) as waiting
            where events.id = waiting.id
            returning design, type
        ),
        queued as (
            insert into jobs (kind, payload, run_at)
            select distinct 'gates', jsonb_build_object('design', design), $3::timestamptz from numbered where type not like '%.gate'
        )
        update feeds set head = $2::bigint + (select count(*) from numbered) where team = $1 and exists (select from numbered)
        ",
        team.0,
        head,
        now,
    )
    .execute(&mut *tx)
    .await?;
    tx.commit().await
}

pub struct EventRow {
    pub position: i64,
    pub kind: String,
    pub design: i32,
    pub title: String,
    pub proposal: Option<Uuid>,
    pub proposal_number: Option<i32>,
    pub actor: Option<Uuid>,
    pub actor_name: Option<String>,
    pub via: Option<String>,
    pub data: Value,
    pub at: OffsetDateTime,
}

/// Which events to list.
#[derive(Clone, Copy)]
pub struct EventFilter {
    pub team: TeamId,
    pub reader: AccountId,
    pub proposal: Option<ProposalId>,
}

/// Lists the events after one position and up to another, of the designs that the reader can read now.
pub async fn list(db: impl PgExecutor<'_>, filter: EventFilter, (after, up_to): (i64, i64), limit: i64) -> sqlx::Result<Vec<EventRow>> {
    let query = sqlx::query_as!(
        EventRow,
        r#"
        select events.position as "position!", events.type as kind, designs.number as design, designs.title,
            proposals.id as "proposal?", proposals.number as "proposal_number?", accounts.id as "actor?", accounts.name as "actor_name?",
            events.via, events.data, events.at
        from events
        join designs on designs.id = events.design and readable(designs, $2)
        left join proposals on proposals.id = events.proposal
        left join accounts on accounts.id = events.actor
        where events.team = $1 and events.position > $4 and events.position <= $5 and ($3::uuid is null or events.proposal = $3)
        order by events.position
        limit $6
        "#,
        filter.team.0,
        filter.reader.0,
        filter.proposal.map(|proposal| proposal.0),
        after,
        up_to,
        limit,
    );
    query.fetch_all(db).await
}

/// Finds the event at a position, unless its design is restricted or gone. Nothing of such a design may leave Quorum.
pub async fn find_unrestricted(db: impl PgExecutor<'_>, team: TeamId, position: i64) -> sqlx::Result<Option<EventRow>> {
    let query = sqlx::query_as!(
        EventRow,
        r#"
        select events.position as "position!", events.type as kind, designs.number as design, designs.title,
            proposals.id as "proposal?", proposals.number as "proposal_number?", accounts.id as "actor?", accounts.name as "actor_name?",
            events.via, events.data, events.at
        from events
        join designs on designs.id = events.design and not designs.restricted
        left join proposals on proposals.id = events.proposal
        left join accounts on accounts.id = events.actor
        where events.team = $1 and events.position = $2
        "#,
        team.0,
        position,
    );
    query.fetch_optional(db).await
}

/// Writes an event if the feed last said something else about a proposal's gate. Call it under the design's lock.
pub async fn announce_proposal_gate(db: &mut Writer, proposal: ProposalId, met: bool, data: &Value) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        with changed as (update proposals set met = $2 where id = $1 and met <> $2 returning id, design)
        insert into events (team, type, design, proposal, data)
        select designs.team, 'proposal.gate', designs.id, changed.id, $3 from changed join designs on designs.id = changed.design
        ",
        proposal.0,
        met,
        data,
    );
    query.execute(&mut **db).await.map(drop)
}

/// The same for a design's gate for code.
pub async fn announce_design_gate(db: &mut Writer, design: DesignId, passes: bool, data: &Value) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        with changed as (update designs set passes = $2 where id = $1 and passes <> $2 returning id, team)
        insert into events (team, type, design, data) select team, 'design.gate', id, $3 from changed
        ",
        design.0,
        passes,
        data,
    );
    query.execute(&mut **db).await.map(drop)
}

/// Queues a look at the gates of the designs whose re-check date has passed since the feed said that they pass.
pub async fn queue_overdue_gates(db: impl PgExecutor<'_>, now: OffsetDateTime) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        insert into jobs (kind, payload, run_at)
        select 'gates', jsonb_build_object('design', designs.id), $1
        from designs join teams on teams.id = designs.team
        where designs.passes and designs.review_by < ($1::timestamptz at time zone usable_zone(teams.time_zone))::date
        ",
        now,
    );
    query.execute(db).await.map(drop)
}

/// Deletes the events from before a time, and notes how far each feed has expired.
pub async fn delete_before(db: impl PgExecutor<'_>, before: OffsetDateTime) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        with deleted as (delete from events where at < $1 and position is not null returning team, position)
        update feeds set expired = greatest(expired, last.position)
        from (select team, max(position) as position from deleted group by team) as last
        where feeds.team = last.team
        ",
        before,
    );
    query.execute(db).await.map(drop)
}
