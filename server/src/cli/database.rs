//! Connects to the database: waits for it, explains failures and migrates the schema.

use std::fmt::Display;
use std::time::Duration;

use sqlx::postgres::{PgConnectOptions, PgPoolOptions};
use sqlx::{ConnectOptions, Connection, PgConnection, PgPool};
use tokio::time::{Instant, sleep, timeout};
use tokio_util::task::TaskTracker;
use url::Url;

use super::CliError;
use crate::clock::Clock;
use crate::config::{ConfigError, DatabaseConfig};
use crate::service::{Links, Passwords, Service, ServiceConfig};

/// How long a request waits for a free connection before it is told to retry.
const ACQUIRE_TIMEOUT: Duration = Duration::from_secs(5);
/// A connection idle for longer is pinged before use. sqlx's default of pinging every time would add a round trip to each statement.
const PING_AFTER_IDLE: Duration = Duration::from_secs(1);
/// A frozen or disconnected process loses its open transaction after this long, so that its locks do not block everyone else.
const IDLE_IN_TRANSACTION_TIMEOUT: &str = "20s";
/// The delay between connection attempts at startup.
const RETRY_DELAY: Duration = Duration::from_millis(500);

/// Connects to the database, migrates it and returns the pool.
pub async fn connect(settings: &DatabaseConfig) -> Result<PgPool, CliError> {
    let pool = open(settings).await?;
    super::migrate::apply(settings).await?;
    Ok(pool)
}

/// Opens a connection outside the pool and without deadlines, for backups and migrations.
pub async fn dedicated(settings: &DatabaseConfig) -> Result<PgConnection, CliError> {
    let failed = |error: sqlx::Error| CliError::Database(format!("Cannot connect to PostgreSQL: {error}."));
    let mut connection = open(settings).await?.acquire().await.map_err(failed)?.detach();
    sqlx::raw_sql("set idle_in_transaction_session_timeout = 0").execute(&mut connection).await.map_err(failed)?;
    Ok(connection)
}

/// Connects to the database and returns the pool. The schema stays as it is.
pub async fn open(settings: &DatabaseConfig) -> Result<PgPool, CliError> {
    let unusable = |why: &dyn Display| {
        ConfigError(format!("DATABASE_URL is invalid ({why}). Use the form postgres://user:password@host:port/database."))
    };
    let url = settings.url()?;
    // The URL of another database system would also parse as PostgreSQL options.
    if let Ok(other) = Url::parse(url)
        && !matches!(other.scheme(), "postgres" | "postgresql")
    {
        return Err(unusable(&format_args!("it begins with {}:", other.scheme())).into());
    }
    let options: PgConnectOptions = url.parse().map_err(|error| unusable(&error))?;
    let address = format!("{}:{}/{}", options.get_host(), options.get_port(), options.get_database().unwrap_or_default());
    // Read committed, so that a statement that waited for a row lock sees earlier commits. JIT is off: it takes longer than any of our
    // statements.
    let options = options.application_name("quorum").options([
        ("idle_in_transaction_session_timeout", IDLE_IN_TRANSACTION_TIMEOUT),
        ("default_transaction_isolation", "read committed"),
        ("jit", "off"),
    ]);
    connect_with_retry(settings, options, &address).await
}

/// Builds the service for a command that runs with or without the server.
pub async fn service(settings: &DatabaseConfig, links: Links) -> Result<Service, CliError> {
    let pool = connect(settings).await?;
    let people = ServiceConfig { links, mail: None, set_up_code: None, passwords: Passwords::default(), tasks: TaskTracker::new() };
    Ok(Service::new(pool, Clock::system(), people))
}

async fn connect_with_retry(settings: &DatabaseConfig, options: PgConnectOptions, address: &str) -> Result<PgPool, CliError> {
    let pool = PgPoolOptions::new()
        .max_connections(settings.database_connections)
        .acquire_timeout(ACQUIRE_TIMEOUT)
        .test_before_acquire(false)
        .before_acquire(|connection, meta| {
            Box::pin(async move {
                if meta.idle_for > PING_AFTER_IDLE {
                    connection.ping().await?;
                }
                Ok(true)
            })
        });
    let deadline = Instant::now() + settings.wait();
    let mut warned = false;
    loop {
        // Connect directly, because the pool retries until its timeout and then hides the cause.
        match timeout(ACQUIRE_TIMEOUT, options.connect()).await.unwrap_or(Err(sqlx::Error::PoolTimedOut)) {
            Ok(connection) => {
                // The connection worked, which is all this checks.
                let _ = connection.close().await;
                return Ok(pool.connect_lazy_with(options));
            }
            Err(error) if is_transient(&error) && Instant::now() < deadline => {
                if !warned {
                    tracing::warn!(%error, "waiting for PostgreSQL at {address}");
                    warned = true;
                }
                sleep(RETRY_DELAY).await;
            }
            Err(error) => {
                return Err(CliError::Database(format!(
                    "Cannot connect to PostgreSQL at {address}: {error}. Check that it is running and that DATABASE_URL is correct."
                )));
            }
        }
    }
}

/// Returns whether retrying may help. It does not for a wrong password or a missing database.
fn is_transient(error: &sqlx::Error) -> bool {
    match error {
        sqlx::Error::Io(_) | sqlx::Error::PoolTimedOut => true,
        // cannot_connect_now: the database is starting.
        sqlx::Error::Database(error) => error.code().as_deref() == Some("57P03"),
        _ => false,
    }
}
