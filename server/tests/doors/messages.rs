//! `/sync/{proposal}`: every kind of message, sent by every role. A client that may not write is refused per message and keeps reading.
//! Malformed frames are tested in `rooms/hostile.rs`, and other reasons for refusing a write in `rooms/online.rs`.

use model::token::Scope;
use rooms::wire;
use sqlx::PgPool;
use yrs::Transact;

use crate::common::yjs::Client;
use crate::doors::fixture::Fixture;
use crate::doors::sockets::{open_by_token, open_synced, wait_ready};
use crate::doors::table::Requirement::{Read, Write};
use crate::doors::table::{Access, Actor, Requirement};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum MessageKind {
    Step1,
    /// Contains something that the server lacks.
    Step2,
    /// Contains nothing new. Every provider sends this reply.
    EmptyStep2,
    Update,
    Awareness,
    QueryAwareness,
    /// Asks for reports of moved text.
    EmptyMove,
    Unknown,
}

/// The permission that each kind of message needs.
const TABLE: [(MessageKind, Requirement); 8] = [
    (MessageKind::Step1, Read),
    (MessageKind::Step2, Write),
    (MessageKind::EmptyStep2, Read),
    (MessageKind::Update, Write),
    // Every reader can see who is present and announce their own presence.
    (MessageKind::Awareness, Read),
    (MessageKind::QueryAwareness, Read),
    // A reader's own report is ignored without a refusal (`sockets/moves.rs`).
    (MessageKind::EmptyMove, Read),
    // A newer client may send messages that we do not know.
    (MessageKind::Unknown, Read),
];

/// Maps a protocol message to its kinds. The exhaustive match forces a new message to get a row in the table.
fn kinds(message: &wire::Message<'_>) -> &'static [MessageKind] {
    match message {
        wire::Message::Step1(_) => &[MessageKind::Step1],
        wire::Message::Step2(_) => &[MessageKind::Step2, MessageKind::EmptyStep2],
        wire::Message::Update(_) => &[MessageKind::Update],
        wire::Message::Awareness(_) => &[MessageKind::Awareness],
        wire::Message::QueryAwareness => &[MessageKind::QueryAwareness],
        wire::Message::Move(_) => &[MessageKind::EmptyMove],
        wire::Message::Unknown => &[MessageKind::Unknown],
    }
}

/// A client connected to the document.
struct ConnectedClient {
    name: String,
    client: Client,
    rights: Box<dyn Fn(Requirement) -> Access>,
}

/// Connects every role, by session and by token.
async fn connect_all(fixture: &Fixture) -> Vec<ConnectedClient> {
    let mut clients = Vec::new();
    for who in Actor::MEMBERS {
        let client = open_synced(fixture, &fixture.browser(who).await).await;
        clients.push(ConnectedClient { name: format!("{who:?}"), client, rights: Box::new(move |need| need.access_for(who)) });
        for scope in [Scope::Read, Scope::Agent, Scope::Write] {
            let token = fixture.token(who, scope).await;
            let client = wait_ready(open_by_token(fixture, &fixture.proposal.to_string(), &token).await).await;
            let name = format!("{who:?}'s program that may {}", scope.as_str());
            clients.push(ConnectedClient { name, client, rights: Box::new(move |need| need.access_for_token(who, scope)) });
        }
    }
    clients
}

#[test]
fn every_kind_of_message_has_a_row() {
    let every = [
        wire::Message::Step1(&[]),
        wire::Message::Step2(&[]),
        wire::Message::Update(&[]),
        wire::Message::Awareness(&[]),
        wire::Message::QueryAwareness,
        wire::Message::Move(&[]),
        wire::Message::Unknown,
    ];
    for kind in every.iter().flat_map(kinds) {
        assert!(TABLE.iter().any(|(row, _)| row == kind), "nobody says who may send {kind:?}");
    }
}

#[testkit::test(slow)]
async fn every_socket_message_follows_the_permission_table_and_does_not_affect_other_clients(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let mut ada = open_synced(&fixture, &fixture.ada.browser).await;
    ada.wait_handled().await;
    for (kind, need) in TABLE {
        // Writes change what the others must receive, so everyone reconnects.
        for mut connected in connect_all(&fixture).await {
            let before = fixture.text().await;
            let taken = (connected.rights)(need) == Access::Granted;
            send_message(&mut connected.client, kind, &mut ada).await;
            let writes = taken && need == Write;
            assert_eq!(fixture.text().await != before, writes, "{kind:?} by {}", connected.name);
            let refused: &[&str] = if taken { &[] } else { &["role"] };
            assert_eq!(connected.client.refused, refused, "{kind:?} by {}", connected.name);
            assert_room_works(&fixture, &mut ada, &mut connected.client).await;
        }
    }
}

/// Sends a message and waits until it is accepted or refused.
async fn send_message(client: &mut Client, kind: MessageKind, ada: &mut Client) {
    let me = client.doc.client_id().get();
    match kind {
        MessageKind::Step1 => {
            let before = client.step2_received;
            client.send_raw(wire::step1(&[0])).await;
            client.until(|client| client.step2_received > before).await;
        }
        MessageKind::Step2 => {
            let update = unsent_update(client);
            client.sent += 1;
            client.send_raw(wire::step2(&update)).await;
            wait_for_outcome(client).await;
        }
        MessageKind::EmptyStep2 => {
            client.sent += 1;
            client.send_raw(wire::step2(wire::EMPTY_UPDATE)).await;
            client.wait_saved().await;
        }
        MessageKind::Update => {
            client.insert(0, "mine ").await;
            wait_for_outcome(client).await;
        }
        MessageKind::Awareness => {
            client.send_presence(me, 1, r#"{"cursor":3}"#).await;
            ada.until(|ada| ada.presence.get(&me).is_some_and(|(_, state)| state["cursor"] == 3)).await;
        }
        MessageKind::QueryAwareness => {
            let ada = ada.doc.client_id().get();
            client.presence.clear();
            client.send_raw(vec![3]).await;
            client.until(|client| client.presence.contains_key(&ada)).await;
        }
        MessageKind::EmptyMove => {
            client.send_raw(wire::moved(&[])).await;
            client.wait_handled().await;
        }
        MessageKind::Unknown => {
            client.send_raw(vec![77, 1, 2]).await;
            client.wait_handled().await;
        }
    }
}

/// Types into the client's document and returns the update without sending it.
fn unsent_update(client: &Client) -> Vec<u8> {
    let mut edit = client.doc.transact_mut();
    yrs::Text::insert(&client.text, &mut edit, 0, "mine ");
    edit.encode_update_v1()
}

/// Waits until the edit is acknowledged or refused. A refused edit must never be acknowledged.
async fn wait_for_outcome(client: &mut Client) {
    client.until(|client| client.acked == client.sent || !client.refused.is_empty()).await;
    client.wait_handled().await;
    assert!(client.refused.is_empty() || client.acked < client.sent, "a refused edit is never acknowledged");
}

/// Asserts that an editor can still write and that the other client receives the edit.
async fn assert_room_works(fixture: &Fixture, ada: &mut Client, other: &mut Client) {
    ada.insert(0, "!").await;
    ada.wait_saved().await;
    let text = fixture.text().await;
    ada.until(|ada| ada.text() == text).await;
    other.until(|other| other.text().contains('!')).await;
    ada.delete(0, 1).await;
    ada.wait_saved().await;
}
