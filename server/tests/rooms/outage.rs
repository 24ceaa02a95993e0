//! PostgreSQL becomes unavailable during editing and recovers. People keep collaborating, nothing is acknowledged early, nothing is lost.

use std::process::Stdio;
use std::sync::atomic::Ordering;
use std::time::Duration;

use rooms::{Limits, RoomError};
use sqlx::{AssertSqlSafe, Connection, PgConnection, PgPool};
use tokio::io::{AsyncBufReadExt, BufReader};

use crate::operating::support::{quorum, url_of, wait_until};
use crate::rooms::client::{Client, Server};
use crate::rooms::support::{World, test_limits};

/// A connection to another database on the same server, used to take the test's database offline.
struct Outage(PgConnection, String);

impl Outage {
    /// Terminates all connections and refuses new connections.
    async fn begin(db: &PgPool) -> Self {
        Self::after(db, "allow_connections false").await
    }

    /// Refuses connections with a code that says nothing of an outage, as PostgreSQL can on a full disk. Also returns that refusal.
    async fn with_unusual_code(db: &PgPool) -> (Self, sqlx::Error) {
        let outage = Self::after(db, "set local_preload_libraries = 'missing'").await;
        loop {
            // The pool first hands out the connections that were ended.
            match db::ping(db).await {
                Err(error) if error.as_database_error().is_some_and(|error| error.message().contains("missing")) => return (outage, error),
                _ => {}
            }
        }
    }

    async fn after(db: &PgPool, alteration: &str) -> Self {
        let options = db.connect_options();
        let name = options.get_database().unwrap().to_owned();
        let mut connection = PgConnection::connect_with(&options.as_ref().clone().database("postgres")).await.unwrap();
        sqlx::raw_sql(AssertSqlSafe(format!("alter database \"{name}\" {alteration}"))).execute(&mut connection).await.unwrap();
        sqlx::query("select pg_terminate_backend(pid) from pg_stat_activity where datname = $1")
            .bind(&name)
            .execute(&mut connection)
            .await
            .unwrap();
        Self(connection, name)
    }

    async fn end(mut self) {
        for alteration in ["allow_connections true", "reset local_preload_libraries"] {
            sqlx::raw_sql(AssertSqlSafe(format!("alter database \"{}\" {alteration}", self.1))).execute(&mut self.0).await.unwrap();
        }
    }
}

#[testkit::test(own_database)]
async fn edits_made_during_an_outage_are_stored_afterwards(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let mut ben = Client::open_synced(&server, &world, &world.ben).await;
    ada.insert(0, "before ").await;
    ada.wait_saved().await;
    ben.wait_saved().await;
    ben.until(|ben| ben.text() == "before ").await;
    let before = (ada.acked, ben.acked);

    let outage = Outage::begin(&db).await;
    ada.insert(7, "during ").await;
    ben.until(|ben| ben.text() == "before during " && ben.modes == [1]).await;
    ben.insert(14, "too ").await;
    ada.until(|ada| ada.text() == "before during too " && ada.modes == [1]).await;
    ada.delete(0, 7).await;
    ben.until(|ben| ben.text() == "during too ").await;
    assert_eq!((ada.acked, ben.acked), before, "nothing of it is called saved");
    assert!(world.rooms.is_degraded());
    // Server-side reads and edits fail, because they cannot be warned that the text may be lost.
    assert_eq!(world.set_text("by the server").await, Err(RoomError::Unavailable));
    assert_eq!(world.rooms.read(world.document).await.unwrap_err(), RoomError::Unavailable);

    outage.end().await;
    ada.wait_saved().await;
    ben.wait_saved().await;
    ada.until(|ada| ada.modes == [1, 0]).await;
    ben.until(|ben| ben.modes == [1, 0]).await;
    assert_eq!(world.text().await, "during too ");
    let world = world.restarted().await;
    assert_eq!(world.text().await, "during too ");
}

#[testkit::test(own_database)]
async fn edits_are_kept_whatever_code_postgresql_refuses_a_connection_with(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let mut ben = Client::open_synced(&server, &world, &world.ben).await;
    // The first edit of a Yjs client needs the database.
    ada.insert(0, "before ").await;
    ada.wait_saved().await;
    wait_until("the committer has given its connection back", async || db.num_idle() == db.size() as usize).await;

    let (outage, refusal) = Outage::with_unusual_code(&db).await;
    ada.insert(7, "during").await;
    ben.until(|ben| ben.text() == "before during" && ben.modes == [1]).await;
    assert_eq!(service::Error::from(refusal).0.status(), 503);

    outage.end().await;
    ada.wait_saved().await;
    assert_eq!(world.restarted().await.text().await, "before during");
}

#[testkit::test(slow, own_database)]
async fn a_starting_process_waits_whatever_code_postgresql_refuses_it_with(db: PgPool) {
    let (outage, _) = Outage::with_unusual_code(&db).await;
    let mut command = quorum(&url_of(&db), &["provider", "list", "--database-wait", "3600"]);
    let mut child = command.stdout(Stdio::null()).stderr(Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(child.stderr.take().unwrap()).lines();
    while !lines.next_line().await.unwrap().expect("it waits").contains("waiting for PostgreSQL") {}
    outage.end().await;
    assert!(child.wait().await.unwrap().success());
}

#[testkit::test(own_database)]
async fn new_connections_during_an_outage_are_told_to_retry(db: PgPool) {
    let world = World::new(&db).await;
    world.set_text("on disk").await.unwrap();
    let server = Server::start(&world).await;
    let outage = Outage::begin(&db).await;
    assert_eq!(Client::open(&server, &world, &world.dot).await.until_closed().await, 4529);
    outage.end().await;
    assert_eq!(Client::open_synced(&server, &world, &world.dot).await.text(), "on disk");
}

#[testkit::test(own_database)]
async fn a_client_that_may_have_lost_access_during_an_outage_is_disconnected(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let outage = Outage::begin(&db).await;
    world.rooms.access_changed(world.ada.account).await;
    assert_eq!(ada.until_closed().await, 4509);
    outage.end().await;
}

#[testkit::test(own_database)]
async fn a_role_revoked_during_an_outage_applies_to_all_uncommitted_edits(db: PgPool) {
    let world = World::with_limits(&db, Limits { slow_commit: Duration::from_secs(2), ..test_limits() }).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let mut dot = Client::open_synced(&server, &world, &world.dot).await;
    let mut hold = db.begin().await.unwrap();
    // The database is slow, not unavailable, so the role can still be changed.
    sqlx::raw_sql("lock table updates in exclusive mode").execute(&mut *hold).await.unwrap();
    ada.insert(0, "seen, not saved").await;
    dot.until(|dot| dot.text() == "seen, not saved" && dot.modes == [1]).await;
    world.set_role(world.ada.account, "viewer").await;
    // The blocked batch has already read the roles. Terminating its connection discards it.
    sqlx::query("select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'")
        .execute(&db)
        .await
        .unwrap();
    hold.rollback().await.unwrap();
    ada.until(|ada| ada.refused.first().is_some_and(|reason| reason == "role")).await;
    assert_eq!((world.text().await.as_str(), ada.acked), ("", 1));
    assert_eq!(ada.text(), "seen, not saved", "its author has it, and may download it");
    assert_eq!(Client::open_synced(&server, &world, &world.ben).await.text(), "");
}

#[testkit::test]
async fn a_hanging_credential_check_does_not_block_editing(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    server.hangs.store(true, Ordering::Relaxed);
    // Makes the socket recheck its credential.
    world.rooms.access_changed(world.ada.account).await;
    ada.insert(0, "still here").await;
    ada.wait_saved().await;
    assert_eq!(world.text().await, "still here");
}
