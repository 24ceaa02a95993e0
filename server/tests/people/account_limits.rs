//! The limits on what one account can ask for.

use model::role::Role;
use service::DesignImport;
use sqlx::PgPool;
use time::Duration;
use tokio_tungstenite::connect_async;
use tokio_tungstenite::tungstenite::Error;

use crate::common::Server;

#[testkit::test]
async fn costly_requests_are_refused_past_a_limit_and_only_for_that_account(db: PgPool) {
    let server = Server::start(db).await;
    let team = server.create_team("payments").await;
    let (ada, bo) = (server.create_member(team, "ada", Role::Editor).await, server.create_member(team, "bo", Role::Editor).await);
    let import = DesignImport { title: String::new(), markdown: "# Ledger\n".into(), restricted: false };
    let proposal = server.service.import_design(&ada.caller(), "payments", import).await.unwrap().proposal.to_string();
    let form = [
        ("team", "payments"),
        ("like", "ledger"),
        ("search", "ledger"),
        ("proposal", &proposal),
        ("from", "accepted"),
        ("to", "live"),
        ("view", "source"),
    ];
    for function in ["designs/find", "proposals/compare"] {
        let mut answer = ada.rpc(function, &form).await;
        let mut allowed = 0;
        while answer.status == 200 && allowed < 3_000 {
            // Stops the clock from refilling the bucket on a slow machine.
            server.advance_clock(Duration::seconds(-1));
            (answer, allowed) = (ada.rpc(function, &form).await, allowed + 1);
        }
        assert!(allowed >= 300, "{function} is generous: {allowed} {}", answer.text);
        assert_eq!((answer.status, answer.header("retry-after")), (429, "1"), "{function}");
        bo.rpc(function, &form).await.assert_ok();
        server.advance_clock(Duration::hours(1));
        ada.rpc(function, &form).await.assert_ok();
    }
}

#[testkit::test]
async fn an_account_can_open_a_hundred_event_sockets(db: PgPool) {
    let server = Server::start(db).await;
    let (ada, bo) = (server.create_account("ada").await, server.create_account("bo").await);
    let mut sockets = Vec::new();
    for _ in 0..100 {
        sockets.push(connect_async(ada.browser.socket_request("/events")).await.expect("a socket"));
    }
    let Err(Error::Http(refusal)) = connect_async(ada.browser.socket_request("/events")).await else { panic!("one socket too many") };
    assert!(refusal.status() == 429 && refusal.headers().contains_key("retry-after"));
    connect_async(bo.browser.socket_request("/events")).await.expect("another account's socket");
}
