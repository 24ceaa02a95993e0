//! The state of the schema, and applying one migration.
//!
//! These queries are not checked at compile time, because they must also work on the schemas of other releases. Locks and settings last
//! for one transaction, so that they work through a connection pooler.

use sqlx::migrate::{Migrate, MigrateError, Migration};
use sqlx::{Connection, PgConnection, Postgres, Transaction};

/// Where sqlx records migrations.
const HISTORY: &str = "_sqlx_migrations";

/// A migration that the database has had.
#[derive(Debug, sqlx::FromRow)]
pub struct Applied {
    pub version: i64,
    pub checksum: Vec<u8>,
}

/// Another Quorum process that is connected to this database.
#[derive(Debug, sqlx::FromRow)]
pub struct Process {
    /// `quorum/VERSION/NEWEST_MIGRATION`, or `quorum` for the releases up to format 0038.
    pub name: String,
    /// Missing for a local socket, and for the connections of another role.
    pub address: Option<String>,
}

/// Reads the catalogue itself, because `to_regclass` answers from a cache that misses a table created while we waited for the lock.
async fn has_table(db: &mut PgConnection, name: &str) -> sqlx::Result<bool> {
    let exists = "select exists (select from pg_tables where tablename = $1 and schemaname = any (current_schemas(false)))";
    sqlx::query_scalar(exists).bind(name).fetch_one(db).await
}

/// Lists the applied migrations, oldest first.
pub async fn list_applied(db: &mut PgConnection) -> sqlx::Result<Vec<Applied>> {
    if !has_table(db, HISTORY).await? {
        return Ok(Vec::new());
    }
    sqlx::query_as("select version, checksum from _sqlx_migrations order by version").fetch_all(db).await
}

/// Returns the seconds since the newest backup, if one is recorded.
pub async fn find_backup_age(db: &mut PgConnection) -> sqlx::Result<Option<i64>> {
    if !has_table(db, "instance").await? {
        return Ok(None);
    }
    // Through JSON, because older formats lack the column.
    let age = "select extract(epoch from now() - (to_jsonb(instance) ->> 'backed_up_at')::timestamptz)::bigint from instance";
    Ok(sqlx::query_scalar::<_, Option<i64>>(age).fetch_optional(db).await?.flatten())
}

/// Lists the Quorum processes that are connected to this database, including this one.
pub async fn list_processes(db: &mut PgConnection) -> sqlx::Result<Vec<Process>> {
    sqlx::query_as(
        "select distinct application_name as name, host(client_addr) as address from pg_stat_activity
         where datname = current_database() and (application_name = 'quorum' or application_name like 'quorum/%')
         order by 1, 2",
    )
    .fetch_all(db)
    .await
}

/// Begins the transaction of one migration, after any that another process is applying.
pub async fn begin_migration(db: &mut PgConnection) -> sqlx::Result<Transaction<'_, Postgres>> {
    let mut transaction = db.begin_with("begin isolation level read committed").await?;
    // Everyone queues behind a migration that waits for a table, so it gives up soon. It does so just before PostgreSQL looks for deadlocks
    // after one second, which could otherwise cancel someone's edit.
    sqlx::raw_sql(
        "set local statement_timeout = 0;
         set local idle_in_transaction_session_timeout = '1min';
         set local lock_timeout = 0;
         select pg_advisory_xact_lock(hashtextextended('migrations', 0));
         set local lock_timeout = '900ms'",
    )
    .execute(&mut *transaction)
    .await?;
    Ok(transaction)
}

/// Applies a migration and records it the way sqlx does.
pub async fn apply(db: &mut PgConnection, migration: &Migration) -> Result<(), MigrateError> {
    if !has_table(db, HISTORY).await? {
        db.ensure_migrations_table(HISTORY).await?;
    }
    db.apply(HISTORY, migration).await.map(|_| ())
}

/// Returns whether a migration failed only because others were using a table.
pub fn is_blocked(error: &MigrateError) -> bool {
    let (MigrateError::Execute(error) | MigrateError::ExecuteMigration(error, _)) = error else { return false };
    // lock_not_available and deadlock_detected.
    matches!(error.as_database_error().and_then(sqlx::error::DatabaseError::code).as_deref(), Some("55P03" | "40P01"))
}
