//! Migrating while other processes use the database.

use std::process::Stdio;

use sqlx::postgres::PgConnectOptions;
use sqlx::{ConnectOptions, Connection, PgConnection, PgPool};
use tokio::io::{AsyncBufReadExt, BufReader};

use crate::operating::support::{Running, empty_database, quorum, run, succeed, url_of, wait_until};

fn newest() -> i64 {
    db::MIGRATIONS.iter().map(|migration| migration.version).max().expect("a migration")
}

async fn connect(url: &str, application_name: &str) -> PgConnection {
    url.parse::<PgConnectOptions>().expect("a URL").application_name(application_name).connect().await.expect("a connection")
}

async fn database_of_format(beside: &PgPool, format: i64) -> (String, PgConnection) {
    let url = empty_database(beside).await;
    let mut db = connect(&url, "test").await;
    db::MIGRATIONS.run_to(format, &mut db).await.expect("an earlier schema");
    (url, db)
}

async fn format_of(db: &mut PgConnection) -> i64 {
    sqlx::query_scalar("select max(version) from _sqlx_migrations").fetch_one(db).await.expect("a format")
}

#[testkit::test(slow)]
async fn a_process_starts_beside_others_of_its_format_without_the_lock_of_migrations(db: PgPool) {
    let url = url_of(&db);
    let mut other = connect(&url, &format!("quorum/0.0.9/{}", newest())).await;
    let _transaction = db::schema::begin_migration(&mut other).await.expect("the lock");
    Running::start(&mut quorum(&url, &["serve"])).await;
}

#[testkit::test(slow, own_database)]
async fn a_process_refuses_to_start_after_any_later_migration(db: PgPool) {
    sqlx::raw_sql("insert into _sqlx_migrations values (9000, 'later', now(), true, '', 0)").execute(&db).await.expect("a migration");
    let refused = run(&mut quorum(&url_of(&db), &["serve", "--listen", "127.0.0.1:0"])).await;
    assert!(refused.code == Some(2) && refused.err.contains("upgraded by a newer Quorum: it has format 9000"), "{refused:?}");
    let plan = run(&mut quorum(&url_of(&db), &["migrate", "--plan"])).await;
    assert!(plan.code == Some(1) && plan.out.contains("Install the newer version"), "{plan:?}");
}

#[testkit::test(slow)]
async fn a_changed_migration_is_refused(db: PgPool) {
    sqlx::raw_sql("update _sqlx_migrations set checksum = '' where version = 12").execute(&db).await.expect("a change");
    let refused = run(&mut quorum(&url_of(&db), &["migrate"])).await;
    assert!(refused.code == Some(2) && refused.err.contains("Migration 0012 in the database differs"), "{refused:?}");
}

#[testkit::test(slow, no_schema)]
async fn a_migration_is_refused_while_an_older_process_is_connected(beside: PgPool) {
    let previous = db::MIGRATIONS.iter().map(|migration| migration.version).filter(|version| *version < newest()).max().unwrap();
    let (url, mut db) = database_of_format(&beside, previous).await;
    let older = [connect(&url, "quorum").await, connect(&url, &format!("quorum/0.0.9/{previous}")).await];
    let _newer = connect(&url, "quorum/9.0.0/9000").await;
    let _on_another_database = connect(&url_of(&beside), "quorum/0.0.8/31").await;

    let refused = run(&mut quorum(&url, &["migrate"])).await;
    assert_eq!(refused.code, Some(2), "{refused:?}");
    let expected = "Quorum (an earlier release) still runs at 127.0.0.1. Quorum 0.0.9 still runs at 127.0.0.1. It cannot run on";
    assert!(refused.err.contains(expected) && refused.err.matches("still runs").count() == 2, "{refused:?}");
    let plan = succeed(&mut quorum(&url, &["migrate", "--plan"])).await;
    for words in ["must stop first", &format!("\n  {:04} ", newest()), expected, "No backup is recorded"] {
        assert!(plan.contains(words), "{words}: {plan}");
    }
    assert_eq!(format_of(&mut db).await, previous);

    for process in older {
        process.close().await.expect("a goodbye");
    }
    let left = "select count(*) = 1 from pg_stat_activity where datname = current_database() and application_name like 'quorum%'";
    wait_until("the older ones are gone", async || sqlx::query_scalar(left).fetch_one(&mut db).await.expect("a count")).await;
    succeed(&mut quorum(&url, &["migrate"])).await;
    assert_eq!(format_of(&mut db).await, newest());
}

#[testkit::test(slow, no_schema)]
async fn processes_that_start_at_once_do_not_block_each_other(beside: PgPool) {
    for url in [empty_database(&beside).await, database_of_format(&beside, 31).await.0] {
        futures::future::join_all((0..3).map(async |_| succeed(&mut quorum(&url, &["migrate"])).await)).await;
        let mut db = connect(&url, "test").await;
        assert_eq!(format_of(&mut db).await, newest());
        db::MIGRATIONS.run(&mut db).await.expect("sqlx accepts the recorded checksums");
    }
}

#[testkit::test(slow, no_schema)]
async fn a_migration_waits_for_a_long_reader_without_holding_up_others(beside: PgPool) {
    // Migration 0039 alters `versions`.
    let (url, mut db) = database_of_format(&beside, 38).await;
    let mut reader = connect(&url, "test").await;
    sqlx::raw_sql("begin; lock table versions in access share mode").execute(&mut reader).await.expect("a lock");
    let mut migrating = quorum(&url, &["migrate"]).stderr(Stdio::piped()).spawn().expect("it starts");

    let waits = "select exists (select from pg_locks where relation = 'versions'::regclass and not granted
                 and database = (select oid from pg_database where datname = current_database()))";
    wait_until("the migration waits", async || sqlx::query_scalar(waits).fetch_one(&mut db).await.expect("the locks")).await;
    // Behind a migration that kept waiting, this would never get its lock.
    sqlx::raw_sql("set lock_timeout = '1min'; select from versions").execute(&mut db).await.expect("others get through");
    let mut log = BufReader::new(migrating.stderr.take().expect("a pipe")).lines();
    while !log.next_line().await.expect("a log").expect("a warning").contains("migration 0039 (compression) is waiting") {}
    assert_eq!(format_of(&mut db).await, 38);

    reader.close().await.expect("a goodbye");
    wait_until("the migration ends", async || migrating.try_wait().expect("a status").is_some()).await;
    assert!(migrating.wait().await.expect("a status").success());
    assert_eq!(format_of(&mut db).await, newest());
}

#[testkit::test(slow)]
async fn the_plan_changes_nothing_and_tells_the_age_of_the_backup(db: PgPool) {
    let empty = empty_database(&db).await;
    for _ in 0..2 {
        assert!(succeed(&mut quorum(&empty, &["migrate", "--plan"])).await.starts_with("The database is empty"));
    }
    sqlx::raw_sql("update instance set backed_up_at = now() - interval '3 days 1 hour'").execute(&db).await.expect("a time");
    let plan = succeed(&mut quorum(&url_of(&db), &["migrate", "--plan"])).await;
    assert_eq!(plan, format!("The database has format {:04}; there is nothing to migrate.\nThe newest backup is 3 days old.", newest()));
}

/// The builds from format 0040 to 0093 do not compare formats. They start unless this table names a migration that they lack.
#[testkit::test]
async fn the_database_tells_earlier_releases_not_to_start(db: PgPool) {
    let recorded: i64 = sqlx::query_scalar("select migration from schema_stop").fetch_one(&db).await.expect("a row");
    assert!(recorded > 93);
}
