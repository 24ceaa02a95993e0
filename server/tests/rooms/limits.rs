//! Limits on the rate, number and slowness of connections, and on the database connections used to open texts.

use bus::Bus;
use futures::future::join_all;
use platform::clock::Clock;
use rooms::log::InitialContent;
use rooms::{Limits, Rooms};
use sqlx::PgPool;
use sqlx::postgres::PgPoolOptions;

use crate::rooms::client::{Client, Server};
use crate::rooms::support::{World, insert_proposal, test_limits};

#[testkit::test]
async fn sockets_per_account_are_limited(db: PgPool) {
    let world = World::with_limits(&db, Limits { sockets_per_account: 2, ..test_limits() }).await;
    let server = Server::start(&world).await;
    let first = Client::open_synced(&server, &world, &world.ada).await;
    let _second = Client::open_synced(&server, &world, &world.ada).await;
    assert_eq!(Client::open(&server, &world, &world.ada).await.until_closed().await, 4529);
    Client::open_synced(&server, &world, &world.ben).await;
    drop(first);
    // The slot is free once the server notices the disconnect.
    loop {
        let mut third = Client::open(&server, &world, &world.ada).await;
        while third.closed.is_none() && third.step2_received == 0 {
            third.next().await;
        }
        if third.closed.is_none() {
            break;
        }
    }
}

#[testkit::test]
async fn a_flood_of_messages_or_bytes_closes_the_connection(db: PgPool) {
    for limits in [
        Limits { burst_messages: 20, messages_per_second: 1, ..test_limits() },
        Limits { burst_bytes: 2_000, bytes_per_second: 1, ..test_limits() },
    ] {
        let world = World::with_limits(&db, limits).await;
        let server = Server::start(&world).await;
        let mut ada = Client::open_synced(&server, &world, &world.ada).await;
        for _ in 0..200 {
            ada.insert(0, "flood").await;
        }
        assert_eq!(ada.until_closed().await, 4529);
    }
}

#[testkit::test]
async fn large_messages_are_refused_while_the_incoming_buffer_is_full(db: PgPool) {
    const PERMITS: u32 = 200_000;
    let world = World::with_limits(&db, Limits { incoming_bytes: PERMITS as usize, ..test_limits() }).await;
    let server = Server::start(&world).await;
    let (mut ada, mut ben) =
        (Client::open_synced(&server, &world, &world.ada).await, Client::open_synced(&server, &world, &world.ben).await);
    let coming = world.rooms.incoming_budget().acquire_many_owned(PERMITS / 2).await.unwrap();
    ben.insert(0, &"x".repeat(PERMITS as usize / 2 + 1)).await;
    assert_eq!(ben.until_closed().await, 4529);
    ada.insert(0, "small").await;
    ada.wait_saved().await;
    drop(coming);
    ada.insert(0, &"x".repeat(PERMITS as usize / 2 + 1)).await;
    ada.wait_saved().await;
    // All permits are released once the message is handled.
    let _all = world.rooms.incoming_budget().acquire_many_owned(PERMITS).await.unwrap();
}

#[testkit::test]
async fn a_peer_that_does_not_read_is_closed_and_does_not_block_others(db: PgPool) {
    let world = World::with_limits(&db, Limits { peer_frames: 8, ..test_limits() }).await;
    let server = Server::start(&world).await;
    let mut slow = Client::open_synced(&server, &world, &world.ben).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let large = "x".repeat(100_000);
    for _ in 0..150 {
        ada.insert(0, &large).await;
        ada.delete(0, 100_000).await;
        ada.wait_saved().await;
    }
    // No frame has been read so far, and the socket's buffers filled up long ago.
    assert_eq!(slow.until_closed().await, 4509);
    ada.insert(0, "end").await;
    ada.wait_saved().await;
    assert_eq!(world.text().await, "end");
}

#[testkit::test]
async fn the_largest_document_fits_in_one_frame_and_cannot_grow(db: PgPool) {
    // The product's documented limits.
    let world = World::with_limits(&db, Limits::default()).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let largest = "ten bytes\n".repeat(1_000_000);
    ada.insert(0, &largest).await;
    ada.wait_saved().await;
    let mut ben = Client::open_synced(&server, &world, &world.ben).await;
    assert_eq!(ben.text(), largest);
    ben.insert(0, "x").await;
    assert_eq!(ben.until_closed().await, 4413);
    assert_eq!(world.text().await, largest);
    ada.delete(0, 10).await;
    ada.insert(0, "ten again\n").await;
    ada.wait_saved().await;
    assert!(world.text().await.starts_with("ten again\nten bytes\n"));
}

#[testkit::test]
async fn opening_many_rooms_at_once_leaves_database_connections_for_others(db: PgPool) {
    let world = World::new(&db).await;
    let pool = PgPoolOptions::new().max_connections(8).connect_with((*db.connect_options()).clone()).await.unwrap();
    let rooms = Rooms::with_limits(pool.clone(), Clock::system(), &Bus::default(), test_limits());
    let mut documents = Vec::new();
    for _ in 0..50 {
        let document = insert_proposal(&db, world.team).await;
        world.create_log(document, InitialContent::Empty).await;
        documents.push(document);
    }
    // While the snapshots table is locked, every connection that loads a text blocks.
    let mut lock = db.begin().await.unwrap();
    sqlx::query("lock table snapshots").execute(&mut *lock).await.unwrap();
    let opening: Vec<_> = documents.iter().map(|document| (rooms.clone(), *document)).collect();
    let opening = tokio::spawn(join_all(opening.into_iter().map(async |(rooms, document)| rooms.read(document).await)));
    let waiting = "select count(*) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";
    while sqlx::query_scalar::<_, i64>(waiting).fetch_one(&db).await.unwrap() < 2 {}
    // Uses all remaining connections at once.
    for _ in 0..20 {
        assert!(join_all((0..4).map(|_| sqlx::query("select 1").execute(&pool))).await.iter().all(Result::is_ok));
    }
    lock.rollback().await.unwrap();
    assert!(opening.await.unwrap().into_iter().all(|reading| reading.unwrap().text.is_empty()));
}
