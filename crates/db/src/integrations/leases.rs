//! A connection's lease, which lets one attempt run at a time in all processes together.

use model::ids::{ConnectionId, TeamId};
use sqlx::PgExecutor;
use time::OffsetDateTime;

#[derive(Clone, Copy, Debug)]
pub struct Lease {
    pub connection: ConnectionId,
    until: OffsetDateTime,
}

/// What there is to do for the connections that could start an attempt now.
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct Work {
    /// Whether any connection sends, now or later.
    pub has_connections: bool,
    pub has_bots: bool,
    /// The teams whose events wait for their positions.
    pub behind: Vec<TeamId>,
    pub is_due: bool,
    /// Whether a code host's pull requests were last read before `read_before`.
    pub has_unread: bool,
    /// Whether the database may have gone back in time.
    pub is_restored: bool,
}

/// Looks for work in one statement, because an idle server does so all the time.
pub async fn find_work(db: impl PgExecutor<'_>, now: OffsetDateTime, read_before: OffsetDateTime) -> sqlx::Result<Work> {
    let query = sqlx::query!(
        r#"
        with ready as (select id, team from active_connections where ready_at <= $1)
        select exists (select from active_connections) as "has_connections!", exists (select from team_bots) as "has_bots!",
            array(select distinct team from ready where exists (select from events where team = ready.team and position is null)) as "behind!",
            exists (select from ready join deliveries on connection = ready.id where state = 'waiting' and due_at <= $1) as "is_due!",
            exists (select from ready join connections using (id) where kind in ('github', 'gitea', 'gitlab') and read_at < $2) as "has_unread!",
            exists (select from instance where fingerprint is distinct from database_fingerprint()) as "is_restored!"
        "#,
        now,
        read_before,
    );
    let row = query.fetch_one(db).await?;
    let behind = row.behind.into_iter().map(TeamId).collect();
    Ok(Work {
        has_connections: row.has_connections,
        has_bots: row.has_bots,
        behind,
        is_due: row.is_due,
        has_unread: row.has_unread,
        is_restored: row.is_restored,
    })
}

/// Leases a connection that has something due: healthy ones first, and of those the one that has waited longest.
pub async fn take(db: impl PgExecutor<'_>, now: OffsetDateTime, until: OffsetDateTime) -> sqlx::Result<Option<Lease>> {
    let query = sqlx::query_scalar!(
        "
        update connections set busy_until = $2
        where id = (
            select id from active_connections as active
            where ready_at <= $1 and exists (select from deliveries where connection = active.id and state = 'waiting' and due_at <= $1)
            order by failing_since is not null, ready_at
            limit 1
            for no key update skip locked
        )
        returning id
        ",
        now,
        until,
    );
    Ok(query.fetch_optional(db).await?.map(|id| Lease { connection: ConnectionId(id), until }))
}

/// Ends a lease, unless it has run out and another process has the connection by now.
pub async fn release(db: impl PgExecutor<'_>, lease: Lease, now: OffsetDateTime, pause_until: Option<OffsetDateTime>) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "update connections set busy_until = $3, paused_until = $4 where id = $1 and busy_until = $2",
        lease.connection.0,
        lease.until,
        now,
        pause_until,
    );
    query.execute(db).await.map(drop)
}
