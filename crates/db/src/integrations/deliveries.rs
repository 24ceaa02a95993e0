//! What is to be sent to each connection, and the log of what was.
//!
//! A trigger inserts the deliveries in the statement that numbers their event, so a crash cannot separate the two. A row holds no text.
//! Each attempt composes its message again, so restricting a design or erasing a person also changes the messages that are still waiting.

use model::ids::{ConnectionId, DeliveryId};
use model::integration::{Delivery, DeliveryState};
use sqlx::PgExecutor;
use time::OffsetDateTime;
use uuid::Uuid;

use crate::Writer;
use crate::decode::parse_enum;

/// A delivery whose turn it is.
#[derive(Clone, Debug)]
pub struct DueDelivery {
    pub id: Uuid,
    pub connection: Uuid,
    /// The position of its event in the team's feed.
    pub position: Option<i64>,
    pub kind: String,
    pub subject: Option<Uuid>,
    /// With the one that starts now.
    pub attempts: i32,
    pub created_at: OffsetDateTime,
}

/// Queues something that no event has caused.
pub async fn insert(
    db: &mut Writer,
    connection: ConnectionId,
    kind: &str,
    subject: Option<Uuid>,
    at: OffsetDateTime,
) -> sqlx::Result<DeliveryId> {
    let query = sqlx::query_scalar!(
        "insert into deliveries (connection, type, subject, created_at, due_at) values ($1, $2, $3, $4, 'epoch') returning id",
        connection.0,
        kind,
        subject,
        at,
    );
    query.fetch_one(&mut **db).await.map(DeliveryId)
}

/// Counts an attempt at a connection's next delivery, and returns it. Call it under the connection's lease.
pub async fn start_next(db: impl PgExecutor<'_>, connection: ConnectionId, now: OffsetDateTime) -> sqlx::Result<Option<DueDelivery>> {
    let query = sqlx::query_as!(
        DueDelivery,
        "
        update deliveries set attempts = attempts + 1
        where id = (select id from deliveries where connection = $1 and state = 'waiting' and due_at <= $2 order by due_at, position, nth limit 1)
        returning id, connection, position, type as kind, subject, attempts, created_at
        ",
        connection.0,
        now,
    );
    query.fetch_optional(db).await
}

/// Stores what became of an attempt. `due` is the time of the next one, or else of this one.
pub async fn finish(db: impl PgExecutor<'_>, id: Uuid, (state, outcome): (DeliveryState, &str), due: OffsetDateTime) -> sqlx::Result<()> {
    let query = sqlx::query!("update deliveries set state = $2, outcome = $3, due_at = $4 where id = $1", id, state.as_str(), outcome, due);
    query.execute(db).await.map(drop)
}

/// Logs something that was sent outside the queue, such as a test.
pub async fn insert_finished(db: impl PgExecutor<'_>, connection: ConnectionId, done: &Delivery) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        insert into deliveries (id, connection, type, state, attempts, outcome, created_at, due_at)
        select $1, id, $3, $4, 1, $5, $6, $6 from connections where id = $2
        ",
        done.id.0,
        connection.0,
        done.r#type,
        done.state.as_str(),
        done.outcome,
        done.at,
    );
    query.execute(db).await.map(drop)
}

/// Makes a delivery due at once, or all of a connection's that wait, and ends the connection's pause. Returns false if there is none.
pub async fn requeue(db: &mut Writer, connection: ConnectionId, only: Option<DeliveryId>) -> sqlx::Result<bool> {
    // A statement of its own locks the connection before its deliveries, as the start of a reading does.
    sqlx::query!("update connections set paused_until = null where id = $1", connection.0).execute(&mut **db).await?;
    let query = sqlx::query!(
        "
        update deliveries set state = 'waiting', attempts = 0, due_at = least(due_at, 'epoch'),
            -- A status is sent as it is now, which its old time would misdate.
            created_at = case when type = 'status' then now() else created_at end
        where connection = $1 and case when $2::uuid is null then state = 'waiting' else id = $2 end
        ",
        connection.0,
        only.map(|id| id.0),
    );
    Ok(query.execute(&mut **db).await?.rows_affected() > 0)
}

/// Lets the events wait again that were given up since the last one that arrived.
pub async fn revive_failed(db: &mut Writer, connection: ConnectionId) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        update deliveries set state = 'waiting'
        where connection = $1 and state = 'failed'
            and position > (select coalesce(max(position), 0) from deliveries where connection = $1 and state = 'delivered')
        ",
        connection.0,
    );
    query.execute(&mut **db).await.map(drop)
}

/// Makes those due again that have used up their `attempts` since a time.
pub async fn revive_given_up(db: impl PgExecutor<'_>, connection: ConnectionId, since: OffsetDateTime, attempts: i32) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        update deliveries set state = 'waiting', attempts = 0, due_at = 'epoch'
        where connection = $1 and state = 'failed' and due_at >= $2 and attempts >= $3
        ",
        connection.0,
        since,
        attempts,
    );
    query.execute(db).await.map(drop)
}

/// Gives up what has waited since before a time.
pub async fn give_up_before(db: &mut Writer, connection: ConnectionId, before: OffsetDateTime, outcome: &str) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "update deliveries set state = 'failed', outcome = $3 where connection = $1 and state = 'waiting' and created_at < $2",
        connection.0,
        before,
        outcome,
    );
    query.execute(&mut **db).await.map(drop)
}

/// Dates what waits to `now`, so that it does not count as late.
pub async fn redate_waiting(db: &mut Writer, connection: ConnectionId, now: OffsetDateTime) -> sqlx::Result<()> {
    let query = sqlx::query!("update deliveries set created_at = $2 where connection = $1 and state = 'waiting'", connection.0, now);
    query.execute(&mut **db).await.map(drop)
}

/// Lists a connection's deliveries below a cursor, newest first, each with its own. It leaves out what would tell of restricted designs.
pub async fn list(
    db: impl PgExecutor<'_>,
    connection: ConnectionId,
    before: Option<i64>,
    limit: i64,
) -> sqlx::Result<Vec<(i64, Delivery)>> {
    let query = sqlx::query!(
        r#"
        select deliveries.id, nth, deliveries.type, designs.number as "design?", deliveries.state, attempts, outcome, deliveries.created_at,
            greatest(due_at, paused_until) as "due_at!"
        from deliveries
        join connections on connections.id = deliveries.connection
        left join events on events.team = connections.team and events.position = deliveries.position
        left join designs on designs.id = events.design
        where connection = $1 and ($2::bigint is null or nth < $2) and deliveries.state <> 'skipped' and designs.restricted is not true
        order by nth desc
        limit $3
        "#,
        connection.0,
        before,
        limit,
    );
    let rows = query.fetch_all(db).await?.into_iter().map(|row| {
        let state = parse_enum(&row.state)?;
        let next_attempt = (state == DeliveryState::Waiting && row.due_at > row.created_at).then_some(row.due_at);
        let (id, attempts, outcome) = (DeliveryId(row.id), row.attempts, row.outcome);
        Ok((row.nth, Delivery { id, r#type: row.r#type, design: row.design, state, attempts, outcome, at: row.created_at, next_attempt }))
    });
    rows.collect()
}

pub async fn delete_before(db: impl PgExecutor<'_>, before: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!("delete from deliveries where created_at < $1", before).execute(db).await.map(drop)
}
