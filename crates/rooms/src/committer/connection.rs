//! The committer's connection, which it takes from the pool while there is work.

use std::time::Duration;

use sqlx::pool::PoolConnection;
use sqlx::{PgPool, Postgres};
use tokio::time::timeout;

/// A connection that does not respond within this time is closed instead of returned to the pool.
const RESET_TIMEOUT: Duration = Duration::from_secs(1);

/// Acquires a connection that plans each statement only once. The plan never varies, and planning costs more than execution.
///
/// Every failure is [transient](is_transient), whatever its code, because it says nothing about the rows that wait.
pub async fn acquire(db: &PgPool) -> sqlx::Result<PoolConnection<Postgres>> {
    let transient = |error| sqlx::Error::Io(std::io::Error::other(error));
    let mut connection = db.acquire().await.map_err(transient)?;
    sqlx::raw_sql("set plan_cache_mode = force_generic_plan").execute(&mut *connection).await.map_err(transient)?;
    Ok(connection)
}

/// Restores normal planning and returns the connection to the pool.
pub async fn release(mut connection: PoolConnection<Postgres>) {
    let work = timeout(RESET_TIMEOUT, sqlx::raw_sql("reset plan_cache_mode").execute(&mut *connection));
    if !matches!(work.await, Ok(Ok(_))) {
        connection.close_on_drop();
    }
}

/// Returns whether the database is unavailable or busy, so that the same rows can be retried later.
pub fn is_transient(error: &sqlx::Error) -> bool {
    match error {
        _ if db::connection::is_lost(error) => true,
        // 40 conflict, 53 out of resources, 55 lock not available, 57 cancelled
        sqlx::Error::Database(error) => error.code().is_some_and(|code| ["40", "53", "55", "57"].contains(&&code[..2])),
        sqlx::Error::ColumnDecode { .. } | sqlx::Error::Decode(_) | sqlx::Error::Encode(_) => false,
        _ => true,
    }
}
