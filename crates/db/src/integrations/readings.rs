//! Readings: deliveries that ask a code host for its open pull requests, because events can get lost.

use model::ids::ConnectionId;
use sqlx::PgExecutor;
use time::OffsetDateTime;
use uuid::Uuid;

/// The type of their deliveries.
pub const TYPE: &str = "reading";

/// A reading, with the pull request that it is about or that stands for its repository.
pub struct DueReading {
    /// `None` if it asks for this pull request alone.
    pub page: Option<i32>,
    pub pull_request: Uuid,
    pub host_id: i64,
    pub number: String,
    pub repository_name: String,
    pub repository_id: Option<i64>,
    /// Where its status goes.
    pub status_repository: String,
    /// Whether an event or a page has described it since the reading was queued.
    pub is_current: bool,
    pub connected_at: OffsetDateTime,
}

pub async fn find_due(db: impl PgExecutor<'_>, delivery: Uuid) -> sqlx::Result<Option<DueReading>> {
    let query = sqlx::query_as!(
        DueReading,
        r#"
        select page, pull.id as pull_request, host_id, substr(pull.name, length(repository_of(pull.name)) + 2) as "number!",
            repository_of(pull.name) as "repository_name!", repository_id, repository as status_repository,
            (seen_at >= deliveries.created_at) is true as "is_current!", connections.created_at as connected_at
        from deliveries
        join pull_requests as pull on pull.id = deliveries.subject
        join connections on connections.id = pull.connection
        where deliveries.id = $1
        "#,
        delivery,
    );
    query.fetch_optional(db).await
}

/// Queues the regular readings of the connections that were last read before a time.
pub async fn queue_regular(db: impl PgExecutor<'_>, before: OffsetDateTime, now: OffsetDateTime) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "select queue_readings(id, $2, false) from connections where read_at < $1 and id in (select id from active_connections) order by id",
        before,
        now,
    );
    query.execute(db).await.map(drop)
}

/// Queues readings that go before any status, for one connection or for all.
pub async fn queue_urgent(db: impl PgExecutor<'_>, only: Option<ConnectionId>, now: OffsetDateTime) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "select queue_readings(id, $2, true) from connections where $1::uuid is null or id = $1 order by id",
        only.map(|id| id.0),
        now,
    );
    query.execute(db).await.map(drop)
}

pub async fn postpone(db: impl PgExecutor<'_>, connection: ConnectionId, until: OffsetDateTime) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "update deliveries set due_at = greatest(due_at, $2) where connection = $1 and state = 'waiting' and type = 'reading'",
        connection.0,
        until,
    );
    query.execute(db).await.map(drop)
}

/// Notes that a host did not answer.
pub async fn mark_away(db: impl PgExecutor<'_>, connection: ConnectionId) -> sqlx::Result<()> {
    sqlx::query!("update connections set was_away = true where id = $1", connection.0).execute(db).await.map(drop)
}

pub async fn queue_if_back(db: impl PgExecutor<'_>, connection: ConnectionId, now: OffsetDateTime) -> sqlx::Result<()> {
    let query = sqlx::query!("select queue_readings(id, $2, true) from connections where id = $1 and was_away", connection.0, now);
    query.execute(db).await.map(drop)
}

pub async fn queue_next_page(db: impl PgExecutor<'_>, reading: Uuid) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        insert into deliveries (connection, type, subject, page, created_at, due_at)
        select connection, type, subject, page + 1, created_at, due_at from deliveries where id = $1
        ",
        reading,
    );
    query.execute(db).await.map(drop)
}

/// Follows a last page with a reading of each open pull request that no page had, or of `all`.
pub async fn queue_single(db: impl PgExecutor<'_>, reading: Uuid, all: bool) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        insert into deliveries (connection, type, subject, created_at, due_at)
        select deliveries.connection, type, pull.id, created_at, due_at
        from deliveries
        join pull_requests as newest on newest.id = deliveries.subject
        join pull_requests as pull on pull.connection = newest.connection and pull.repository_id = newest.repository_id
        where deliveries.id = $1 and pull.state = 'open' and ($2 or (pull.seen_at >= created_at) is not true)
        ",
        reading,
        all,
    );
    query.execute(db).await.map(drop)
}
