//! Everything shown to another client is already on disk, and a document that cannot be written does not block others.

use std::time::Duration;

use rooms::log::InitialContent;
use rooms::{Limits, lineage, wire};
use sqlx::{Connection, PgConnection, PgPool};
use testkit::outlet::room_channel;

use crate::rooms::client::{Client, Server, document};
use crate::rooms::support::{World, insert_proposal, test_limits};

/// Returns limits under which a slow database never degrades the process, so that tests can observe normal operation.
fn never_degraded() -> Limits {
    Limits { slow_commit: Duration::from_hours(1), commit_timeout: Duration::from_hours(1), ..test_limits() }
}

/// Locks the log, blocking all appends until the returned transaction is rolled back.
async fn block_appends(db: &PgPool) -> PgConnection {
    let mut connection = PgConnection::connect_with(&db.connect_options()).await.unwrap();
    sqlx::raw_sql("begin; lock table updates in exclusive mode").execute(&mut connection).await.unwrap();
    connection
}

/// Waits until an append is blocked on the lock.
async fn wait_for_blocked_append(db: &PgPool) {
    let waits = "select exists (select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock')";
    while !sqlx::query_scalar::<_, bool>(waits).fetch_one(db).await.unwrap() {
        tokio::task::yield_now().await;
    }
}

#[testkit::test]
async fn an_edit_is_neither_shown_nor_acknowledged_before_it_is_committed(db: PgPool) {
    let world = World::with_limits(&db, never_degraded()).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let mut ben = Client::open_synced(&server, &world, &world.ben).await;
    ada.wait_saved().await;
    let (acked, seen) = (ada.acked, ben.updates);
    let block = block_appends(&db).await;
    ada.insert(0, "on its way").await;
    ada.wait_handled().await;
    wait_for_blocked_append(&db).await;

    // This applies to connected clients, new clients and server-side reads alike.
    let mut cem = Client::open(&server, &world, &world.cem).await;
    let reading = tokio::spawn({
        let (rooms, document) = (world.rooms.clone(), world.document);
        async move { rooms.read(document).await }
    });
    // Presence needs no commit, and is echoed after everything that the room handled before it.
    ben.wait_handled().await;
    cem.wait_handled().await;
    assert_eq!((ben.updates, ben.text().as_str()), (seen, ""));
    assert_eq!((cem.step2_received, cem.text().as_str()), (0, ""));
    assert!(!reading.is_finished());
    assert_eq!((ada.acked, ada.modes.len(), world.rooms.is_degraded()), (acked, 0, false));

    drop(block);
    ada.wait_saved().await;
    ben.until(|ben| ben.text() == "on its way").await;
    cem.until(|cem| cem.step2_received == 1 && cem.text() == "on its way").await;
    assert_eq!(reading.await.unwrap().unwrap().text, "on its way");
}

#[testkit::test]
async fn an_edit_that_is_finally_refused_is_never_shown(db: PgPool) {
    let world = World::with_limits(&db, never_degraded()).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let mut ben = Client::open_synced(&server, &world, &world.ben).await;
    let mut merge = db.begin().await.unwrap();
    sqlx::query("update documents set state = 'closed' where id = $1").bind(world.document.0).execute(&mut *merge).await.unwrap();
    ada.insert(0, "too late").await;
    ada.wait_handled().await;
    let reading = tokio::spawn({
        let (rooms, document) = (world.rooms.clone(), world.document);
        async move { rooms.read(document).await }
    });
    ben.wait_handled().await;
    assert_eq!(ben.text(), "");
    merge.commit().await.unwrap();
    ada.until(|ada| ada.refused == ["closed"]).await;
    assert_eq!(reading.await.unwrap().unwrap().text, "");
    ben.wait_handled().await;
    assert_eq!((ben.text(), ada.text()), (String::new(), "too late".into()), "its author still has it");
}

#[testkit::test(own_database)]
async fn when_one_document_in_a_batch_fails_the_others_are_written(db: PgPool) {
    let world = World::new(&db).await;
    let (other, first) = (insert_proposal(&db, world.team).await, insert_proposal(&db, world.team).await);
    world.create_log(other, InitialContent::Empty).await;
    world.create_log(first, InitialContent::Empty).await;
    sqlx::raw_sql(sqlx::AssertSqlSafe(format!(
        "create function refuse() returns trigger language plpgsql as $$ begin raise 'this disk has a hole'; end $$;
         create trigger refuse before insert on updates for each row when (new.document = '{other}') execute function refuse()",
    )))
    .execute(&db)
    .await
    .unwrap();
    let server = Server::start(&world).await;
    let mut lucky = Client::open_synced(&server, &world, &world.ada).await;
    let mut unlucky = Client::open_with(&server, other, &world.ben, document(), true).await;
    unlucky.until(|unlucky| unlucky.step2_received > 0).await;
    // While one batch is blocked, both documents' rows accumulate for the next.
    let block = block_appends(&db).await;
    let mut earlier = Client::open_with(&server, first, &world.ada, document(), true).await;
    earlier.until(|earlier| earlier.step2_received > 0).await;
    earlier.insert(0, "earlier").await;
    wait_for_blocked_append(&db).await;
    lucky.insert(0, "written").await;
    unlucky.insert(0, "not written").await;
    lucky.wait_handled().await;
    unlucky.wait_handled().await;
    drop(block);
    earlier.wait_saved().await;
    lucky.wait_saved().await;
    assert_eq!(unlucky.until_closed().await, 1011, "its author is told, and keeps what they wrote");
    assert_eq!((unlucky.acked, world.text().await.as_str()), (1, "written"));
    assert_eq!(world.rooms.read(other).await.unwrap().text, "");
    sqlx::raw_sql("drop trigger refuse on updates").execute(&db).await.unwrap();
    let mut back = Client::open_with(&server, other, &world.ben, unlucky.doc, true).await;
    back.until(|back| back.acked == 1).await;
    assert_eq!(world.rooms.read(other).await.unwrap().text, "not written");
}

#[testkit::test]
async fn the_log_has_no_gaps_under_concurrent_writes(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let mut ben = Client::open_synced(&server, &world, &world.ben).await;
    for word in 0..40 {
        ada.insert(0, &format!("a{word} ")).await;
        ben.insert(0, &format!("b{word} ")).await;
        if word % 10 == 0 {
            world.rooms.edit(world.document, server_edit(&world, word)).await.unwrap();
        }
    }
    ada.wait_saved().await;
    ben.wait_saved().await;
    let (rows, first, last, head): (i64, i64, i64, i64) =
        sqlx::query_as("select count(*), min(seq), max(seq), head(document) from updates group by document").fetch_one(&db).await.unwrap();
    assert_eq!((rows, first, last, head), (84, 1, 84, 84));
    let fresh = Client::open_synced(&server, &world, &world.dot).await;
    assert_eq!(fresh.text(), world.text().await);
    assert_eq!(world.restarted().await.text().await, fresh.text());
}

/// Builds a server edit with a cause.
fn server_edit(world: &World, nth: i32) -> rooms::ServerEdit {
    let change = lineage::advance(&[], &format!("s{nth} "), lineage::random_client()).unwrap();
    rooms::ServerEdit {
        account: Some(world.ben.account),
        cause: Some(format!("version {nth}")),
        change: rooms::TextChange::Update(change.update),
    }
}

#[testkit::test]
async fn frames_are_acknowledged_by_number_per_connection(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let mut second = Client::open_synced(&server, &world, &world.ada).await;
    ada.insert(0, "keep this").await;
    ada.insert(9, ".").await;
    ada.wait_saved().await;
    second.until(|second| second.text() == "keep this.").await;
    // Both delete the same words. The second deletion changes nothing but is still acknowledged.
    ada.delete(0, 5).await;
    second.delete(0, 5).await;
    ada.wait_saved().await;
    second.wait_saved().await;
    assert_eq!((ada.acked, second.acked), (4, 2), "each its answer to step 1 and its edits");
    // Presence and sync requests do not count as edits.
    ada.send_raw(wire::step1(&[0])).await;
    ada.wait_handled().await;
    assert_eq!(ada.acked, 4);
    assert_eq!(world.text().await, "this.");
}

/// A peer that joins while others type never receives an update before its dependencies.
#[testkit::test]
async fn a_client_that_joins_during_edits_gets_the_text_first_and_then_the_updates(db: PgPool) {
    let world = World::with_limits(&db, never_degraded()).await;
    world.set_text("before ").await.unwrap();
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    ada.wait_saved().await;
    let block = block_appends(&db).await;
    ada.insert(7, "one ").await;
    ada.wait_handled().await;
    wait_for_blocked_append(&db).await;
    ada.insert(11, "two ").await;
    ada.wait_handled().await;
    // The sync reply contains "two", which is committed in the next batch …
    let (connection, mut receiver) = room_channel();
    let ben = world.rooms.connect(world.document, &world.ben, true, connection).await.unwrap();
    assert!(ben.send(wire::step1(&[0])).await);
    assert!(ben.send(wire::awareness(&[1, 9, 1, 2, b'{', b'}'])).await);
    let mut frames = Vec::new();
    while !frames.iter().any(|frame: &bytes::Bytes| frame[0] == 1) {
        frames.extend(receiver.next().await);
    }
    // … followed by "three" in the same batch.
    ada.insert(15, "three ").await;
    ada.delete(0, 1).await;
    ada.wait_handled().await;
    drop(block);
    ada.wait_saved().await;
    let doc = document();
    let mut seen = Vec::new();
    while seen.last().is_none_or(|text| text != "efore one two three ") {
        let Some(frame) = frames.first().cloned() else {
            frames.extend(receiver.next().await);
            continue;
        };
        frames.remove(0);
        if let wire::Message::Step2(update) | wire::Message::Update(update) = wire::parse(&frame).unwrap() {
            assert!(rooms::document::apply(&doc, update).is_ok(), "it needs what has not come yet");
            seen.push(rooms::document::text_of(&doc).unwrap());
        }
    }
    assert_eq!(seen[0], "before one two ", "the whole text first");
}
