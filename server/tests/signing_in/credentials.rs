//! The strength of passwords, the reach of tokens and sessions, and the record of what happens to them.

use api::proposals::SendForReview;
use futures::StreamExt;
use model::role::Role;
use model::token::Scope;
use reqwest::Method;
use serde_json::{Value, json};
use service::DesignImport;
use sqlx::PgPool;
use time::Duration;
use tokio_tungstenite::connect_async;
use tokio_tungstenite::tungstenite::Message;

use crate::common::{PASSWORD, Server, ServerOptions, TestResponse, picture};
use crate::signing_in::provider::token_status;

async fn post(server: &Server, token: &str, path: &str, body: Value) -> TestResponse {
    TestResponse::send(server.browser().request_without_origin(Method::POST, &format!("/api/v1{path}")).bearer_auth(token).json(&body))
        .await
}

#[testkit::test]
async fn short_and_common_passwords_are_refused_on_pages_but_old_ones_still_sign_in(db: PgPool) {
    let server = Server::start(db).await;
    let ada = server.create_account("ada").await;
    let weak =
        ["kwzjfhbqxmv", "sunflower123", "manchesterunited", "passwordpassword", "1q2w3e4r5t6y", "iloveyouforever", "ada@example.org1"];
    for password in weak {
        let answer = ada.rpc("accounts/change_password", &[("current", PASSWORD), ("new", password)]).await;
        assert_eq!(answer.status, 422, "{password}");
    }
    for password in ["trustme1", "basketball1", "metallica", "nicholas1", "cookie123"] {
        assert!(server.service.create_account("Bo", "bo@example.org", password).await.is_err(), "{password}");
    }
    server.service.create_account("Bo", "bo@example.org", "kwzjfhbq").await.expect("eight characters on the command line");

    let hash = server.service.passwords().hash("password").await.unwrap();
    sqlx::query("update accounts set password_hash = $1").bind(hash).execute(&server.db).await.unwrap();
    server.browser().sign_in(&ada.email, "password").await.assert_ok();
}

#[testkit::test]
async fn a_draft_token_proposes_and_comments_but_never_approves(db: PgPool) {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    let (ada, bo) = (server.create_member(team, "ada", Role::Admin).await, server.create_member(team, "bo", Role::Editor).await);
    let token: String = ada.rpc("tokens/create", &[("team", "payments"), ("name", "agent"), ("scope", "draft")]).await.json();
    let import = DesignImport { title: String::new(), markdown: "# Ledger\n".into(), restricted: false };
    let proposal = server.service.import_design(&bo.caller(), "payments", import).await.unwrap().proposal;
    server.service.call(&bo.caller(), SendForReview::new(proposal, Vec::new())).await.unwrap();

    post(&server, &token, "/teams/payments/designs", json!({ "markdown": "# Cache\n" })).await.assert_ok();
    let reviews = format!("/proposals/{proposal}/reviews");
    post(&server, &token, &reviews, json!({ "revision": 1, "verdict": "comment", "summary": "Why?" })).await.assert_ok();
    for verdict in ["approve", "request_changes"] {
        assert_eq!(post(&server, &token, &reviews, json!({ "revision": 1, "verdict": verdict })).await.status, 403);
    }
}

#[testkit::test]
async fn a_socket_token_opens_only_sockets_and_only_for_minutes(db: PgPool) {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    let ada = server.create_member(team, "ada", Role::Editor).await;
    let token = server.create_token(&ada, team, Scope::Write).await;
    let answer: Value = post(&server, &token, "/socket-tokens", json!({})).await.json();
    let short = answer["token"].as_str().unwrap();
    assert_eq!(post(&server, short, "/socket-tokens", json!({})).await.status, 401);
    let first_frame = async || {
        let (mut socket, _) = connect_async(format!("{}/events?age=60000&token={short}", server.url.replace("http", "ws"))).await.unwrap();
        server.service.bus().publish(bus::Hint::Designs { team });
        socket.next().await.unwrap().unwrap()
    };
    assert!(first_frame().await.is_text());
    server.advance_clock(Duration::minutes(6));
    assert!(matches!(first_frame().await, Message::Close(Some(frame)) if u16::from(frame.code) == 4401));
}

#[testkit::test]
async fn changing_the_password_renews_the_session_identifier(db: PgPool) {
    let server = Server::start(db).await;
    let ada = server.create_account("ada").await;
    let thief = server.browser().with_cookie(&ada.browser.cookies().unwrap());
    let (mut socket, _) = connect_async(thief.socket_request("/events")).await.unwrap();
    ada.rpc("accounts/change_password", &[("current", PASSWORD), ("new", "herons by the weir")]).await.assert_ok();
    assert_eq!((ada.browser.signed_in_name().await.as_deref(), thief.signed_in_name().await), (Some("ada"), None));
    // The owner's pages must connect again with the new cookie, not conclude that they are signed out.
    let mut last = socket.next().await;
    while matches!(last, Some(Ok(Message::Text(_)))) {
        last = socket.next().await;
    }
    assert!(matches!(&last, Some(Ok(Message::Close(Some(frame)))) if u16::from(frame.code) == 1011), "{last:?}");
}

#[testkit::test]
async fn changing_the_password_tells_the_owner_and_revokes_the_tokens_if_asked_to(db: PgPool) {
    let server = Server::start_with(db, ServerOptions { mail: true, ..ServerOptions::default() }).await;
    let team = server.create_team("payments").await;
    let ada = server.create_member(team, "ada", Role::Editor).await;
    let token = server.create_token(&ada, team, Scope::Read).await;
    for (revoke, status) in [("false", 200), ("true", 401)] {
        ada.rpc("accounts/change_password", &[("current", PASSWORD), ("new", PASSWORD), ("revoke_tokens", revoke)]).await.assert_ok();
        assert_eq!(token_status(&server, &token).await, status);
        let notice = server.mail.as_ref().unwrap().next().await;
        assert!(notice.to == ada.email && notice.text.contains("has a new password"), "{notice:?}");
    }
}

#[testkit::test]
async fn all_other_sessions_end_at_once(db: PgPool) {
    let server = Server::start(db).await;
    let ada = server.create_account("ada").await;
    let phone = server.signed_in_browser(ada.account).await;
    ada.rpc("accounts/end_other_sessions", &[]).await.assert_ok();
    assert_eq!((ada.browser.signed_in_name().await.as_deref(), phone.signed_in_name().await), (Some("ada"), None));
}

#[testkit::test]
async fn a_browser_must_ask_again_before_it_shows_a_cached_picture(db: PgPool) {
    let server = Server::start(db).await;
    let ada = server.create_member(server.create_team("payments").await, "ada", Role::Editor).await;
    let path = format!(
        "/pictures/{}",
        server.service.add_picture(&ada.caller(), "payments", picture(7), service::Fidelity::Visual).await.unwrap()
    );
    let first = ada.browser.get(&path).await;
    assert_eq!(first.header("cache-control"), "private, no-cache");
    let again =
        async || TestResponse::send(ada.browser.request(Method::GET, &path).header("if-none-match", first.header("etag"))).await.status;
    assert_eq!(again().await, 304);
    ada.rpc("accounts/sign_out", &[]).await.assert_ok();
    assert_eq!(again().await, 401);
}

#[test]
fn a_code_blocks_language_sets_no_class_of_its_own() {
    for language in ["toasts", "x toasts", "x&#32;toasts", "x&#9;toasts", "x&#12;toasts", "x&NewLine;toasts", "x\u{c}toasts", "x,toasts"] {
        let html = render::comment(&format!("```{language}\ncode\n```"));
        let classes = html.split("class=\"").skip(1).flat_map(|rest| rest.split('"').next().unwrap().split_ascii_whitespace());
        assert!(classes.clone().count() == 1 && classes.clone().all(|class| class.starts_with("language-")), "{html}");
    }
}

#[testkit::test]
async fn people_see_their_own_security_events_and_the_operator_sees_all(db: PgPool) {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    let (ada, bo) = (server.create_member(team, "ada", Role::Admin).await, server.create_member(team, "bo", Role::Editor).await);
    let olive = server.create_account("olive").await;
    server.make_operator(&olive).await;
    server.browser().sign_in("nobody@example.org", "a wrong password").await;
    server.browser().sign_in(&bo.email, "a wrong password").await;
    server.browser().sign_in(&bo.email, PASSWORD).await.assert_ok();
    bo.rpc("tokens/create", &[("team", "payments"), ("name", "ci"), ("scope", "read")]).await.assert_ok();
    ada.rpc("teams/change_role", &[("team", "payments"), ("account", &bo.account.to_string()), ("role", "viewer")]).await.assert_ok();
    bo.rpc("teams/invite_people", &[("team", "payments"), ("emails", ""), ("role", "admin")]).await;
    olive.rpc("operator/reset_link", &[("account", &bo.account.to_string())]).await.assert_ok();

    let lines = |answer: TestResponse| -> Vec<String> {
        let line = |event: &Value| ["action", "actor", "subject", "address"].map(|field| event[field].as_str().unwrap_or("-")).join(" ");
        answer.json::<Value>()["items"].as_array().unwrap().iter().rev().map(line).collect()
    };
    let own = [
        "sign_in_refused - bo 127.0.0.1",
        "signed_in bo bo 127.0.0.1",
        "token_created bo bo 127.0.0.1",
        "role_changed ada bo 127.0.0.1",
        "reset_link_created olive bo 127.0.0.1",
    ];
    assert_eq!(lines(bo.rpc("accounts/events", &[]).await), own);
    assert_eq!(lines(ada.rpc("accounts/events", &[]).await), own[3..4]);
    assert_eq!(lines(olive.rpc("operator/find_events", &[]).await), [&["sign_in_refused - - 127.0.0.1"], &own[..]].concat());
}
