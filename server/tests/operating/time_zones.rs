//! Data moves to a PostgreSQL that has other names for time zones.

use sqlx::{AssertSqlSafe, Connection, PgConnection, PgPool};

use super::support::{Running, empty_database, quorum, run, succeed, url_of};
use crate::common::port::free_port;

/// Comes before PostgreSQL's own list for new connections, so that the test is the same on every system.
const ONLY_KOLKATA: &str = "create schema zones; create view zones.pg_timezone_names as select 'Asia/Kolkata'::text as name;
    do $$ begin execute format('alter database %I set search_path = public, zones, pg_catalog', current_database()); end $$";

const TEAMS: &str = "insert into teams (id, slug, name, time_zone, created_at)
    values (gen_random_uuid(), 'india', 'India', 'Asia/Calcutta', now()), (gen_random_uuid(), 'mars', 'Mars', 'Mars/Olympus', now())";

async fn execute(url: &str, sql: &str) {
    let mut db = PgConnection::connect(url).await.unwrap();
    sqlx::raw_sql(AssertSqlSafe(sql)).execute(&mut db).await.unwrap();
}

async fn list_zones(url: &str) -> Vec<String> {
    let mut db = PgConnection::connect(url).await.unwrap();
    sqlx::query_scalar("select time_zone from teams order by slug").fetch_all(&mut db).await.unwrap()
}

#[testkit::test(slow, own_database)]
async fn check_names_unknown_zones_and_the_start_renames_them(db: PgPool) {
    let url = url_of(&db);
    execute(&url, TEAMS).await;
    execute(&url, ONLY_KOLKATA).await;
    let report = run(quorum(&url, &["check"]).env("QUORUM_LISTEN", format!("127.0.0.1:{}", free_port()))).await.out;
    for part in ["Asia/Calcutta of the team india", "to Asia/Kolkata", "Mars/Olympus of the team mars, so the team uses UTC"] {
        assert!(report.contains(part), "{report}");
    }
    assert_eq!(list_zones(&url).await, ["Asia/Calcutta", "Mars/Olympus"]);
    let _server = Running::start(&mut quorum(&url, &["serve"])).await;
    assert_eq!(list_zones(&url).await, ["Asia/Kolkata", "Mars/Olympus"]);
}

#[testkit::test(slow)]
async fn a_restore_renames_unknown_zones(db: PgPool) {
    let (old, new, folder) = (url_of(&db), empty_database(&db).await, tempfile::tempdir().unwrap());
    execute(&old, TEAMS).await;
    execute(&new, ONLY_KOLKATA).await;
    let file = folder.path().join("backup.tar");
    succeed(quorum(&old, &["backup"]).arg(&file)).await;
    succeed(quorum(&new, &["restore"]).arg(&file)).await;
    assert_eq!(list_zones(&new).await, ["Asia/Kolkata", "Mars/Olympus"]);
}
