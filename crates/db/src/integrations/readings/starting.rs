//! Starts readings. Each function locks the connections before their deliveries, as a removal does.

use model::ids::ConnectionId;
use sqlx::{PgConnection, PgExecutor, PgPool};
use time::{Duration, OffsetDateTime};
use uuid::Uuid;

/// Statuses are due at the epoch. An urgent reading goes before them, because the pull request may name other designs by now.
const BEFORE_STATUSES: OffsetDateTime = OffsetDateTime::UNIX_EPOCH.saturating_sub(Duration::SECOND);

/// Queues the regular readings of the connections that were last read before a time.
pub async fn queue_regular(db: &PgPool, before: OffsetDateTime, now: OffsetDateTime) -> sqlx::Result<()> {
    let mut tx = crate::begin(db).await?;
    let claim = sqlx::query_scalar!(
        "
        update connections set read_at = $2, was_away = false
        where id in (
            select id from connections
            where read_at < $1 and kind in ('github', 'gitea', 'gitlab') and id in (select id from active_connections)
            for no key update skip locked
        )
        returning id
        ",
        before,
        now,
    );
    let hosts = claim.fetch_all(&mut *tx).await?;
    // Untried readings stay, or a long reading would never reach its last pages.
    let delete = sqlx::query!(
        "delete from deliveries where connection = any($1) and type = 'reading' and (state <> 'waiting' or attempts > 0)",
        &hosts
    );
    delete.execute(&mut *tx).await?;
    queue(&mut tx, &hosts, now).await?;
    tx.commit().await
}

/// Queues urgent readings of all connections.
pub async fn queue_all(db: &PgPool) -> sqlx::Result<()> {
    let mut tx = crate::begin(db).await?;
    queue_urgent(&mut tx, None).await?;
    tx.commit().await
}

/// Notes that a host's events may be missing.
pub async fn mark_away(db: impl PgExecutor<'_>, connection: ConnectionId) -> sqlx::Result<()> {
    sqlx::query!("update connections set was_away = true where id = $1", connection.0).execute(db).await.map(drop)
}

/// Queues urgent readings if the host was away. It does so once in ten minutes, because a host can fail and recover at every event.
pub async fn queue_if_back(db: &PgPool, connection: ConnectionId) -> sqlx::Result<()> {
    let claim = sqlx::query!(
        "update connections set caught_up_at = now() where id = $1 and was_away and (caught_up_at > now() - interval '10 minutes') is not true",
        connection.0,
    );
    if claim.execute(db).await?.rows_affected() == 0 {
        return Ok(());
    }
    let mut tx = crate::begin(db).await?;
    queue_urgent(&mut tx, Some(connection)).await?;
    tx.commit().await
}

/// Starts the readings of one connection or of all afresh, and returns those that are code hosts and on. Call it in a transaction.
pub(crate) async fn queue_urgent(db: &mut PgConnection, only: Option<ConnectionId>) -> sqlx::Result<Vec<Uuid>> {
    let claim = sqlx::query_scalar!(
        "
        update connections set read_at = greatest(read_at, now()), was_away = false
        where id in (
            select id from connections
            where ($1::uuid is null or id = $1) and off is null and kind in ('github', 'gitea', 'gitlab')
            order by id
            for no key update
        )
        returning id
        ",
        only.map(|id| id.0),
    );
    let hosts = claim.fetch_all(&mut *db).await?;
    sqlx::query!("delete from deliveries where connection = any($1) and type = 'reading'", &hosts).execute(&mut *db).await?;
    queue(db, &hosts, BEFORE_STATUSES).await?;
    Ok(hosts)
}

/// Queues each repository's first page, and each open pull request that lacks its repository's id, unless a reading is under way.
async fn queue(db: &mut PgConnection, hosts: &[Uuid], due: OffsetDateTime) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        insert into deliveries (connection, type, subject, page, created_at, due_at)
        select connection, 'reading', pull_request, page, now(), $2::timestamptz
        from (
            select connection, pull_request, 1 as page from known_repositories where connection = any($1)
            union all
            select connection, id, null from pull_requests where connection = any($1) and state = 'open' and repository_id is null
        ) as wanted
        where connection not in (select connection from deliveries where connection = any($1) and state = 'waiting' and type = 'reading')
        order by page nulls last
        ",
        hosts,
        due,
    );
    query.execute(&mut *db).await?;
    retry_unset(db, hosts).await
}

/// Tries the statuses again that could not be set, because nothing tells Quorum when a token has gained a permission.
async fn retry_unset(db: &mut PgConnection, hosts: &[Uuid]) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        with unset as (select connection, pull_request from unset_statuses where connection = any($1)),
        hastened as (
            update deliveries set attempts = least(attempts, 1), due_at = 'epoch'
            where state = 'waiting' and type = 'status' and (connection, subject) in (select connection, pull_request from unset)
            returning subject
        )
        insert into deliveries (connection, type, subject, created_at, due_at)
        select connection, 'status', pull_request, now(), 'epoch' from unset where pull_request not in (select subject from hastened)
        ",
        hosts,
    );
    query.execute(db).await.map(drop)
}
