//! The text from before a large deletion is on disk when the deletion is.

use rooms::Limits;
use sqlx::PgPool;
use yrs::{Text, Transact};

use crate::rooms::client::{Client, Server};
use crate::rooms::support::{World, test_limits};

const SENTENCE: &str = "Every payment is written twice, once as a debit and once as a credit, and neither entry ever changes. ";

/// Lists all checkpoints in order. No session has ended while the rooms run.
async fn checkpoints(world: &World) -> Vec<(i64, String)> {
    sqlx::query_as("select seq, text from checkpoints order by seq").fetch_all(&world.db).await.unwrap()
}

fn length(client: &Client) -> u32 {
    client.text().len().try_into().unwrap()
}

async fn backspace(client: &mut Client, times: u32) {
    for _ in 0..times {
        client.delete(length(client) - 1, 1).await;
    }
    client.wait_saved().await;
}

/// Starts a server, and connects Ada, who writes a text in one edit.
async fn written(world: &World, text: &str) -> (Server, Client) {
    let server = Server::start(world).await;
    let mut ada = Client::open_synced(&server, world, &world.ada).await;
    ada.insert(0, text).await;
    ada.wait_saved().await;
    (server, ada)
}

#[testkit::test]
async fn a_short_text_that_is_wiped_outlasts_the_sessions_around_it(db: PgPool) {
    let world = World::new(&db).await;
    let (_server, mut ada) = written(&world, "Use UTC.").await;
    ada.delete(0, 8).await;
    ada.insert(0, "x").await;
    ada.wait_saved().await;
    assert_eq!(checkpoints(&world).await, [(1, "Use UTC.".into())]);

    let world = world.restarted().await;
    world.set_text("x y").await.unwrap();
    let world = world.restarted().await;
    assert_eq!(checkpoints(&world).await, [(1, "Use UTC.".into()), (4, "x y".into())]);
}

#[testkit::test]
async fn a_held_backspace_saves_the_text_from_before_its_first_step_once(db: PgPool) {
    let world = World::new(&db).await;
    let text = SENTENCE.repeat(30);
    let (server, mut ada) = written(&world, &text).await;
    let mut ben = Client::open_synced(&server, &world, &world.ben).await;
    backspace(&mut ada, 50).await;
    // Ben corrects himself meanwhile, and pastes enough for the room to shorten its memory of the past.
    ben.insert(0, "Typo").await;
    ben.delete(3, 1).await;
    ben.insert(0, &SENTENCE.repeat(1_000)).await;
    ben.wait_saved().await;
    backspace(&mut ada, 2_000).await;
    assert_eq!(checkpoints(&world).await, [(1, text)]);
}

#[testkit::test]
async fn a_wipe_saves_what_a_colleague_has_just_written_in_another_process(db: PgPool) {
    let world = World::new(&db).await;
    let (_server, mut ada) = written(&world, SENTENCE).await;
    let other = world.second_node();
    let mut ben = Client::open_synced(&Server::start(&other).await, &other, &world.ben).await;
    ben.insert(0, "By Ben. ").await;
    ben.wait_saved().await;
    // Ada's room learns of Ben's words when it commits her edit.
    backspace(&mut ada, 1).await;
    ada.until(|ada| ada.text().starts_with("By Ben.")).await;

    let before = ada.text();
    ada.delete(0, length(&ada)).await;
    ada.wait_saved().await;
    assert_eq!(checkpoints(&world).await, [(3, before)]);
}

#[testkit::test]
async fn a_deletion_made_offline_by_a_plain_yjs_client_is_saved_and_resending_it_saves_nothing(db: PgPool) {
    let world = World::new(&db).await;
    let text = SENTENCE.repeat(5);
    let (server, ada) = written(&world, &text).await;
    let doc = ada.doc.clone();
    drop(ada);
    doc.get_or_insert_text("content").remove_range(&mut doc.transact_mut(), 0, 100);
    let mut ben = Client::open_synced(&server, &world, &world.ben).await;
    for word in ["one ", "two "] {
        doc.get_or_insert_text("content").insert(&mut doc.transact_mut(), 0, word);
        let mut ada = Client::open_with(&server, world.document, &world.ada, doc.clone(), false).await;
        ada.until(|ada| ada.step1_received > 0).await;
        ben.until(|ben| ben.text().starts_with(word)).await;
        assert_eq!(checkpoints(&world).await, [(1, text.clone())]);
    }
}

#[testkit::test]
async fn corrections_save_nothing(db: PgPool) {
    let world = World::new(&db).await;
    let (_server, mut ada) = written(&world, SENTENCE).await;
    for _ in 0..50 {
        ada.insert(length(&ada), " a wrod").await;
        backspace(&mut ada, 4).await;
    }
    assert_eq!(checkpoints(&world).await, []);
}

#[testkit::test(own_database)]
async fn a_deletion_whose_text_cannot_be_saved_is_not_stored_either(db: PgPool) {
    let world = World::new(&db).await;
    world.set_text(SENTENCE).await.unwrap();
    sqlx::raw_sql("alter table checkpoints add check (text = '')").execute(&db).await.unwrap();
    assert!(world.set_text("").await.is_err());
    assert_eq!(world.second_node().text().await, SENTENCE);
}

#[testkit::test]
async fn deleting_cannot_fill_the_disk_and_what_others_wrote_is_saved_all_the_same(db: PgPool) {
    let world = World::with_limits(&db, Limits { deletion_bytes: 30_000, deletion_bytes_per_second: 0, ..test_limits() }).await;
    let (server, mut ada) = written(&world, &SENTENCE.repeat(20)).await;
    let mut ben = Client::open_synced(&server, &world, &world.ben).await;
    for _ in 0..20 {
        ben.insert(0, SENTENCE).await;
        ben.delete(0, 200).await;
    }
    ben.wait_saved().await;
    assert_eq!(checkpoints(&world).await.len(), 3);

    ada.until(|ada| ada.text() == ben.text()).await;
    ada.insert(0, &SENTENCE.to_uppercase()).await;
    ada.wait_saved().await;
    ben.until(|ben| ben.text().starts_with("EVERY")).await;
    ben.delete(0, length(&ben)).await;
    ben.wait_saved().await;
    assert_eq!(checkpoints(&world).await[3].1, ada.text());
}

#[testkit::test]
async fn someone_who_wrote_during_a_long_deletion_is_named_in_the_history(db: PgPool) {
    let world = World::new(&db).await;
    let (server, mut ada) = written(&world, &SENTENCE.repeat(30)).await;
    let mut ben = Client::open_synced(&server, &world, &world.ben).await;
    backspace(&mut ada, 5).await;
    ben.insert(0, "First. ").await;
    ben.wait_saved().await;
    backspace(&mut ada, 76).await;
    let world = world.restarted().await;
    let named = sqlx::query_scalar("select exists (select from checkpoints where $1 = any(authors))").bind(world.ben.account.0);
    assert_eq!(named.fetch_one(&world.db).await.ok(), Some(true));
}
