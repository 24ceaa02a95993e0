//! Counts the commits in a test's database, apart from bookkeeping, and interrupts them.

use sqlx::{Connection, PgConnection, PgPool};

use crate::locks::run_without_deadlock;

pub(crate) const INSTALL: &str = include_str!("commits.sql");
pub(crate) const REMOVE: &str = "drop schema probe cascade";

/// Has a connection of its own, so that it takes none from the server under test.
pub struct Commits(PgConnection);

impl Commits {
    /// Starts counting. A test without a database of its own must [`stop`](Self::stop) it.
    pub async fn watch(db: &PgPool) -> Self {
        let mut commits = Self(PgConnection::connect_with(&db.connect_options()).await.unwrap());
        run_without_deadlock(&mut commits.0, INSTALL).await;
        commits
    }

    pub async fn stop(mut self) {
        run_without_deadlock(&mut self.0, REMOVE).await;
    }

    /// Returns the tables that each commit since the last call wrote, and lets all further commits pass.
    pub async fn take(&mut self) -> Vec<String> {
        let take = "with stop as (delete from probe.stop), taken as (delete from probe.writes returning *)
                    select string_agg(relation, ' ' order by relation) from taken group by xid order by xid";
        sqlx::query_scalar(take).fetch_all(&mut self.0).await.unwrap()
    }

    /// Makes the `nth` commit from now and all later commits fail, as if the process had died before them.
    pub async fn fail_from(&mut self, nth: i32) {
        self.stop_at(nth, true).await;
    }

    /// Makes the `nth` commit from now wait for [`resume`](Self::resume).
    pub async fn pause_at(&mut self, nth: i32) {
        self.run("select pg_advisory_lock(hashtext('probe'))").await;
        self.stop_at(nth, false).await;
    }

    /// Returns once the paused commit has ended, because the lock is only granted again after that commit.
    pub async fn resume(&mut self) {
        self.run("select pg_advisory_unlock_all(); select pg_advisory_xact_lock(hashtext('probe'))").await;
    }

    /// Ends the connection whose commit is paused, so that the commit is lost.
    pub async fn lose_paused(&mut self) {
        self.run(
            "select pg_terminate_backend(pid, 60000) from pg_stat_activity where datname = current_database() and wait_event = 'advisory'",
        )
        .await;
    }

    /// Returns the rows of every table, apart from bookkeeping.
    pub async fn dump(&mut self) -> Vec<(String, String)> {
        let tables = "select tablename::text,
                          query_to_xml(format('select probe.kept(to_jsonb(t)) from %I t order by 1', tablename), true, false, '')::text
                      from probe.tables";
        sqlx::query_as(tables).fetch_all(&mut self.0).await.unwrap()
    }

    async fn stop_at(&mut self, nth: i32, fails: bool) {
        self.take().await;
        sqlx::query("insert into probe.stop values ($1, $2)").bind(nth).bind(fails).execute(&mut self.0).await.unwrap();
    }

    async fn run(&mut self, statements: &'static str) {
        sqlx::raw_sql(statements).execute(&mut self.0).await.unwrap();
    }
}
