//! After a restore from a backup, browsers send back what the log lacks, other people's edits included.

use bus::SubjectPrefix;
use db::{authors, returned_edits};
use model::account::Caller;
use rooms::log::InitialContent;
use rooms::{ServerEdit, TextChange, lineage};
use sqlx::PgPool;
use yrs::updates::decoder::Decode;
use yrs::{Doc, Text, Transact, Update};

use crate::rooms::client::{Client, Server, document};
use crate::rooms::nodes::nats::Nats;
use crate::rooms::nodes::node;
use crate::rooms::support::{World, insert_proposal};

const WHOLE: &str = "Kept. Ada's. Ben's.";

/// Ada writes, the backup is taken, both write on, and the log goes back to the backup. Returns the documents in their browsers.
async fn lose_edits(db: &PgPool) -> (World, Doc, Doc) {
    let world = World::new(db).await;
    let server = Server::start(&world).await;
    let (mut ada, mut ben) = (open(&server, &world, &world.ada, document()).await, open(&server, &world, &world.ben, document()).await);
    ada.insert(0, "Kept.").await;
    ada.wait_saved().await;
    ada.insert(5, " Ada's.").await;
    ben.until(|ben| ben.text() == "Kept. Ada's.").await;
    ben.insert(12, " Ben's.").await;
    ada.until(|ada| ada.text() == WHOLE).await;
    let world = world.restarted().await;
    sqlx::raw_sql("delete from updates where seq > 1; delete from contributions where first_seq > 1; delete from snapshots")
        .execute(db)
        .await
        .unwrap();
    restored_days_ago(db, 0).await;
    (world, ada.doc, ben.doc)
}

async fn restored_days_ago(db: &PgPool, days: i32) {
    sqlx::query("update instance set restored_at = now() - make_interval(days => $1)").bind(days).execute(db).await.unwrap();
    sqlx::query("update proposals set created_at = now() - interval '1 year'").execute(db).await.unwrap();
}

/// Connects a browser, and waits until what it sent back is saved or refused.
async fn open(server: &Server, world: &World, who: &Caller, doc: Doc) -> Client {
    let mut client = Client::open_with(server, world.document, who, doc, true).await;
    client
        .until(|client| !client.refused.is_empty() || (client.step2_received > 0 && client.sent > 0 && client.acked == client.sent))
        .await;
    client
}

async fn senders(world: &World) -> Vec<String> {
    let senders = returned_edits::list_senders(&world.db, world.document).await.unwrap();
    senders.into_iter().map(|sender| sender.person.name).collect()
}

async fn authors(world: &World) -> Vec<String> {
    authors::list_up_to(&world.db, world.document, i64::MAX).await.unwrap().into_iter().map(|author| author.name).collect()
}

/// Returns a browser that has read the committed text and written nothing.
async fn reader(world: &World) -> Doc {
    let (doc, state) = (document(), world.rooms.read(world.document).await.unwrap().state);
    doc.transact_mut().apply_update(Update::decode_v1(&state).unwrap()).unwrap();
    doc
}

#[testkit::test]
async fn one_browser_brings_back_everyones_text_and_makes_nobody_an_author(db: PgPool) {
    let (world, _, bens) = lose_edits(&db).await;
    assert_eq!(world.text().await, "Kept.");
    let ben = open(&Server::start(&world).await, &world, &world.ben, bens).await;
    assert!(ben.refused.is_empty());
    assert_eq!(world.second_node().text().await, WHOLE);
    assert_eq!(senders(&world).await, ["Ben"]);
    assert_eq!(authors(&world).await, ["Ada"]);
}

#[testkit::test]
async fn the_owners_of_returned_clients_write_on_also_after_the_period(db: PgPool) {
    let (world, adas, bens) = lose_edits(&db).await;
    let mut ada = open(&Server::start(&world).await, &world, &world.ada, adas).await;
    ada.insert(0, "1").await;
    ada.wait_saved().await;
    restored_days_ago(&db, 31).await;
    let world = world.restarted().await;
    let mut ben = open(&Server::start(&world).await, &world, &world.ben, bens).await;
    ben.insert(0, "2").await;
    ben.wait_saved().await;
    assert_eq!(world.text().await, format!("21{WHOLE}"));
    assert_eq!(senders(&world).await, ["Ada"]);
    assert_eq!(authors(&world).await, ["Ada", "Ben"]);
}

#[testkit::test(slow)]
async fn another_node_does_not_take_the_sender_for_the_owner(db: PgPool) {
    let nats = Nats::start().await;
    let (world, adas, bens) = lose_edits(&db).await;
    let (one, two) =
        (node(&world, &nats.address, SubjectPrefix::default()).await, node(&world, &nats.address, SubjectPrefix::default()).await);
    let (here, there) = (Server::start(&one).await, Server::start(&two).await);
    let mut watcher = open(&there, &two, &two.dot, document()).await;
    open(&here, &one, &one.ada, adas).await;
    watcher.until(|watcher| watcher.text() == WHOLE).await;
    let mut ben = open(&there, &two, &two.ben, bens).await;
    ben.insert(0, "2").await;
    ben.wait_saved().await;
    assert_eq!(senders(&world).await, ["Ada"]);
    assert_eq!(authors(&world).await, ["Ada", "Ben"]);
}

#[testkit::test]
async fn a_returned_deletion_has_no_known_author(db: PgPool) {
    let (world, ..) = lose_edits(&db).await;
    let doc = reader(&world).await;
    doc.get_or_insert_text("content").remove_range(&mut doc.transact_mut(), 4, 1);
    open(&Server::start(&world).await, &world, &world.ben, doc).await;
    assert_eq!(world.text().await, "Kept");
    assert_eq!(senders(&world).await, ["Ben"]);
    assert_eq!(authors(&world).await, ["Ada"]);
}

#[testkit::test]
async fn typing_and_reconnecting_after_a_restore_leave_the_authors_known(db: PgPool) {
    let (world, ..) = lose_edits(&db).await;
    let server = Server::start(&world).await;
    let mut ben = open(&server, &world, &world.ben, reader(&world).await).await;
    ben.insert(5, " New").await;
    ben.delete(0, 1).await;
    ben.wait_saved().await;
    ben.text.insert(&mut ben.doc.transact_mut(), 8, " offline.");
    open(&server, &world, &world.ben, ben.doc.clone()).await;
    assert_eq!(world.text().await, "ept. New offline.");
    assert!(senders(&world).await.is_empty());
    assert_eq!(authors(&world).await, ["Ada", "Ben"]);
}

#[testkit::test]
async fn other_peoples_edits_are_refused_outside_a_restore(db: PgPool) {
    let (mut world, _, bens) = lose_edits(&db).await;
    for change in [
        "update instance set restored_at = null",
        "update instance set restored_at = now() - interval '31 days'",
        "update instance set restored_at = now() - interval '1 day'; update proposals set created_at = now()",
    ] {
        sqlx::raw_sql(change).execute(&db).await.unwrap();
        world = world.restarted().await;
        let ben = open(&Server::start(&world).await, &world, &world.ben, bens.clone()).await;
        assert_eq!(ben.refused, ["client"], "{change}");
        assert_eq!(world.text().await, "Kept.");
    }
}

#[testkit::test]
async fn only_a_writers_sync_brings_text_back(db: PgPool) {
    let (world, _, bens) = lose_edits(&db).await;
    let server = Server::start(&world).await;
    assert_eq!(open(&server, &world, &world.cem, bens.clone()).await.refused, ["role"]);
    let mut ben = open(&server, &world, &world.ben, document()).await;
    ben.send_update(&yrs::ReadTxn::encode_state_as_update_v1(&bens.transact(), &yrs::StateVector::default())).await;
    ben.until(|ben| ben.refused == ["client"]).await;
    assert_eq!(world.text().await, "Kept.");
}

#[testkit::test]
async fn the_clients_of_an_accepted_text_stay_the_servers(db: PgPool) {
    let world = World::new(&db).await;
    let world = World { document: insert_proposal(&db, world.team).await, ..world };
    let accepted = lineage::advance(&[], "Accepted.", 7).unwrap().state;
    world.create_log(world.document, InitialContent::Fork(&accepted)).await;
    restored_days_ago(&db, 0).await;
    let doc = document();
    let continued = lineage::advance(&accepted, "Accepted. Or not.", 7).unwrap().state;
    doc.transact_mut().apply_update(Update::decode_v1(&continued).unwrap()).unwrap();
    assert_eq!(open(&Server::start(&world).await, &world, &world.ben, doc).await.refused, ["client"]);
    let edit = ServerEdit { account: Some(world.ada.account), cause: None, change: TextChange::Text("Changed.".into()) };
    world.rooms.edit(world.document, edit).await.unwrap();
    assert!(senders(&world).await.is_empty(), "the server knows who asked for its own edits");
}
