//! Rate limits on guessing passwords, codes and links.

use sqlx::PgPool;
use time::Duration;

use crate::common::{PASSWORD, SET_UP_CODE, Server, ServerOptions};

/// Starts a server that trusts the addresses that the tests claim.
async fn server(db: PgPool) -> Server {
    let everybody = "127.0.0.0/8".parse().expect("a network");
    Server::start_with(db, ServerOptions { trusted_proxies: vec![everybody], ..ServerOptions::default() }).await
}

/// Returns how many of `times` attempts pass before the first 429.
async fn until_limited(times: usize, attempt: impl AsyncFn(usize) -> u16) -> usize {
    for nth in 0..times {
        if attempt(nth).await == 429 {
            return nth;
        }
    }
    times
}

#[testkit::test]
async fn one_address_is_limited_across_accounts(db: PgPool) {
    let server = server(db).await;
    // Starts with a nearly empty bucket, because each guess costs a hash.
    sqlx::query("insert into rate_limits (key, tokens, updated_at) values ('sign-in address 198.51.100.1', 3, $1)")
        .bind(server.service.clock().now())
        .execute(&server.db)
        .await
        .expect("a bucket");
    let guesser = server.browser().at_address("198.51.100.1");
    let guess = async |nth: usize| guesser.sign_in(&format!("account-{nth}@example.org"), "a wrong guess").await.status;
    assert_eq!(until_limited(10, guess).await, 3);
    let elsewhere = server.browser().at_address("198.51.100.2");
    assert_eq!(elsewhere.sign_in("account-1@example.org", "a wrong guess").await.status, 422);
    server.advance_clock(Duration::seconds(16));
    assert_eq!(until_limited(10, guess).await, 1, "one comes back every 15 seconds");
}

#[testkit::test]
async fn an_unknown_account_is_limited_like_a_known_account(db: PgPool) {
    let server = server(db).await;
    server.create_account("ada").await;
    let mut counts = Vec::new();
    for (email, address) in [("ada@example.org", "198.51.100.1"), ("nobody@example.org", "198.51.100.2")] {
        let guesser = server.browser().at_address(address);
        counts.push(until_limited(15, async |_| guesser.sign_in(email, "a wrong guess").await.status).await);
    }
    assert_eq!(counts, [10, 10]);
}

#[testkit::test]
async fn the_set_up_code_cannot_be_guessed(db: PgPool) {
    let server = server(db).await;
    let form = |code| [("code", code), ("name", "Ada"), ("email", "ada@example.org"), ("password", PASSWORD), ("team", "Payments")];
    let guesser = server.browser().at_address("198.51.100.1");
    let guess = async |_| guesser.rpc("accounts/set_up", &form("AAAA-AAAA-AAAA-AAAA")).await.status;
    assert_eq!(until_limited(40, guess).await, 20);
    assert_eq!(guesser.rpc("accounts/set_up", &form(SET_UP_CODE)).await.status, 429, "not even the right one, for a while");
    server.advance_clock(Duration::seconds(61));
    guesser.rpc("accounts/set_up", &form(SET_UP_CODE)).await.assert_ok();
}

#[testkit::test]
async fn links_cannot_be_guessed(db: PgPool) {
    let server = server(db).await;
    let guesser = server.browser().at_address("198.51.100.1");
    let reset = async |nth: usize| {
        let link = format!("guess-{nth}");
        guesser.rpc("accounts/reset_password", &[("link", &link), ("password", "herons by the weir")]).await.status
    };
    assert_eq!(until_limited(40, reset).await, 20);
    let sign_up = async |nth: usize| {
        let (link, email) = (format!("guess-{nth}"), format!("new-{nth}@example.org"));
        let form = [("invitation", link.as_str()), ("name", "New"), ("email", &email), ("password", PASSWORD)];
        guesser.rpc("accounts/sign_up", &form).await.status
    };
    assert_eq!(until_limited(40, sign_up).await, 20);
}

#[testkit::test]
async fn the_current_password_cannot_be_guessed_from_a_signed_in_browser(db: PgPool) {
    let server = server(db).await;
    let ada = server.create_account("ada").await;
    let browser = ada.browser.at_address("198.51.100.1");
    let guess =
        async |_| browser.rpc("accounts/change_password", &[("current", "a wrong guess"), ("new", "herons by the weir")]).await.status;
    assert_eq!(until_limited(15, guess).await, 10);
    assert_eq!(browser.signed_in_name().await.as_deref(), Some("ada"));
}

#[testkit::test]
async fn limits_survive_a_restart(db: PgPool) {
    let first = server(db.clone()).await;
    first.create_account("ada").await;
    let guesser = first.browser().at_address("198.51.100.1");
    assert_eq!(until_limited(15, async |_| guesser.sign_in("ada@example.org", "a wrong guess").await.status).await, 10);
    drop(first);
    let second = server(db).await;
    assert_eq!(second.browser().at_address("198.51.100.1").sign_in("ada@example.org", PASSWORD).await.status, 429);
}
