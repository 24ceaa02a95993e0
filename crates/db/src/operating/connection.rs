//! Statements about a connection itself. None is prepared, so that they also pass through a pooler that Quorum then refuses.

use sqlx::postgres::{PgDatabaseError, PgSeverity};
use sqlx::{Executor, PgConnection, Row};

/// Returns whether the connection was refused or broke, or leads to a server that is stopping or has become a standby.
pub fn is_lost(error: &sqlx::Error) -> bool {
    match error {
        sqlx::Error::Io(_) | sqlx::Error::Tls(_) => true,
        sqlx::Error::Database(error) => error.try_downcast_ref::<PgDatabaseError>().is_some_and(|error| {
            // A refusal is always fatal, but can have any code. On a full disk, it can be that of an internal error.
            let ends_session = matches!(error.severity(), PgSeverity::Fatal | PgSeverity::Panic);
            ends_session || ["08", "57P", "25006"].iter().any(|start| error.code().starts_with(start))
        }),
        _ => false,
    }
}

/// What a connection leads to.
#[derive(Debug)]
pub struct ServerStatus {
    /// False on a standby.
    pub writable: bool,
    /// When the server started, which tells it from another server at the same address.
    pub started: String,
}

pub async fn status(db: &mut PgConnection) -> sqlx::Result<ServerStatus> {
    let row = db.fetch_one("select current_setting('transaction_read_only') = 'off', pg_postmaster_start_time()::text").await?;
    Ok(ServerStatus { writable: row.try_get(0)?, started: row.try_get(1)? })
}

/// Returns the port on which the server took this connection, if that was on a loopback address.
pub async fn loopback_port(db: &mut PgConnection) -> sqlx::Result<Option<i32>> {
    let query = "select case when inet_server_addr() << '127.0.0.0/8' or inet_server_addr() = '::1' then inet_server_port() end";
    db.fetch_one(query).await?.try_get(0)
}

/// Returns the id of the server process that answers.
pub async fn process_id(db: &mut PgConnection) -> sqlx::Result<i32> {
    db.fetch_one("select pg_backend_pid()").await?.try_get(0)
}

/// Applies the settings that every connection needs. They are not start-up options, because `PgBouncer` refuses those.
///
/// * Read committed lets a statement that waited for a row lock see earlier commits.
/// * JIT takes longer than any of our statements.
/// * A frozen or disconnected process loses its open transaction, so that its locks do not block everyone else.
/// * Keepalives free the server's side of connections that were given up during an outage.
pub async fn configure(db: &mut PgConnection) -> sqlx::Result<()> {
    let settings = "set default_transaction_isolation = 'read committed'; set jit = off; set idle_in_transaction_session_timeout = '20s';
        set tcp_keepalives_idle = 60; set tcp_keepalives_interval = 10";
    db.execute(settings).await.map(drop)
}

/// Lets a transaction stay idle for any length of time.
pub async fn allow_idle_transactions(db: &mut PgConnection) -> sqlx::Result<()> {
    db.execute("set idle_in_transaction_session_timeout = 0").await.map(drop)
}
