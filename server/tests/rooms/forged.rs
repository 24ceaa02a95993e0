//! Well-formed insertions with impossible neighbours, whose place would differ between the server, the screens and a reloaded room.

use data_encoding::HEXLOWER;
use rooms::{IncomingVersion, ServerEdit, TextChange, lineage, wire};
use sqlx::PgPool;

use crate::rooms::client::{Client, Server};
use crate::rooms::hostile::{structs, text_in};
use crate::rooms::support::World;

const TEXT: &str = "We do keep card numbers.";

/// Client 5 inserts "not " after 10:10 and before 10:3.
const REVERSED: &str = "01010500c40a0a0a03046e6f742000";

fn decode(hex: &str) -> Vec<u8> {
    HEXLOWER.decode(hex.as_bytes()).unwrap()
}

/// Creates a world in which client 10 has typed the text.
async fn set_up(db: &PgPool) -> World {
    let world = World::new(db).await;
    world.store(structs(10, 0, &[&text_in("content", TEXT)])).await.unwrap();
    world
}

/// Asserts that each update closes its sender, as an edit and as a sync step 2, and that everybody goes on with one text.
async fn assert_refused(world: World, updates: &[&str]) {
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let expected = format!("{}!", ada.text());
    for update in updates.iter().map(|update| decode(update)) {
        for frame in [wire::update(&update), wire::step2(&update)] {
            let mut ben = Client::open_synced(&server, &world, &world.ben).await;
            ben.send_raw(frame).await;
            assert_eq!(ben.until_closed().await, 1007);
        }
    }
    ada.insert(u32::try_from(ada.text().len()).unwrap(), "!").await;
    ada.wait_saved().await;
    assert_eq!(ada.text(), expected);
    assert_eq!(world.text().await, expected);
    assert_eq!(world.restarted().await.text().await, expected);
}

/// Yjs drops such an insertion, while yrs shows it.
#[testkit::test]
async fn an_insertion_next_to_a_collected_struct_is_refused(db: PgPool) {
    assert_refused(set_up(&db).await, &["010205000001c40a050500046e6f742000"]).await;
}

#[testkit::test]
async fn an_insertion_whose_right_neighbour_comes_first_is_refused(db: PgPool) {
    assert_refused(set_up(&db).await, &[REVERSED]).await;
}

#[testkit::test]
async fn insertions_whose_neighbours_never_stood_side_by_side_are_refused(db: PgPool) {
    assert_refused(set_up(&db).await, &["01011400c40a050a0b046e6f742000", "01011500c40a020a06066e657665722000"]).await;
}

#[testkit::test]
async fn an_insertion_that_reaches_past_its_left_neighbours_own_is_refused(db: PgPool) {
    let world = set_up(&db).await;
    // Client 6 inserts between 10:2 and 10:3, and client 7 between that and the end.
    world.store(structs(6, 0, &[&[0xc4, 10, 2, 10, 3, 1, b'x']])).await.unwrap();
    assert_refused(world, &["01010700840600017900"]).await;
}

#[testkit::test]
async fn a_forged_insertion_from_before_a_merged_version_is_refused(db: PgPool) {
    let world = set_up(&db).await;
    let text = TEXT.replace("keep", "hash");
    let update = lineage::advance(&world.rooms.read(world.document).await.unwrap().state, &text, 11).unwrap().update;
    let version = IncomingVersion { number: 2, update, previous_text: TEXT.into(), text, replaced: Default::default() };
    world.rooms.edit(world.document, ServerEdit { account: None, cause: None, change: TextChange::Version(version) }).await.unwrap();
    assert_refused(world, &[REVERSED]).await;
}

#[testkit::test]
async fn a_text_that_was_stored_with_a_forged_insertion_can_be_edited_everywhere(db: PgPool) {
    let world = set_up(&db).await;
    world.store(decode(REVERSED)).await.unwrap();
    let world = world.restarted().await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let length = ada.text().len();
    for at in (0..=length).rev() {
        ada.insert(u32::try_from(at).unwrap(), "_").await;
    }
    ada.wait_saved().await;
    assert_eq!(world.text().await.matches('_').count(), length + 1);
}
