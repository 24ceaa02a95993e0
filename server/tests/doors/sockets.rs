//! `/sync/{proposal}`: who may connect. Messages are tested in `messages.rs`, and role changes in `role_changes.rs`.

use model::role::Role;
use model::token::Scope;
use reqwest::Method;
use serde_json::Value;
use sqlx::PgPool;

use crate::common::yjs::{Client, document};
use crate::common::{Browser, TestResponse};
use crate::doors::fixture::Fixture;
use crate::doors::table::Actor;

/// The close codes for a signed-out caller and for a missing or inaccessible document.
pub const SIGNED_OUT: u16 = 4401;
pub const NOT_FOUND: u16 = 4404;

/// Opens a document as a page does, with acknowledgements.
pub async fn open(browser: &Browser, document_id: &str) -> Client {
    Client::connect(browser.socket_request(&format!("/sync/{document_id}?acks=1")), document()).await
}

/// Opens a document with an API token, as a stock Yjs provider does.
pub async fn open_by_token(fixture: &Fixture, document_id: &str, token: &str) -> Client {
    let address = format!("{}/sync/{document_id}?acks=1&token={token}", fixture.server.url.replacen("http", "ws", 1));
    Client::connect(address, document()).await
}

/// Exchanges an API token for a socket token.
pub async fn socket_token(fixture: &Fixture, token: &str) -> String {
    let request = fixture.server.browser().request_without_origin(Method::POST, "/api/v1/socket-tokens").bearer_auth(token);
    TestResponse::send(request).await.json::<Value>()["token"].as_str().expect("a token").into()
}

/// Types a word and returns whether it was saved. An edit that is not saved must be refused for the role.
pub async fn can_write(fixture: &Fixture, client: &mut Client) -> bool {
    let before = fixture.text().await;
    client.insert(0, "mine ").await;
    client.until(|client| client.acked == client.sent || !client.refused.is_empty()).await;
    let is_saved = fixture.text().await != before;
    assert_eq!(client.refused, if is_saved { vec![] } else { vec!["role"] });
    is_saved
}

/// Opens D-1's proposal and waits for its text.
pub async fn open_synced(fixture: &Fixture, browser: &Browser) -> Client {
    wait_ready(open(browser, &fixture.proposal.to_string()).await).await
}

/// Waits for the text, and for the server to acknowledge the client's sync reply.
pub async fn wait_ready(mut client: Client) -> Client {
    client.until(|client| client.step2_received > 0 && client.acked > 0).await;
    client
}

#[testkit::test]
async fn only_members_can_open_a_document_and_others_get_not_found(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let document = fixture.proposal.to_string();
    for who in Actor::ALL.into_iter().chain([Actor::Guest, Actor::Suspended]) {
        let mut client = open(&fixture.browser(who).await, &document).await;
        match who {
            Actor::Anonymous | Actor::Suspended => assert_eq!(client.until_closed().await, SIGNED_OUT, "{who:?}"),
            Actor::Outsider | Actor::Operator | Actor::Guest | Actor::Visitor => {
                assert_eq!(client.until_closed().await, NOT_FOUND, "{who:?}");
                let nowhere = fixture.ids(who).nonexistent().proposal;
                assert_eq!(open(&fixture.browser(who).await, &nowhere).await.until_closed().await, NOT_FOUND, "{who:?}");
            }
            Actor::Viewer | Actor::Commenter | Actor::Editor | Actor::Admin | Actor::Machine => {
                client.until(|client| client.step2_received > 0).await;
                assert_eq!(client.text(), fixture.text().await, "{who:?}");
            }
        }
        assert!(client.step2_received == 0 || who.role().is_some(), "{who:?} was shown a text");
    }
}

#[testkit::test]
async fn a_token_opens_only_its_own_teams_documents(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let document = fixture.proposal.to_string();
    for scope in [Scope::Read, Scope::Write] {
        for who in Actor::MEMBERS {
            let token = fixture.token(who, scope).await;
            wait_ready(open_by_token(&fixture, &document, &token).await).await;
        }
        let stranger = fixture.token(Actor::Outsider, scope).await;
        assert_eq!(open_by_token(&fixture, &document, &stranger).await.until_closed().await, NOT_FOUND);
    }
    assert_eq!(open_by_token(&fixture, &document, "quorum_unknown").await.until_closed().await, SIGNED_OUT);
    let both = fixture.person(Actor::Outsider);
    fixture.server.add_member(fixture.team, both, Role::Admin).await;
    let bound = fixture.token(Actor::Outsider, Scope::Write).await;
    assert_eq!(open_by_token(&fixture, &document, &bound).await.until_closed().await, NOT_FOUND, "bound to the other team");
    open_synced(&fixture, &both.browser).await;
}

#[testkit::test]
async fn a_draft_token_writes_only_in_its_accounts_proposals_and_so_does_its_socket_token(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let (ada, admin) = (&fixture.ada, fixture.person(Actor::Admin));
    for (person, scope, writes) in [
        (ada, Scope::Draft, true),
        (ada, Scope::Read, false),
        (ada, Scope::Agent, true),
        (admin, Scope::Draft, false),
        (admin, Scope::Agent, false),
        (admin, Scope::Write, true),
    ] {
        let token = fixture.server.create_token(person, fixture.team, scope).await;
        for secret in [socket_token(&fixture, &token).await, token] {
            let mut client = wait_ready(open_by_token(&fixture, &fixture.proposal.to_string(), &secret).await).await;
            assert_eq!(can_write(&fixture, &mut client).await, writes, "{}, {scope:?}", person.name);
        }
    }
}
