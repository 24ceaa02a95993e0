//! Damaged log rows are detected, kept, skipped, and repaired by a client that still has their content.

use rooms::{Limits, RoomError};
use sqlx::PgPool;

use crate::rooms::client::{Client, Server};
use crate::rooms::support::{World, test_limits};

/// Flips the lowest bit of the last byte of one update.
async fn flip_bit(db: &PgPool, seq: i64) {
    let flip = "update updates set bytes = set_byte(bytes, length(bytes) - 1, get_byte(bytes, length(bytes) - 1) # 1) where seq = $1";
    sqlx::query(flip).bind(seq).execute(db).await.unwrap();
}

fn damaged_count(world: &World) -> u64 {
    metric(world, "quorum_damaged_total ")
}

fn metric(world: &World, name: &str) -> u64 {
    let text = world.rooms.metrics();
    text.lines().find_map(|line| line.strip_prefix(name)).unwrap().parse().unwrap()
}

#[testkit::test]
async fn a_damaged_snapshot_is_never_served_nor_overwritten(db: PgPool) {
    let world = World::with_limits(&db, Limits { snapshot_rows: 2, ..test_limits() }).await;
    world.set_text("one").await.unwrap();
    world.set_text("one two").await.unwrap();
    while world.log_rows().await > 0 {
        tokio::task::yield_now().await;
    }
    // Like a snapshot without a checksum, where only the text's hash reveals damage.
    sqlx::query("update snapshots set text_hash = '\\x00', crc = null").execute(&db).await.unwrap();
    let world = world.restarted().await;
    assert_eq!(world.rooms.read(world.document).await.unwrap_err(), RoomError::Damaged);
    assert_eq!(world.set_text("three").await, Err(RoomError::Damaged));
    let server = Server::start(&world).await;
    let mut ada = Client::open(&server, &world, &world.ada).await;
    assert_eq!(ada.until_closed().await, 1011);
    assert_eq!(ada.step2_received, 0);
}

#[testkit::test]
async fn a_gap_in_the_log_is_reported_as_damage(db: PgPool) {
    let world = World::new(&db).await;
    world.set_text("one").await.unwrap();
    world.set_text("one two").await.unwrap();
    sqlx::query("delete from updates where seq = 1").execute(&db).await.unwrap();
    let world = world.restarted().await;
    assert_eq!(world.rooms.read(world.document).await.unwrap_err(), RoomError::Damaged);
}

#[testkit::test]
async fn a_damaged_update_is_skipped_kept_and_resent_by_a_client(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    for (at, word) in [(0, "one "), (4, "two "), (8, "three")] {
        ada.insert(at, word).await;
        ada.wait_saved().await;
    }
    let Client { doc, .. } = ada;
    let world = world.restarted().await;
    flip_bit(&db, 2).await;
    let few = Limits { snapshot_rows: 2, ..test_limits() };
    let world = world.restarted_with(few.clone()).await;
    assert_eq!(world.text().await, "one ", "“three” needs “two”");
    assert_eq!(damaged_count(&world), 2);

    let server = Server::start(&world).await;
    let mut back = Client::open_with(&server, world.document, &world.ada, doc, true).await;
    back.until(|back| back.sent == 1 && back.acked == 1).await;
    back.insert(13, ".").await;
    back.wait_saved().await;
    assert_eq!(world.text().await, "one two three.");
    drop(back);
    let world = world.restarted_with(few).await;
    assert_eq!(world.log_rows().await, 5, "nothing of a damaged log is removed");
    assert_eq!(world.text().await, "one two three.");
    assert_eq!(damaged_count(&world), 1);
}

#[testkit::test]
async fn a_log_with_a_damaged_first_update_is_not_served(db: PgPool) {
    let world = World::new(&db).await;
    world.set_text("one").await.unwrap();
    world.set_text("one two").await.unwrap();
    flip_bit(&db, 1).await;
    let world = world.restarted().await;
    assert_eq!(world.rooms.read(world.document).await.unwrap_err(), RoomError::Damaged);
}

#[testkit::test]
async fn a_snapshot_with_a_wrong_checksum_is_detected_although_its_text_matches(db: PgPool) {
    let world = World::with_limits(&db, Limits { snapshot_rows: 2, ..test_limits() }).await;
    world.set_text("one").await.unwrap();
    world.set_text("one two").await.unwrap();
    while world.log_rows().await > 0 {
        tokio::task::yield_now().await;
    }
    sqlx::query("update snapshots set crc = crc # 1").execute(&db).await.unwrap();
    let world = world.restarted().await;
    assert_eq!(world.rooms.read(world.document).await.unwrap_err(), RoomError::Damaged);
}

#[testkit::test]
async fn an_update_damaged_while_its_room_is_open_is_kept_and_the_text_survives(db: PgPool) {
    let world = World::with_limits(&db, Limits { snapshot_rows: 3, ..test_limits() }).await;
    world.set_text("one").await.unwrap();
    world.set_text("one two").await.unwrap();
    flip_bit(&db, 1).await;
    world.set_text("one two three").await.unwrap();
    while damaged_count(&world) == 0 {
        tokio::task::yield_now().await;
    }
    assert_eq!(metric(&world, "quorum_rooms_diverged_total "), 0);
    let world = world.restarted().await;
    assert_eq!(world.log_rows().await, 3);
    assert_eq!(world.text().await, "one two three", "the room had what the log has not any more");
}

#[testkit::test]
async fn a_room_that_diverges_from_its_log_reloads_it_and_never_overwrites_it(db: PgPool) {
    let world = World::with_limits(&db, Limits { snapshot_rows: 3, ..test_limits() }).await;
    world.set_text("one").await.unwrap();
    world.set_text("one two").await.unwrap();
    // Simulates a room that has missed part of the log.
    let bytes: Vec<u8> = sqlx::query_scalar("select bytes from updates where seq = 2").fetch_one(&db).await.unwrap();
    let at = bytes.windows(3).position(|word| word == b"two").unwrap();
    let other = [&bytes[..at], b"2nd", &bytes[at + 3..]].concat();
    let crc = crc32c::crc32c(&other).cast_signed();
    sqlx::query("update updates set bytes = $1, crc = $2 where seq = 2").bind(other).bind(crc).execute(&db).await.unwrap();
    world.set_text("one two three").await.unwrap();
    while world.text().await != "one 2nd three" {
        tokio::task::yield_now().await;
    }
    assert_eq!(world.log_rows().await, 3);
    assert_eq!((metric(&world, "quorum_rooms_diverged_total "), damaged_count(&world)), (1, 0));
}
