//! Nothing that a test does reaches the next test that borrows its database, or a database that the tests did not create.

use std::panic::{AssertUnwindSafe, catch_unwind};

use sqlx::postgres::PgConnectOptions;
use sqlx::{AssertSqlSafe, Connection, Executor, PgConnection, PgPool};
use testkit::commits::Commits;
use testkit::database::{Database, Server, WarmDatabase, unused_name};
use testkit::run::Test;
use testkit::world::{World, wait_for_blocked_queries};

/// Returns every row and the state of every sequence.
async fn contents(db: &PgPool) -> Vec<String> {
    let queries = "select format('select concat(%L, '' '', r) from %1$I as r', tablename) from pg_tables where schemaname = 'public'
        union all
        select format('select concat_ws('' '', %L, last_value, is_called) from %1$I', sequencename) from pg_sequences";
    let queries: Vec<String> = sqlx::query_scalar(queries).fetch_all(db).await.unwrap();
    sqlx::query_scalar(AssertSqlSafe(queries.join(" union all ") + " order by 1")).fetch_all(db).await.unwrap()
}

/// Returns the settings, locks and transactions of each of the pool's connections, and the number of the database's connections.
async fn sessions(db: &PgPool) -> Vec<String> {
    let state = "select concat_ws(' ',
        (select string_agg(name || '=' || setting, ' ' order by name) from pg_settings where source <> 'default'),
        (select count(*) from pg_locks where pid = pg_backend_pid() and locktype = 'advisory'),
        (select count(*) from pg_stat_activity where datname = current_database() and backend_type = 'client backend'),
        pg_current_xact_id_if_assigned() is null)";
    let (mut held, mut states) = (Vec::new(), Vec::new());
    for _ in 0..db.options().get_max_connections() {
        let mut connection = db.acquire().await.unwrap();
        states.push(sqlx::query_scalar(state).fetch_one(&mut *connection).await.unwrap());
        held.push(connection);
    }
    states
}

/// Returns a test that sends what `look` finds.
fn report<T: 'static>(found: &std::sync::mpsc::Sender<T>, look: impl AsyncFnOnce(&PgPool) -> T + 'static) -> impl FnOnce(PgPool) -> Test {
    let found = found.clone();
    |db| Box::pin(async move { found.send(look(&db).await).unwrap() })
}

/// Fills many tables, and leaves behind whatever a connection can hold.
async fn make_a_mess(db: PgPool) {
    let world = World::new(db.clone()).await;
    world.approved_proposal().await;
    db.execute("delete from schema_stop; update _sqlx_migrations set checksum = ''").await.unwrap();
    db.acquire().await.unwrap().close().await.unwrap();
    // This takes every connection, and so opens one on the test's own runtime.
    sessions(&db).await;
    let mut pooled = db.acquire().await.unwrap();
    pooled.execute("set lock_timeout = 7; select pg_advisory_lock(1)").await.unwrap();
    pooled.execute("begin; select pg_current_xact_id()").await.unwrap();
    let mut own = PgConnection::connect_with(&db.connect_options()).await.unwrap();
    own.execute("begin; lock table instance in share mode").await.unwrap();
    std::mem::forget(own);
    let mut busy = db.acquire().await.unwrap();
    tokio::spawn(async move { busy.execute("select pg_sleep(600)").await });
}

#[test]
fn an_emptied_database_equals_a_new_one() {
    let (found, results) = std::sync::mpsc::channel();
    Database::migrated().give(report(&found, contents));
    let lent = WarmDatabase::create().lend(report(&found, sessions));
    let lent = lent.lend(report(&found, async |db: &PgPool| {
        make_a_mess(db.clone()).await;
        contents(db).await
    }));
    let _ = lent.lend(report(&found, contents)).lend(report(&found, sessions));

    let [new, new_sessions, messy, emptied, emptied_sessions] = results.try_iter().collect::<Vec<_>>().try_into().unwrap();
    assert!(messy.iter().any(|row| row.starts_with("reviews ")) && !messy.iter().any(|row| row.starts_with("schema_stop ")));
    assert_eq!(emptied, new);
    assert_eq!(emptied_sessions, new_sessions);
    assert!(new_sessions.iter().all(|session| session.contains(" jit=off ")), "connections have the product's settings");
}

#[test]
fn a_test_that_changes_a_shared_schema_fails_with_advice() {
    let changes = [
        "alter table teams disable trigger user",
        "alter table teams rename column name to title",
        "create function stray() returns int language sql as 'select 1'",
        "do $$ begin execute format('alter database %I set lock_timeout = 7', current_database()); end $$",
    ];
    for change in changes {
        let lend = || WarmDatabase::create().lend(|db| Box::pin(async move { _ = db.execute(change).await.unwrap() }));
        let failure = catch_unwind(AssertUnwindSafe(lend)).err().unwrap_or_else(|| panic!("nobody noticed: {change}"));
        assert!(failure.downcast_ref::<String>().unwrap().contains("own_database"), "{change}");
    }
}

#[testkit::test]
async fn counting_commits_ends_while_a_transaction_reads_one_table_after_another(db: PgPool) {
    let commits = Commits::watch(&db).await;
    let mut reader = db.begin().await.unwrap();
    reader.execute("select from threads").await.unwrap();
    let read_on = async {
        wait_for_blocked_queries(&db, 1).await;
        reader
            .execute("select query_to_xml(format('table %I', tablename), true, false, '') from pg_tables where schemaname = 'public'")
            .await?;
        reader.commit().await
    };
    let ((), read) = tokio::join!(commits.stop(), read_on);
    read.unwrap();
}

async fn execute(db: &PgPool, statement: String) {
    sqlx::raw_sql(AssertSqlSafe(statement)).execute(db).await.unwrap();
}

async fn exists(db: &PgPool, name: &str) -> bool {
    sqlx::query_scalar("select exists (select from pg_database where datname = $1)").bind(name).fetch_one(db).await.unwrap()
}

#[testkit::test(no_schema)]
async fn a_run_removes_only_the_databases_of_runs_that_have_ended(db: PgPool) {
    let options = PgConnectOptions::clone(&db.connect_options());
    // No process has this run's name.
    let (ended, running) = (format!("quorum_test_{:016x}_1", rand::random::<u64>()), unused_name());
    let similar = format!("{ended}_copy");
    for name in [&ended, &running, &similar] {
        execute(&db, format!("create database {name} template template0")).await;
    }
    Server::join(options).await.unwrap();
    let found = [exists(&db, &ended).await, exists(&db, &running).await, exists(&db, &similar).await];
    execute(&db, format!("drop database if exists {similar}")).await;
    assert_eq!(found, [false, true, true]);
}

/// Marked slow only because it creates a role, which plain `cargo test` need not be allowed to do.
#[testkit::test(slow, no_schema)]
async fn a_role_is_told_which_privileges_it_lacks(db: PgPool) {
    let role = unused_name();
    execute(&db, format!("create role {role} login password 'plain'")).await;
    let options = PgConnectOptions::clone(&db.connect_options()).username(&role).password("plain");
    let refusal = Server::join(options.clone()).await.err().expect("a refusal");
    let (_, grants) = refusal.split_once("run: ").unwrap();
    assert_eq!(grants, format!("alter role {role} createdb; grant set on parameter session_replication_role to {role};"));
    execute(&db, grants.into()).await;
    let joined = Server::join(options).await.map(drop);
    execute(&db, format!("drop owned by {role}")).await;
    assert_eq!(joined, Ok(()));
}
