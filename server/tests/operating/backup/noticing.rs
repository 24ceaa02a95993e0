//! The server tells a restore from everything else that happens to a database.

use sqlx::{Connection, PgConnection, PgPool};
use testkit::database::unused_name;
use tokio::process::Command;

use super::fixture::{World, ask, execute, restore};
use crate::operating::support::{empty_database, quorum, succeed};

/// psql does not know the options that sqlx adds to a URL.
fn plain(url: &str) -> &str {
    url.split('?').next().unwrap()
}

/// Runs a command, as any start does, and returns whether the server is closed and the number of the next design.
async fn after_start(url: &str) -> String {
    succeed(&mut quorum(url, &["migrate"])).await;
    ask(url, "select (is_server_closed(), (select next_design from teams))").await
}

#[testkit::test(slow)]
async fn every_kind_of_restore_is_noticed_once(db: PgPool) {
    let world = World::new(db.clone()).await;
    assert_eq!(after_start(&world.url).await, "(f,2)");
    let (custom, sql) = (world.file("dump"), world.file("dump.sql"));
    succeed(Command::new("pg_dump").args(["--format=custom", plain(&world.url), "--file"]).arg(&custom)).await;
    succeed(Command::new("pg_dump").args([plain(&world.url), "--file"]).arg(&sql)).await;

    let target = empty_database(&db).await;
    for options in [&["--single-transaction"][..], &["--clean"]] {
        succeed(Command::new("pg_restore").args(options).args(["--dbname", plain(&target)]).arg(&custom)).await;
        assert_eq!([after_start(&target).await, after_start(&target).await], ["(t,102)", "(t,102)"], "{options:?}");
        succeed(&mut quorum(&target, &["recovery", "open"])).await;
        assert_eq!(after_start(&target).await, "(f,102)");
    }
    succeed(&mut quorum(&target, &["recovery", "declare"])).await;
    assert_eq!(after_start(&target).await, "(t,202)");
    succeed(&mut quorum(&target, &["recovery", "open"])).await;
    execute(&target, "update instance set restored_at = now()").await;
    assert_eq!([after_start(&target).await, after_start(&target).await], ["(t,302)", "(t,302)"]);

    let target = empty_database(&db).await;
    succeed(Command::new("psql").args(["-Xq", "-v", "ON_ERROR_STOP=1", plain(&target), "--file"]).arg(&sql)).await;
    execute(&target, "update instance set restored_at = now()").await;
    assert_eq!(after_start(&target).await, "(t,102)", "a dump that is also declared counts once");
    assert_eq!(ask(&target, "select restored_from >= (select max(at) from history) from instance").await, "true");
}

#[testkit::test(slow)]
async fn a_rewritten_table_and_a_copy_from_a_template_are_no_restore(db: PgPool) {
    let world = World::new(db.clone()).await;
    let original = empty_database(&db).await;
    restore(&original, &world.back_up().await, &["--open"]).await;
    execute(&original, "vacuum (full, freeze)").await;
    assert_eq!(after_start(&original).await, "(f,102)");

    let (template, name) = (ask(&original, "select current_database()").await, unused_name());
    execute(&world.url, &format!("create database {name} template {template}")).await;
    assert_eq!(after_start(&original.replace(&template, &name)).await, "(f,102)");
}

#[testkit::test(slow, no_schema)]
async fn an_upgrade_closes_only_a_restored_database_that_nobody_has_used_since(db: PgPool) {
    let used = "insert into security_events (id, at, action, detail) values (gen_random_uuid(), now(), 'signed_in', '')";
    let restored = "update instance set restored_at = now() - interval '1 hour'";
    for (past, expected) in [(used.to_owned(), "(f,1)"), (format!("{restored}; {used}"), "(f,1)"), (restored.to_owned(), "(t,101)")] {
        let url = empty_database(&db).await;
        let mut old = PgConnection::connect(&url).await.unwrap();
        db::MIGRATIONS.run_to(90, &mut old).await.unwrap();
        old.close().await.unwrap();
        execute(&url, "insert into teams (id, slug, name, created_at) values (gen_random_uuid(), 'old', 'Old', now())").await;
        execute(&url, &past).await;
        assert_eq!(after_start(&url).await, expected, "{past}");
    }
}
