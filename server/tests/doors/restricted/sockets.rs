//! The sockets of a restricted design.

use bus::Hint;
use model::token::Scope;
use sqlx::PgPool;

use super::scene::{READER, restrict, tells_secret};
use crate::common::yjs::{Client, document};
use crate::doors::events::{next_hint, subscribe};
use crate::doors::fixture::Fixture;
use crate::doors::role_changes::FORBIDDEN;
use crate::doors::sockets::{NOT_FOUND, can_write, open, open_by_token, open_synced, socket_token};
use crate::doors::table::Actor;

#[testkit::test]
async fn only_readers_open_the_document_and_others_lose_it(db: PgPool) {
    let fixture = Fixture::new(db).await;
    fixture.open_team().await;
    let mut earlier = Vec::new();
    for who in [Actor::Admin, Actor::Visitor] {
        earlier.push(open_synced(&fixture, &fixture.person(who).browser).await);
    }
    restrict(&fixture).await;
    for mut client in earlier {
        assert_eq!(client.until_closed().await, FORBIDDEN);
    }

    let mut reader = open_synced(&fixture, &fixture.person(READER).browser).await;
    assert!(tells_secret(&fixture, &reader.text()) && can_write(&fixture, &mut reader).await);
    let (document, token) = (fixture.proposal.to_string(), fixture.token(Actor::Admin, Scope::Write).await);
    let mut others = Vec::new();
    for secret in [socket_token(&fixture, &token).await, token] {
        others.push(open_by_token(&fixture, &document, &secret).await);
    }
    for who in [Actor::Commenter, Actor::Admin, Actor::Visitor] {
        others.push(open(&fixture.person(who).browser, &document).await);
    }
    for mut client in others {
        assert_eq!((client.until_closed().await, client.text()), (NOT_FOUND, String::new()));
    }
}

#[testkit::test]
async fn only_readers_see_who_reads_and_others_lose_it(db: PgPool) {
    let fixture = Fixture::new(db).await;
    fixture.open_team().await;
    let path = format!("/sync/{}?presence=1", fixture.proposal);
    let attend = async |who| Client::connect(fixture.person(who).browser.socket_request(&path), document()).await;
    let mut others = Vec::new();
    for who in [Actor::Admin, Actor::Visitor] {
        let mut client = attend(who).await;
        client.until(|client| client.audience.is_some()).await;
        others.push((client, FORBIDDEN));
    }
    restrict(&fixture).await;
    for (client, code) in &mut others {
        assert_eq!(client.until_closed().await, *code);
    }

    let mut reader = attend(READER).await;
    reader.send_presence(1, 1, r#"{"section":"Why kestrels?"}"#).await;
    reader.until(|reader| reader.presence.contains_key(&1)).await;
    let token = fixture.token(Actor::Admin, Scope::Read).await;
    let program = format!("{}{path}&token={token}", fixture.server.url.replacen("http", "ws", 1));
    others.push((Client::connect(program, document()).await, NOT_FOUND));
    for who in [Actor::Commenter, Actor::Admin, Actor::Visitor] {
        others.push((attend(who).await, NOT_FOUND));
    }
    for (mut client, code) in others {
        assert_eq!((client.until_closed().await, client.presence.len()), (code, 0));
    }
}

#[testkit::test]
async fn only_readers_receive_hints_about_the_proposal(db: PgPool) {
    let fixture = Fixture::new(db).await;
    restrict(&fixture).await;
    let token = fixture.token(Actor::Admin, Scope::Read).await;
    let program = format!("{}/events?token={token}", fixture.server.url.replacen("http", "ws", 1));
    let page = async |who| subscribe(&fixture, who, fixture.person(who).browser.socket_request("/events")).await;
    let sockets =
        [(page(READER).await, true), (page(Actor::Admin).await, false), (subscribe(&fixture, Actor::Admin, program).await, false)];
    fixture.ada.rpc("threads/reply", &[("thread", &fixture.ids(READER).thread), ("body", "Kestrels hover.")]).await.assert_ok();
    fixture.server.service.bus().publish(Hint::All);
    for (index, (mut socket, reads)) in sockets.into_iter().enumerate() {
        let mut is_told = false;
        loop {
            match next_hint(&mut socket).await.expect("a hint") {
                Hint::All => break,
                Hint::Proposal { .. } | Hint::Threads { .. } | Hint::Drafts { .. } => is_told = true,
                Hint::Designs { .. } | Hint::Inbox { .. } | Hint::Access { .. } => {}
            }
        }
        assert_eq!(is_told, reads, "socket {index}");
    }
}
