//! Collaborative editing through sockets.

use std::sync::atomic::Ordering;

use bus::Hint;
use sqlx::PgPool;
use yrs::updates::decoder::Decode;
use yrs::{Doc, ReadTxn, StateVector, Transact, Update};

use crate::rooms::client::{Client, Server, document};
use crate::rooms::support::World;

#[testkit::test]
async fn two_people_see_each_others_edits_and_get_acknowledgements(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let mut ben = Client::open_synced(&server, &world, &world.ben).await;
    ada.insert(0, "Hello 💡").await;
    ben.until(|ben| ben.text() == "Hello 💡").await;
    ben.delete(0, 6).await;
    ada.until(|ada| ada.text() == "💡").await;
    ada.wait_saved().await;
    ben.wait_saved().await;
    assert_eq!(world.text().await, "💡");
    assert_eq!(ada.updates, 1, "an author is not sent their own edit");
}

#[testkit::test]
async fn two_simultaneous_first_connections_share_one_room(db: PgPool) {
    let world = World::new(&db).await;
    world.set_text("first").await.unwrap();
    let world = world.restarted().await;
    let server = Server::start(&world).await;
    let (ada, ben) = tokio::join!(Client::open_synced(&server, &world, &world.ada), Client::open_synced(&server, &world, &world.ben));
    assert_eq!((ada.text().as_str(), ben.text().as_str()), ("first", "first"));
    assert_eq!(world.rooms.open_count(), 1);
}

#[testkit::test]
async fn edits_made_offline_arrive_when_their_author_returns(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    ada.insert(0, "online ").await;
    ada.wait_saved().await;
    let Client { doc, text, .. } = ada;
    {
        let mut edit = doc.transact_mut();
        yrs::Text::insert(&text, &mut edit, 7, "offline");
        yrs::Text::remove_range(&text, &mut edit, 0, 2);
    }
    let mut back = Client::open_with(&server, world.document, &world.ada, doc, true).await;
    back.until(|back| back.sent == 1 && back.acked == 1).await;
    assert_eq!(world.text().await, "line offline");
    // The reply to step 1 repeats all past deletions. It adds no row if it contains nothing new.
    let rows = world.log_rows().await;
    let Client { doc, .. } = back;
    let mut again = Client::open_with(&server, world.document, &world.ada, doc, true).await;
    again.until(|again| again.sent == 1 && again.acked == 1).await;
    assert_eq!(world.log_rows().await, rows);
}

#[testkit::test]
async fn a_readers_edits_are_refused_without_closing_the_connection(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    ada.insert(0, "text").await;
    ada.delete(0, 1).await;
    ada.wait_saved().await;
    for reader in [&world.cem, &world.dot] {
        let mut reader = Client::open_synced(&server, &world, reader).await;
        reader.until(|reader| reader.acked == 1).await;
        assert_eq!(reader.refused.len(), 0, "an answer with nothing new is no write");
        reader.insert(0, "mine").await;
        reader.until(|reader| reader.refused == ["role"]).await;
        reader.wait_handled().await;
        assert_eq!(reader.acked, 1);
        ada.insert(3, "!").await;
        reader.until(|reader| reader.text().ends_with('!')).await;
        ada.delete(3, 1).await;
        ada.wait_saved().await;
    }
    // Without `acks` the frame is dropped silently.
    let mut plain = Client::open_with(&server, world.document, &world.dot, document(), false).await;
    plain.until(|plain| plain.step2_received > 0).await;
    plain.insert(0, "mine").await;
    plain.wait_handled().await;
    assert_eq!((plain.refused.len(), plain.acked), (0, 0));
    assert_eq!(world.text().await, "ext");
}

#[testkit::test]
async fn outsiders_and_unknown_documents_get_not_found(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    assert_eq!(Client::open(&server, &world, &world.eve).await.until_closed().await, 4404);
    let nowhere = model::ids::ProposalId(platform::clock::fresh_id());
    assert_eq!(Client::open_with(&server, nowhere, &world.ada, document(), true).await.until_closed().await, 4404);
}

#[testkit::test]
async fn a_change_of_role_reaches_open_sockets(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    world.set_role(world.ada.account, "viewer").await;
    world.rooms.access_changed(world.ada.account).await;
    ada.insert(0, "kept apart").await;
    ada.until(|ada| ada.refused == ["role"]).await;
    // Once she may write again, the server requests what it refused.
    world.set_role(world.ada.account, "editor").await;
    world.rooms.access_changed(world.ada.account).await;
    ada.until(|ada| ada.step1_received == 2).await;
    ada.wait_saved().await;
    assert_eq!(world.text().await, "kept apart");
    world.set_role(world.ada.account, "").await;
    world.bus.publish(Hint::Access { account: world.ada.account });
    assert_eq!(ada.until_closed().await, 4403);
}

#[testkit::test]
async fn a_signed_out_session_loses_its_sockets(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    server.signed_out.store(true, Ordering::Relaxed);
    world.rooms.access_changed(world.ada.account).await;
    assert_eq!(ada.until_closed().await, 4401);
}

#[testkit::test]
async fn access_revoked_only_in_the_database_refuses_the_append(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let mut ben = Client::open_synced(&server, &world, &world.ben).await;
    world.set_role(world.ada.account, "commenter").await;
    ada.insert(0, "too late").await;
    ada.until(|ada| ada.refused.first().is_some_and(|reason| reason == "role")).await;
    ben.insert(0, "in time").await;
    ben.wait_saved().await;
    assert_eq!(ben.text(), "in time");
    assert_eq!(world.text().await, "in time");
}

#[testkit::test]
async fn an_edit_is_refused_while_the_document_is_closed_and_stored_when_it_reopens(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    for (state, text) in [("held", "one "), ("closed", "two ")] {
        world.set_state(state).await;
        let before = ada.sent;
        ada.insert(0, text).await;
        ada.until(|ada| ada.refused.last().is_some_and(|reason| reason == state)).await;
        ada.wait_handled().await;
        assert!(ada.acked <= before, "never acknowledged");
        world.set_state("open").await;
        world.rooms.refresh(world.document).await;
        ada.wait_saved().await;
        assert!(world.text().await.starts_with(text));
    }
}

#[testkit::test]
async fn edits_after_a_refused_deletion_wait_for_the_sync_reply_that_repeats_it(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let (mut ada, mut ben) =
        (Client::open_synced(&server, &world, &world.ada).await, Client::open_synced(&server, &world, &world.ben).await);
    ada.insert(0, "once").await;
    ada.wait_saved().await;
    world.set_role(world.ada.account, "viewer").await;
    world.rooms.access_changed(world.ada.account).await;
    ada.delete(0, 4).await;
    ada.until(|ada| ada.refused == ["role"]).await;
    // She may write again and undoes the deletion, but her page does not resend the deletion itself.
    ada.answers_step1 = false;
    let before = ada.step1_received;
    world.set_role(world.ada.account, "editor").await;
    world.rooms.access_changed(world.ada.account).await;
    ada.until(|ada| ada.step1_received > before).await;
    // More edits than the limit for missing dependencies. Each lacks only what the server skipped.
    for (at, letter) in (0..).zip(["o", "n", "c", "e"]) {
        ada.insert(at, letter).await;
    }
    ada.wait_handled().await;
    assert_eq!(world.text().await, "once");
    // Her document reconnects and this time answers sync step 1.
    let mut again = Client::open_with(&server, world.document, &world.ada, ada.doc.clone(), true).await;
    again.wait_saved().await;
    ben.until(|ben| ben.text() == "once").await;
    assert_eq!((again.text(), world.text().await), ("once".to_owned(), "once".to_owned()));
}

#[testkit::test]
async fn carriage_returns_and_nul_are_removed_immediately(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    ada.insert(0, "one\r\n💡\0two\r\n").await;
    ada.until(|ada| ada.text() == "one\n💡two\n").await;
    assert_eq!(world.text().await, "one\n💡two\n");
}

#[testkit::test]
async fn split_surrogate_pairs_do_not_make_clients_diverge(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let mut ben = Client::open_synced(&server, &world, &world.ben).await;
    ada.insert(0, "a👩‍👩‍👧b").await;
    ben.until(|ben| ben.text() == "a👩‍👩‍👧b").await;
    // Both split the first emoji at the same time.
    ada.insert(2, "x").await;
    ben.delete(1, 1).await;
    ada.wait_saved().await;
    ben.wait_saved().await;
    ada.until(|ada| ada.updates > 0 || ada.text() == ben.text()).await;
    let text = world.text().await;
    let fresh = Client::open_synced(&server, &world, &world.dot).await;
    assert_eq!(fresh.text(), text);
}

#[testkit::test]
async fn presence_uses_the_sessions_name_and_not_the_claimed_name(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    let mut ben = Client::open_synced(&server, &world, &world.ben).await;
    ada.send_presence(7, 1, r#"{"user":{"name":"Ben","account":"x"},"cursor":3}"#).await;
    ben.until(|ben| ben.presence.contains_key(&7)).await;
    let (_, state) = &ben.presence[&7];
    assert_eq!(state["user"]["name"], "Ada");
    assert_eq!(state["user"]["account"], world.ada.account.0.to_string());
    assert_eq!(state["cursor"], 3);
    // Ben cannot update Ada's client or claim a second client, and oversized states are dropped.
    ben.send_presence(8, 1, "{}").await;
    ben.send_presence(7, 9, r#"{"cursor":99}"#).await;
    ben.send_presence(7, 9, "null").await;
    ben.send_presence(9, 1, "{}").await;
    ada.send_presence(7, 2, &format!(r#"{{"cursor":"{}"}}"#, "x".repeat(3000))).await;
    ada.send_presence(7, 3, r#"{"cursor":4}"#).await;
    ben.until(|ben| ben.presence[&7].0 == 3).await;
    assert_eq!(ben.presence[&7].1["cursor"], 4);
    assert!(!ben.presence.contains_key(&9));
    drop(ada);
    ben.until(|ben| ben.presence[&7].1.is_null()).await;
}

#[testkit::test]
async fn a_yjs_client_belongs_to_the_account_that_first_sent_it(db: PgPool) {
    let world = World::new(&db).await;
    let server = Server::start(&world).await;
    let mut ada = Client::open_synced(&server, &world, &world.ada).await;
    ada.insert(0, "Ada's").await;
    ada.wait_saved().await;
    // Ben's browser has Ada's structs and continues under her client id.
    let twin = Doc::with_client_id(ada.doc.client_id().get());
    let state = ada.doc.transact().encode_state_as_update_v1(&StateVector::default());
    twin.get_or_insert_text("content");
    twin.transact_mut().apply_update(Update::decode_v1(&state).unwrap()).unwrap();
    let mut ben = Client::open_with(&server, world.document, &world.ben, twin, true).await;
    ben.until(|ben| ben.step2_received > 0 && ben.acked == 1).await;
    ben.insert(0, "not ").await;
    ben.until(|ben| ben.refused == ["client"]).await;
    assert_eq!(world.text().await, "Ada's");
}
