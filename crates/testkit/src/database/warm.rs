//! A database that is emptied after each test and lent again, with its open connections.
//!
//! A new connection must read the catalogue, compile each trigger and plan each statement, which takes longer than most tests.

use std::time::Duration;

use sqlx::{AssertSqlSafe, PgConnection, PgPool};
use tokio::time::{self, Instant};

use super::{CONNECTIONS, Database, SHARED, execute, pool_options};
use crate::commits;
use crate::run::{Test, runtime};

/// More than the product has statements.
const CACHED_STATEMENTS: usize = 1000;

/// The rooms keep a connection for a second after their last write. That second is skipped on a paused clock.
const SKIPPED_TIME: Duration = Duration::from_millis(1100);
/// How long the last statements of a test get to finish. A connection that is still in use then is replaced.
const GRACE: Duration = Duration::from_millis(200);

/// All of `discard all`, except that prepared statements and plans stay.
const RESET_SESSION: &str = "rollback; close all; reset session authorization; reset all; unlisten *;
    select pg_advisory_unlock_all(); discard temp; discard sequences";

/// Ends the connections that a test opened itself, which could otherwise still write.
const END_OTHER_SESSIONS: &str = "select count(pg_terminate_backend(pid)) from pg_stat_activity
    where datname = current_database() and backend_type = 'client backend' and pid <> pg_backend_pid() and pid <> all($1)";

/// Changes with the schema and the database's settings, because each change of a catalogue's row gives the row a new `xmin`.
const FINGERPRINT: &str = "select array[count(*), sum(xmin::text::bigint)::bigint] from (
    select xmin from pg_class where oid >= 16384
    union all select xmin from pg_attribute where attrelid >= 16384
    union all select xmin from pg_proc where oid >= 16384
    union all select xmin from pg_type where oid >= 16384
    union all select xmin from pg_constraint
    union all select xmin from pg_trigger
    union all select xmin from pg_rewrite
    union all select xmin from pg_namespace
    union all select xmin from pg_database where datname = current_database()
    union all select xmin from pg_db_role_setting where setdatabase = (select oid from pg_database where datname = current_database())
) as catalogue";

pub struct WarmDatabase {
    pool: PgPool,
    /// The process ids of the pool's connections that were opened between tests.
    lasting: Vec<i32>,
    /// A connection on which no trigger fires, because deleting a row would otherwise write others, such as events.
    cleaner: PgConnection,
    /// The statements that bring back the rows and sequences of a new database.
    emptying: [String; 2],
    fingerprint: Vec<i64>,
    database: Database,
}

impl WarmDatabase {
    pub fn create() -> Self {
        let database = Database::migrated();
        let mut cleaner = SHARED.block_on(database.connect());
        let emptying = SHARED.block_on(prepare_emptying(&mut cleaner)).expect("a database that can be emptied");
        let fingerprint = SHARED.block_on(sqlx::query_scalar(FINGERPRINT).fetch_one(&mut cleaner)).unwrap();
        let options = pool_options().test_before_acquire(false).idle_timeout(None).max_lifetime(None);
        let pool = SHARED.block_on(async { options.connect_lazy_with(database.options()) });
        let mut warm = Self { pool, lasting: Vec::new(), cleaner, emptying, fingerprint, database };
        SHARED.block_on(warm.reset_connections());
        warm
    }

    /// Runs a test, and returns the emptied database.
    #[must_use]
    pub fn lend(mut self, test: impl FnOnce(PgPool) -> Test) -> Self {
        runtime().block_on(async {
            test(self.pool.clone()).await;
            self.wait_for_connections().await;
        });
        SHARED.block_on(self.empty());
        self
    }

    /// Lets a test's background tasks return their connections, which would otherwise close with the test's runtime.
    async fn wait_for_connections(&self) {
        time::pause();
        time::sleep(SKIPPED_TIME).await;
        time::resume();
        let began = Instant::now();
        while self.pool.num_idle() < self.pool.size() as usize && began.elapsed() < GRACE {
            time::sleep(Duration::from_millis(1)).await;
        }
    }

    async fn empty(&mut self) {
        let advice = "Mark the test with #[testkit::test(own_database)].";
        assert!(!self.pool.is_closed(), "The test has closed a shared pool. {advice}");
        self.reset_connections().await;
        let lost = |error| -> i64 { panic!("The test has ended the connections of a shared database ({error}). {advice}") };
        while sqlx::query_scalar(END_OTHER_SESSIONS).bind(&self.lasting).fetch_one(&mut self.cleaner).await.unwrap_or_else(lost) > 0 {
            time::sleep(Duration::from_millis(1)).await;
        }
        let fingerprint: Vec<i64> = sqlx::query_scalar(FINGERPRINT).fetch_one(&mut self.cleaner).await.unwrap();
        assert!(fingerprint == self.fingerprint, "The test has changed the schema or the settings of a shared database. {advice}");
        for statement in &self.emptying {
            sqlx::query(AssertSqlSafe(statement.as_str())).execute(&mut self.cleaner).await.expect("an emptied database");
        }
    }

    /// Fills the pool with connections that work and carry nothing over.
    async fn reset_connections(&mut self) {
        let tuned = self.database.options().statement_cache_capacity(CACHED_STATEMENTS);
        self.pool.set_connect_options(tuned.options([("plan_cache_mode", "force_generic_plan")]));
        let (mut connections, lasting) = (Vec::new(), std::mem::take(&mut self.lasting));
        while connections.len() < CONNECTIONS as usize {
            let is_new = self.pool.num_idle() == 0;
            let mut connection = self.pool.acquire().await.expect("a connection");
            match reset(&mut connection).await {
                Ok(id) if is_new || lasting.contains(&id) => {
                    connections.push(connection);
                    self.lasting.push(id);
                }
                // One that was opened during the test has lost its runtime, and fails as soon as it must wait for an answer.
                _ => drop(connection.detach()),
            }
        }
        for mut connection in connections {
            connection.return_to_pool().await;
        }
        // A test passes these options on to the programs that it starts.
        self.pool.set_connect_options(self.database.options());
    }
}

async fn reset(connection: &mut PgConnection) -> sqlx::Result<i32> {
    // The transaction keeps `rollback` from logging a warning each time.
    execute(connection, &format!("begin; {RESET_SESSION}")).await?;
    db::connection::configure(connection).await?;
    db::connection::process_id(connection).await
}

/// Sets up a new database and its cleaner, and returns the statements that empty the database.
async fn prepare_emptying(cleaner: &mut PgConnection) -> sqlx::Result<[String; 2]> {
    let tables = sqlx::query_scalar("select format('%I', tablename) from pg_tables where schemaname = 'public'");
    let tables: Vec<String> = tables.fetch_all(&mut *cleaner).await?;
    // New statistics would discard the plans.
    let no_vacuum: Vec<_> = tables.iter().map(|table| format!("alter table {table} set (autovacuum_enabled = off);")).collect();
    execute(cleaner, &no_vacuum.concat()).await?;
    // A table's first trigger changes the catalogue for good, so that must happen before the fingerprint is taken.
    execute(cleaner, &[commits::INSTALL, commits::REMOVE].concat()).await?;
    execute(cleaner, "set session_replication_role = replica; set jit = off; set idle_session_timeout = 0").await?;
    Ok([delete_all(&tables), restore_seeds(cleaner, &tables).await?])
}

/// Deletes, because truncating would discard the plans.
fn delete_all(tables: &[String]) -> String {
    let deletions: Vec<_> = tables.iter().enumerate().map(|(n, table)| format!("step{n} as (delete from {table})")).collect();
    format!("with {} select", deletions.join(", "))
}

/// Returns a statement that inserts the rows that the migrations have left, and sets each sequence to its present state.
async fn restore_seeds(connection: &mut PgConnection, tables: &[String]) -> sqlx::Result<String> {
    let mut insertions = Vec::new();
    for (n, table) in tables.iter().enumerate() {
        let rows = sqlx::query_scalar(AssertSqlSafe(format!("select quote_literal(json_agg(seed)) from {table} as seed")));
        let rows: Option<String> = rows.persistent(false).fetch_one(&mut *connection).await?;
        insertions.extend(rows.map(|rows| {
            format!("step{n} as (insert into {table} overriding system value select * from json_populate_recordset(null::{table}, {rows}))")
        }));
    }
    let sequences = "select string_agg(
        format('setval(%L, %s, %L)', sequencename, coalesce(last_value, start_value), last_value is not null), ', ') from pg_sequences";
    let sequences: String = sqlx::query_scalar(sequences).fetch_one(connection).await?;
    Ok(format!("with {} select {sequences}", insertions.join(", ")))
}
