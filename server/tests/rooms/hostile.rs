//! Malicious frames, each of which is refused or closes its sender without harming the room.

use proptest::test_runner::{Config, TestRunner};
use rooms::scan::scan;
use rooms::varint::{put, put_bytes};
use rooms::{Limits, wire};
use sqlx::PgPool;
use yrs::updates::decoder::Decode;
use yrs::{Any, Map, ReadTxn, Text, Transact};

use crate::rooms::client::{Client, Server, document};
use crate::rooms::support::{World, test_limits};

/// Creates a world with a text and a well-behaved author.
async fn set_up(db: &PgPool, limits: Limits) -> (World, Server, Client) {
    let world = World::with_limits(db, limits).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    ada.insert(0, "unharmed").await;
    ada.wait_saved().await;
    (world, server, ada)
}

/// Asserts that the well-behaved author can still write.
async fn assert_room_works(world: &World, ada: &mut Client) {
    let before = ada.text();
    ada.insert(0, "still ").await;
    ada.wait_saved().await;
    assert_eq!(world.text().await, format!("still {before}"));
}

/// Encodes an update with one client's structs and no deletions.
pub fn structs(client: u64, clock: u64, each: &[&[u8]]) -> Vec<u8> {
    let mut out = Vec::new();
    for number in [1, each.len() as u64, client, clock] {
        put(&mut out, number);
    }
    for one in each {
        out.extend_from_slice(one);
    }
    put(&mut out, 0);
    out
}

/// Encodes text without neighbours in a root type.
pub fn text_in(root: &str, text: &str) -> Vec<u8> {
    let mut out = vec![4, 1];
    put_bytes(&mut out, root.as_bytes());
    put_bytes(&mut out, text.as_bytes());
    out
}

#[testkit::test]
async fn malformed_frames_close_their_sender_only(db: PgPool) {
    let (world, server, mut ada) = set_up(&db, test_limits()).await;
    let good = structs(5, 0, &[&text_in("content", "x")]);
    let mut trailing = good.clone();
    trailing.push(0);
    let updates: Vec<Vec<u8>> = vec![
        vec![],
        vec![1],
        // counts of 250 million clients, structs or deletions without the data
        vec![255, 255, 255, 122],
        vec![1, 255, 255, 255, 122, 1, 0],
        vec![0, 255, 255, 255, 122],
        good[..good.len() - 3].to_vec(),
        trailing,
        structs(5, 0, &[&[0, 0]]),
        structs(5, u64::from(u32::MAX), &[&text_in("content", "xy")]),
        structs(1 << 52, 0, &[&text_in("other", "x")]),
        structs(5, 0, &[&text_in("content", "")]),
        // invalid UTF-8, a struct that follows itself
        structs(5, 0, &[&[4, 1, 7, b'c', b'o', b'n', b't', b'e', b'n', b't', 1, 0xff]]),
        structs(5, 0, &[&[0x84, 5, 0, 1, b'x']]),
        // one client's deletions in two parts, an empty deletion
        vec![0, 2, 5, 1, 0, 1, 5, 1, 2, 1],
        vec![0, 1, 5, 1, 0, 0],
    ];
    let frames = updates.iter().map(|update| wire::update(update).to_vec());
    let others = [vec![], vec![0], vec![0, 9, 0], vec![0, 2, 200], vec![0, 0, 4, 255, 255, 255, 122], vec![1, 3, 1, 1, 1], vec![255; 12]];
    for frame in frames.chain(others) {
        let mut eve = Client::open_synced(&server, &world, &world.ben).await;
        eve.send_raw(frame.clone()).await;
        assert_eq!(eve.until_closed().await, 1007, "{frame:?}");
    }
    assert_room_works(&world, &mut ada).await;
}

#[testkit::test]
async fn only_plain_text_named_content_is_accepted(db: PgPool) {
    let (world, server, mut ada) = set_up(&db, test_limits()).await;
    let map = document();
    let update = {
        let root = map.get_or_insert_map("hidden");
        let mut edit = map.transact_mut();
        root.insert(&mut edit, "key", Any::from("value"));
        edit.encode_update_v1()
    };
    let formatted = document();
    let bold = {
        let text = formatted.get_or_insert_text("content");
        let mut edit = formatted.transact_mut();
        text.insert_with_attributes(&mut edit, 0, "bold", [("b".into(), Any::from(true))].into());
        edit.encode_update_v1()
    };
    for update in [update, bold] {
        let mut ben = Client::open_synced(&server, &world, &world.ben).await;
        ben.send_update(&update).await;
        assert_eq!(ben.until_closed().await, 1007);
    }
    assert_room_works(&world, &mut ada).await;
}

#[testkit::test]
async fn missing_dependencies_are_requested_and_incomplete_updates_are_not_stored(db: PgPool) {
    let (world, server, mut ada) = set_up(&db, test_limits()).await;
    let mut ben = Client::open_synced(&server, &world, &world.ben).await;
    // The middle one of three keystrokes is lost.
    ben.insert(0, "1").await;
    ben.text.insert(&mut ben.doc.transact_mut(), 1, "2");
    ben.insert(2, "3").await;
    ben.until(|ben| ben.step1_received == 2).await;
    ben.wait_saved().await;
    assert_eq!(world.text().await, ben.text());
    ada.until(|ada| ada.text().contains("123")).await;
    // A client that never supplies the missing updates is disconnected on the third attempt.
    let mut eve = Client::open_synced(&server, &world, &world.ben).await;
    eve.answers_step1 = false;
    for update in [
        structs(6, 3, &[&text_in("content", "hole")]),
        structs(6, 0, &[&[0x84, 99, 0, 1, b'x']]),
        // deletes text that was never written
        vec![0, 1, 77, 1, 0, 5],
    ] {
        eve.send_update(&update).await;
    }
    assert_eq!(eve.until_closed().await, 4509);
    assert_room_works(&world, &mut ada).await;
}

#[testkit::test]
async fn a_dependency_cycle_leaves_no_trace(db: PgPool) {
    let (world, server, mut ada) = set_up(&db, test_limits()).await;
    // 8:0 follows 9:0, which follows 8:0.
    let mut circle = vec![2];
    for (client, neighbour) in [(9u8, 8u8), (8, 9)] {
        circle.extend([1, client, 0, 0x84, neighbour, 0, 1, b'x']);
    }
    circle.push(0);
    let mut eve = Client::open_synced(&server, &world, &world.ben).await;
    eve.send_update(&circle).await;
    assert_eq!(eve.until_closed().await, 1007);
    // If it does reach yrs, the room reloads its document.
    assert!(world.store(circle).await.is_err());
    ada.until(|ada| ada.step1_received == 2).await;
    ada.wait_saved().await;
    assert_room_works(&world, &mut ada).await;
}

#[testkit::test]
async fn a_log_whose_text_depends_on_row_order_is_never_compacted(db: PgPool) {
    let world = World::with_limits(&db, Limits { snapshot_rows: 2, ..test_limits() }).await;
    world.store(structs(5, 0, &[&text_in("content", "ledger ")])).await.unwrap();
    // After 5:5, before 5:4.
    world.store(structs(6, 0, &[&[0xc4, 5, 5, 5, 4, 2, b'#', b' ']])).await.unwrap();
    let text = world.text().await;
    let rows = world.log_rows().await;
    let world = world.restarted().await;
    assert_eq!(world.text().await, text);
    assert_eq!(world.log_rows().await, rows);
}

#[testkit::test]
async fn an_edit_over_the_document_size_limit_is_refused_permanently(db: PgPool) {
    let (world, server, mut ada) = set_up(&db, Limits { text_bytes: 1_000, message_bytes: 20_000, ..test_limits() }).await;
    for size in [993, 19_000, 25_000] {
        let mut ben = Client::open_synced(&server, &world, &world.ben).await;
        ben.insert(0, &"x".repeat(size)).await;
        assert_eq!(ben.until_closed().await, 4413, "{size}");
    }
    let mut ben = Client::open_synced(&server, &world, &world.ben).await;
    ben.insert(0, &"x".repeat(900)).await;
    ben.wait_saved().await;
    ben.delete(0, 900).await;
    ben.wait_saved().await;
    ben.insert(0, &"y".repeat(900)).await;
    ben.wait_saved().await;
    ada.until(|ada| ada.text().starts_with('y')).await;
    assert_room_works(&world, &mut ada).await;
}

#[testkit::test]
async fn text_frames_close_the_connection(db: PgPool) {
    let (world, server, mut ada) = set_up(&db, test_limits()).await;
    let mut ben = Client::open_synced(&server, &world, &world.ben).await;
    ben.send_text("hello").await;
    assert_eq!(ben.until_closed().await, 1007);
    assert_room_works(&world, &mut ada).await;
}

#[test]
fn any_bytes_are_scanned_or_refused_without_a_panic() {
    let mut runner = TestRunner::new(Config { cases: 5_000, ..Config::default() });
    let any = proptest::collection::vec(proptest::num::u8::ANY, 0..64);
    runner
        .run(&any, |bytes| {
            let _ = scan(&bytes, |client| if client % 2 == 0 { 0 } else { 5 });
            let _ = wire::parse(&bytes);
            let _ = wire::parse_state_vector(&bytes);
            Ok(())
        })
        .unwrap();
}

/// Mutates real updates. yrs must apply whatever the scan accepts without a panic, and a copy must have the same text.
#[test]
fn updates_that_pass_the_scan_can_be_applied() {
    let mut runner = TestRunner::new(Config { cases: 5_000, ..Config::default() });
    let base = {
        let doc = document();
        let text = doc.get_or_insert_text("content");
        let mut edit = doc.transact_mut();
        text.insert(&mut edit, 0, "hello 💡 world");
        text.remove_range(&mut edit, 3, 4);
        text.insert(&mut edit, 2, "in between");
        edit.encode_update_v1()
    };
    let changes = proptest::collection::vec((proptest::num::usize::ANY, proptest::num::u8::ANY), 0..4);
    let applied = std::cell::Cell::new(0);
    runner
        .run(&changes, |changes| {
            let mut bytes = base.clone();
            for (at, byte) in changes {
                let at = at % bytes.len();
                bytes[at] = byte;
            }
            if scan(&bytes, |_| 0).is_ok_and(|scan| !scan.has_missing) {
                let doc = rooms::document::new_doc(1);
                let mut edit = doc.transact_mut();
                // Past the room's guard against panics, so that one fails this test.
                edit.apply_update(yrs::Update::decode_v1(&bytes)?)?;
                // The scan cannot detect cycles. They are found after applying.
                if !edit.has_missing_updates() {
                    drop(edit);
                    let copy = rooms::document::new_doc(2);
                    rooms::document::apply(&copy, &rooms::document::encode(&doc)?)?;
                    proptest::prop_assert_eq!(rooms::document::text_of(&copy)?, rooms::document::text_of(&doc)?);
                    applied.set(applied.get() + 1);
                }
            }
            Ok(())
        })
        .unwrap();
    assert!(applied.get() > 1_000, "only {} updates passed the scan", applied.get());
}
