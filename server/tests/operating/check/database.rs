//! The lines database, schema and clock. Functions that come before PostgreSQL's own on the search path make it seem old, slow or late.

use sqlx::{AssertSqlSafe, Connection, PgConnection, PgPool};
use url::Url;

use super::{Report, check};
use crate::common::port::free_port;
use crate::operating::support::{empty_database, quorum, run, url_of};

async fn execute(db: &PgPool, sql: &str) {
    let name = db.connect_options().get_database().unwrap().to_owned();
    sqlx::raw_sql(AssertSqlSafe(sql.replace("THIS", &format!("\"{name}\"")))).execute(db).await.unwrap();
}

async fn shadow(db: &PgPool, function: &str, body: &str) {
    let path = "alter database THIS set search_path = public, pg_catalog";
    execute(db, &format!("{path}; create or replace function public.{function} language sql as $${body}$$")).await;
}

/// Takes pairs of name and value as SQL rows.
pub async fn shadow_settings(db: &PgPool, rows: &str) {
    let body = format!("select coalesce((select column2 from (values {rows}) as v where column1 = $1), pg_catalog.current_setting($1))");
    shadow(db, "current_setting(text) returns text", &body).await;
}

#[testkit::test(slow)]
async fn check_names_a_database_that_cannot_be_reached(db: PgPool) {
    let mut missing = Url::parse(&url_of(&db)).unwrap();
    missing.set_path("missing");
    let closed = format!("postgres://ada:hunter2@127.0.0.1:{}/quorum", free_port());
    for url in ["", "mysql://ada:hunter2@localhost", &closed, missing.as_str()] {
        Report::of(&mut check(url)).await.says("wrong database", &["DATABASE_URL"]).says("skipped schema", &[]).says("ok pictures", &[]);
    }
}

#[testkit::test(slow, own_database)]
async fn database_errors_name_no_line_of_postgresqls_source(db: PgPool) {
    let mut missing = Url::parse(&url_of(&db)).unwrap();
    missing.set_path("missing");
    let report = Report::of(&mut check(missing.as_str())).await.0;
    let refusal = run(&mut quorum(missing.as_str(), &["migrate"])).await.err;
    execute(&db, "alter table security_events rename to missing").await;
    let log = run(&mut quorum(&url_of(&db), &["events"])).await.err;
    for text in [report, refusal, log] {
        assert!(text.contains("does not exist") && !text.contains("at line"), "{text}");
    }
}

#[testkit::test(slow, own_database)]
async fn check_names_an_old_a_slow_and_a_read_only_database(db: PgPool) {
    let mut command = check(&url_of(&db));
    shadow_settings(&db, "('server_version_num', '140012')").await;
    Report::of(&mut command).await.says("wrong database", &["PostgreSQL 14 is too old", "DATABASE_URL"]);
    shadow_settings(&db, "('fsync', 'on')").await;
    shadow(&db, "pg_logical_emit_message(boolean, text, text) returns text", "select pg_sleep(0.012)::text").await;
    Report::of(&mut command).await.says("wrong database", &["A commit takes", "DATABASE_URL"]).says("ok clock", &[]);
    execute(&db, "alter database THIS set default_transaction_read_only = on").await;
    Report::of(&mut command).await.says("wrong database", &["read-only", "DATABASE_URL"]);
}

#[testkit::test(slow, own_database)]
async fn check_warns_of_a_database_that_can_lose_commits_but_not_of_fsync_on_neon(db: PgPool) {
    shadow_settings(&db, "('fsync', 'off')").await;
    execute(&db, "alter database THIS set synchronous_commit = off").await;
    // As at a provider that withholds the function. The line then does not depend on how busy this machine is.
    shadow(&db, "pg_logical_emit_message(boolean, text, text) returns text", "select $2::int::text").await;
    Report::of(&mut check(&url_of(&db))).await.says("warning database", &["fsync = on", "synchronous_commit = on", "could not be timed"]);
    // Anybody can set this name. Only Neon's extension defines it, and so has it listed.
    execute(&db, "alter database THIS set neon.timeline_id = '4b4541ad75370114cd7956e457cc875f'").await;
    Report::of(&mut check(&url_of(&db))).await.says("warning database", &["fsync = on"]);
    let listed = "select name, setting from pg_catalog.pg_settings union select 'neon.timeline_id', current_setting('neon.timeline_id')";
    execute(&db, &format!("create view public.pg_settings as {listed}")).await;
    let on_neon = Report::of(&mut check(&url_of(&db))).await;
    assert!(!on_neon.says("warning database", &["synchronous_commit = on"]).has("warning database", &["fsync"]), "{}", on_neon.0);
}

#[testkit::test(slow, own_database)]
async fn check_names_a_missing_right(db: PgPool) {
    let role = testkit::database::unused_name();
    execute(&db, &format!("create role {role} login password 'hunter2'; revoke create on schema public from public")).await;
    let mut url = Url::parse(&url_of(&db)).unwrap();
    url.set_username(&role).unwrap();
    url.set_password(Some("hunter2")).unwrap();
    let mut command = check(url.as_str());
    Report::of(&mut command).await.says("wrong database", &["may not create tables", &format!("owner to {role}"), "DATABASE_URL"]);
    execute(&db, &format!("grant create on schema public to {role}")).await;
    Report::of(&mut command).await.says("wrong database", &["The tables belong to", "DATABASE_URL"]);
    execute(&db, &format!("drop owned by {role}; drop role {role}")).await;
}

#[testkit::test(slow)]
async fn check_and_migrate_name_a_wrong_encoding(db: PgPool) {
    let name = testkit::database::unused_name();
    execute(&db, &format!("create database {name} template template0 encoding 'LATIN1' locale 'C'")).await;
    let mut url = Url::parse(&url_of(&db)).unwrap();
    url.set_path(&name);
    Report::of(&mut check(url.as_str())).await.says("wrong database", &["encoding LATIN1", "create database", "DATABASE_URL"]);
    let refusal = run(&mut quorum(url.as_str(), &["migrate"])).await.err;
    assert!(refusal.contains("Quorum needs UTF8"), "{refusal}");
}

#[testkit::test(slow, own_database)]
async fn check_names_each_connection_limit_below_what_a_server_opens(db: PgPool) {
    let role = testkit::database::unused_name();
    execute(&db, &format!("create role {role} login password 'hunter2' connection limit 16; alter database THIS connection limit 16"))
        .await;
    shadow_settings(&db, "('max_connections', '19'), ('superuser_reserved_connections', '3')").await;
    let mut url = Url::parse(&url_of(&db)).unwrap();
    url.set_username(&role).unwrap();
    url.set_password(Some("hunter2")).unwrap();
    let mut command = check(url.as_str());
    let name = url.path().trim_start_matches('/');
    Report::of(&mut command)
        .await
        .says("wrong database", &[&format!("alter role {role} connection limit 22"), "QUORUM_DATABASE_CONNECTIONS"])
        .says("wrong database", &[&format!("alter database {name} connection limit 22"), "Raise max_connections"]);
    let smaller = Report::of(command.env("QUORUM_DATABASE_CONNECTIONS", "15")).await;
    assert!(!smaller.0.contains("connection limit"), "{}", smaller.0);
    execute(&db, &format!("drop role {role}")).await;
}

#[testkit::test(slow)]
async fn check_leaves_an_empty_database_empty(db: PgPool) {
    let url = empty_database(&db).await;
    Report::of(&mut check(&url)).await.says("ok schema", &[]);
    let mut empty = PgConnection::connect(&url).await.unwrap();
    let count = sqlx::query_scalar::<_, i64>("select count(*) from pg_class where relnamespace = 'public'::regnamespace");
    assert_eq!(count.fetch_one(&mut empty).await.unwrap(), 0);
}

#[testkit::test(slow)]
async fn check_names_a_schema_that_is_too_new(db: PgPool) {
    Report::of(&mut check(&url_of(&db))).await.says("ok schema", &[]);
    execute(&db, "insert into _sqlx_migrations values (9000, 'later', now(), true, '', 0)").await;
    Report::of(&mut check(&url_of(&db))).await.says("wrong schema", &["9000"]);
}

#[testkit::test(slow, own_database)]
async fn check_names_a_clock_that_differs(db: PgPool) {
    for (shift, start, part) in [("1 hour", "wrong", "ahead of"), ("-1 hour", "wrong", "behind"), ("1 second", "ok", "agree")] {
        shadow(&db, "clock_timestamp() returns timestamptz", &format!("select pg_catalog.clock_timestamp() + interval '{shift}'")).await;
        Report::of(&mut check(&url_of(&db))).await.says(&format!("{start} clock"), &[part]);
    }
}
