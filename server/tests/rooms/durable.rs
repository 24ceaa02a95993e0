//! Acknowledged edits are on disk: crashes, slow and unavailable databases, compaction and unloading.

use std::time::Duration;

use bus::Bus;
use platform::clock::Clock;
use rooms::{Limits, RoomError, Rooms};
use sqlx::postgres::PgPoolOptions;
use sqlx::{Connection, PgConnection, PgPool};
use testkit::outlet::room_channel;

use crate::rooms::client::{Client, Server};
use crate::rooms::support::{World, test_limits};

/// Locks the log, blocking all appends while the returned connection lives.
async fn block_appends(db: &PgPool) -> PgConnection {
    let options = db.connect_options();
    let mut connection = PgConnection::connect_with(&options).await.unwrap();
    sqlx::raw_sql("begin; lock table updates in access exclusive mode").execute(&mut connection).await.unwrap();
    connection
}

async fn unblock(mut connection: PgConnection) {
    sqlx::raw_sql("rollback").execute(&mut connection).await.unwrap();
}

#[testkit::test(own_database)]
async fn a_deletion_interrupted_before_its_commit_is_not_acknowledged_and_is_resent(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    ada.insert(0, "keep this").await;
    ada.wait_saved().await;
    let before = ada.acked;
    let block = block_appends(&db).await;
    ada.delete(0, 4).await;
    ada.wait_handled().await;
    assert_eq!(ada.acked, before);
    // Simulates a crash: the process's connections end, along with their pending writes.
    sqlx::query("select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'")
        .execute(&db)
        .await
        .unwrap();
    let Client { doc, .. } = ada;
    let other = Rooms::with_limits(db.clone(), Clock::system(), &Bus::default(), test_limits());
    unblock(block).await;
    let world = World { rooms: other, ..world };
    let server = Server::start(&world).await;
    let mut back = Client::open_with(&server, world.document, &world.ada, doc, true).await;
    back.until(|back| back.sent == 1 && back.acked == 1).await;
    assert_eq!(world.text().await, " this");
}

#[testkit::test]
async fn during_slow_commits_editing_continues_and_nothing_is_acknowledged(db: PgPool) {
    let world = World::with_limits(&db, Limits { slow_commit: Duration::from_secs(2), ..test_limits() }).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let mut ben = Client::open_synced(&server, &world, &world.ben).await;
    ada.wait_saved().await;
    let before = ada.acked;
    let block = block_appends(&db).await;
    ada.insert(0, "seen before it is saved").await;
    ben.until(|ben| ben.text() == "seen before it is saved" && ben.modes == [1]).await;
    ben.insert(0, "and answered: ").await;
    ada.until(|ada| ada.text().starts_with("and answered") && ada.modes == [1]).await;
    assert_eq!(ada.acked, before);
    assert!(world.rooms.is_degraded());
    assert_eq!(world.set_text("by the server").await, Err(RoomError::Unavailable));
    assert_eq!(world.rooms.read(world.document).await.unwrap_err(), RoomError::Unavailable);
    unblock(block).await;
    ada.wait_saved().await;
    ben.wait_saved().await;
    ada.until(|ada| ada.modes == [1, 0]).await;
    assert_eq!(world.text().await, "and answered: seen before it is saved");
}

#[testkit::test]
async fn memory_for_uncommitted_edits_is_bounded(db: PgPool) {
    let world = World::with_limits(&db, Limits { slow_commit: Duration::from_secs(2), uncommitted_bytes: 2_000, ..test_limits() }).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    ada.wait_saved().await;
    let block = block_appends(&db).await;
    ada.insert(0, &"x".repeat(1_500)).await;
    ada.wait_handled().await;
    ada.insert(0, &"y".repeat(1_500)).await;
    assert_eq!(ada.until_closed().await, 4529);
    unblock(block).await;
    while world.rooms.read(world.document).await.is_err() {
        tokio::task::yield_now().await;
    }
    let Client { doc, .. } = ada;
    let mut back = Client::open_with(&server, world.document, &world.ada, doc, true).await;
    back.until(|back| back.sent == 1 && back.acked == 1).await;
    assert_eq!(world.text().await.len(), 3_000);
}

#[testkit::test(own_database)]
async fn a_database_that_drops_every_connection_loses_nothing_acknowledged(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let mut expected = String::new();
    for _ in 0..5 {
        for word in ["alpha ", "beta "] {
            ada.insert(u32::try_from(expected.len()).unwrap(), word).await;
            expected.push_str(word);
        }
        let killer = PgConnection::connect_with(&db.connect_options()).await;
        let mut killer = killer.unwrap();
        sqlx::query(
            "select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()",
        )
        .execute(&mut killer)
        .await
        .unwrap();
        ada.until(|ada| ada.acked == ada.sent || ada.closed.is_some()).await;
        // A room that loses its connection while it reads its log again asks its peers to come back.
        if let Some(code) = ada.closed {
            assert_eq!(code, 4509);
            ada = Client::open_with(&server, world.document, &world.ada, ada.doc.clone(), true).await;
            ada.until(|ada| ada.step1_received > 0 && ada.acked == ada.sent).await;
        }
    }
    let world = world.restarted().await;
    assert_eq!(world.text().await, expected);
}

#[testkit::test]
async fn an_append_waits_while_its_document_is_locked(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let mut merge = db.begin().await.unwrap();
    sqlx::query("select from documents where id = $1 for update").bind(world.document.0).execute(&mut *merge).await.unwrap();
    ada.insert(0, "during the merge").await;
    ada.wait_handled().await;
    assert_eq!(world.log_rows().await, 0);
    sqlx::query("update documents set state = 'closed' where id = $1").bind(world.document.0).execute(&mut *merge).await.unwrap();
    merge.commit().await.unwrap();
    ada.until(|ada| ada.refused == ["closed"]).await;
    assert_eq!(world.log_rows().await, 0);
    assert_eq!(world.text().await, "");
}

#[testkit::test]
async fn other_documents_are_written_while_one_is_locked(db: PgPool) {
    let world = World::new(&db).await;
    let other = crate::rooms::support::insert_proposal(&db, world.team).await;
    world.create_log(other, rooms::log::InitialContent::Empty).await;
    let server = Server::start(&world).await;
    let mut merge = db.begin().await.unwrap();
    sqlx::query("select from documents where id = $1 for update").bind(world.document.0).execute(&mut *merge).await.unwrap();
    let mut waits = Client::open_synced(&server, &world, &world.ada).await;
    waits.insert(0, "waits").await;
    waits.wait_handled().await;
    let mut goes_on = Client::open_with(&server, other, &world.ada, crate::rooms::client::document(), true).await;
    goes_on.until(|one| one.step2_received > 0).await;
    goes_on.insert(0, "goes on").await;
    goes_on.wait_saved().await;
    merge.commit().await.unwrap();
    waits.wait_saved().await;
}

#[testkit::test]
async fn the_log_is_compacted_into_a_verified_snapshot_and_keeps_its_authors(db: PgPool) {
    let world = World::with_limits(&db, Limits { snapshot_rows: 20, ..test_limits() }).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    for at in 0..50 {
        ada.insert(at, "x").await;
        ada.wait_saved().await;
    }
    let covered = || async { world.log_rows().await < 20 };
    while !covered().await {
        tokio::task::yield_now().await;
    }
    let snapshots: i64 = sqlx::query_scalar("select count(*) from snapshots").fetch_one(&db).await.unwrap();
    assert!(snapshots >= 1);
    let first: i64 = sqlx::query_scalar("select first_seq from contributions").fetch_one(&db).await.unwrap();
    assert_eq!(first, 1);
    let world = world.restarted().await;
    assert_eq!(world.text().await, "x".repeat(50));
}

#[testkit::test]
async fn unused_rooms_are_unloaded_and_reopen(db: PgPool) {
    let limits = Limits { unload_after: Duration::from_millis(20), dormant_after: Duration::from_millis(20), ..test_limits() };
    let world = World::with_limits(&db, limits).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let rests = || world.rooms.metrics().lines().find(|connection| connection.starts_with("quorum_rooms_rested_total")).unwrap().to_owned();
    let before = rests();
    ada.insert(0, "rests").await;
    ada.wait_saved().await;
    // An idle room keeps only its encoded state, and wakes up for readers and writers.
    while rests() == before {
        tokio::task::yield_now().await;
    }
    let mut ben = Client::open_synced(&server, &world, &world.ben).await;
    assert_eq!(ben.text(), "rests");
    ben.insert(5, " well").await;
    ada.until(|ada| ada.text() == "rests well").await;
    drop((ada, ben));
    while world.rooms.open_count() > 0 {
        tokio::task::yield_now().await;
    }
    assert_eq!(world.text().await, "rests well");
}

#[testkit::test]
async fn a_stopping_server_saves_pending_edits_and_closes_with_the_restart_code(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    ada.insert(0, "last words").await;
    ada.wait_handled().await;
    world.rooms.shutdown().await;
    assert_eq!(ada.until_closed().await, 1012);
    assert_eq!(ada.acked, ada.sent);
    assert_eq!(Client::open(&server, &world, &world.ada).await.until_closed().await, 1012);
}

#[testkit::test]
async fn the_end_of_a_writing_session_stores_the_text_and_its_authors(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    ada.insert(0, "one").await;
    ada.wait_saved().await;
    drop(ada);
    // A restart does not split the session.
    let world = world.restarted().await;
    let server = Server::start(&world).await;
    let mut ben = Client::open_synced(&server, &world, &world.ben).await;
    ben.insert(3, " two").await;
    ben.wait_saved().await;
    drop(ben);
    let world = world.restarted().await;
    let kept: Vec<(i64, String, Vec<uuid::Uuid>)> =
        sqlx::query_as("select seq, text, authors from checkpoints").fetch_all(&db).await.unwrap();
    let mut both = vec![world.ada.account.0, world.ben.account.0];
    both.sort_unstable();
    assert_eq!(kept.len(), 1, "{kept:?}");
    let (seq, text, mut authors) = kept.into_iter().next().unwrap();
    authors.sort_unstable();
    assert_eq!((seq, text.as_str(), authors), (2, "one two", both));
}

#[testkit::test]
async fn an_edit_refused_during_shutdown_is_not_acknowledged(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    ada.wait_saved().await;
    let before = ada.acked;
    // A simultaneous merge locks the row, so the append waits.
    let mut merge = db.begin().await.unwrap();
    sqlx::query("update documents set state = 'closed' where id = $1").bind(world.document.0).execute(&mut *merge).await.unwrap();
    ada.insert(0, "too late").await;
    ada.wait_handled().await;
    let rooms = world.rooms.clone();
    let stopping = tokio::spawn(async move { rooms.shutdown().await });
    while !stopping.is_finished() && world.rooms.connect(world.document, &world.ben, false, room_channel().0).await.is_ok() {
        tokio::task::yield_now().await;
    }
    merge.commit().await.unwrap();
    assert_eq!(ada.until_closed().await, 1012);
    stopping.await.unwrap();
    assert_eq!((ada.acked, world.log_rows().await), (before, 0));
}

/// A process's knowledge of a log is valid for one connection only, because the next may reach a database with less data.
#[testkit::test]
async fn after_an_idle_period_the_head_is_read_from_the_log(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let committer = async || -> Option<uuid::Uuid> {
        sqlx::query_scalar("select committer from documents where id = $1").bind(world.document.0).fetch_one(&db).await.unwrap()
    };
    ada.insert(0, "a").await;
    ada.wait_saved().await;
    let first = committer().await;
    assert!(first.is_some());
    // Stays idle until the committer has released its connection.
    for pause in 1.. {
        tokio::time::sleep(Duration::from_millis(500 * pause)).await;
        ada.insert(0, "b").await;
        ada.wait_saved().await;
        if committer().await != first {
            break;
        }
    }
    assert_eq!(world.restarted().await.text().await, ada.text());
}

#[testkit::test]
async fn a_cancelled_begin_leaves_no_connection_in_a_transaction(db: PgPool) {
    let one = PgPoolOptions::new().max_connections(1).test_before_acquire(false);
    let pool = one.connect_with(db.connect_options().as_ref().clone()).await.unwrap();
    let mut beginning = Box::pin(db::begin(&pool));
    assert!(futures::poll!(beginning.as_mut()).is_pending());
    tokio::task::yield_now().await;
    drop(beginning);
    let id = async || sqlx::query_scalar::<_, String>("select pg_current_xact_id()::text").fetch_one(&pool).await.unwrap();
    assert_ne!(id().await, id().await, "two statements are one transaction");
}
