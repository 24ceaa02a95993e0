//! Accounts: set-up, sign-in and passwords.

use model::error::AppError;
use model::role::Role;
use sqlx::PgPool;
use time::Duration;

use crate::common::{PASSWORD, SET_UP_CODE, Server, ServerOptions};

const SET_UP: [(&str, &str); 5] =
    [("code", SET_UP_CODE), ("name", "Ada"), ("email", "ada@example.org"), ("password", PASSWORD), ("team", "Payments & Billing")];

fn invalid_field(error: &AppError) -> &str {
    match error {
        AppError::Invalid { field, .. } => field,
        other => panic!("{other:?}"),
    }
}

#[testkit::test]
async fn the_first_account_is_the_operator_and_its_teams_admin(db: PgPool) {
    let server = Server::start(db).await;
    let browser = server.browser();
    assert!(browser.rpc("accounts/empty", &[]).await.json::<bool>());
    browser.rpc("accounts/set_up", &SET_UP).await.assert_ok();
    let me: Option<model::account::Me> = browser.rpc("accounts/me", &[]).await.json();
    let me = me.expect("signed in");
    assert!(me.operator);
    assert_eq!((me.teams[0].slug.as_str(), me.teams[0].role), ("payments-billing", Role::Admin));
    assert!(!browser.rpc("accounts/empty", &[]).await.json::<bool>());
}

#[testkit::test]
async fn the_first_account_needs_the_code_that_the_server_printed(db: PgPool) {
    let server = Server::start(db).await;
    for wrong in ["", "ABCD", "ABCD-EFGH-IJKL-MNOQ"] {
        let mut form = SET_UP;
        form[0].1 = wrong;
        assert_eq!(invalid_field(&server.browser().rpc("accounts/set_up", &form).await.error()), "code");
    }
    assert_eq!(server.count_rows("accounts").await, 0);
    let mut form = SET_UP;
    form[0].1 = " abcd efgh ijkl mnop ";
    server.browser().rpc("accounts/set_up", &form).await.assert_ok();
}

#[testkit::test]
async fn only_one_of_two_concurrent_set_ups_succeeds(db: PgPool) {
    let server = Server::start(db).await;
    let mut other = SET_UP;
    other[2].1 = "mallory@example.org";
    let (one, two) = (server.browser(), server.browser());
    let (first, second) = tokio::join!(one.rpc("accounts/set_up", &SET_UP), two.rpc("accounts/set_up", &other));
    let mut statuses = [first.status, second.status];
    statuses.sort_unstable();
    assert_eq!(statuses, [200, 409]);
    assert_eq!((server.count_rows("accounts").await, server.count_rows("teams").await), (1, 1));
    assert_eq!(server.browser().rpc("accounts/set_up", &SET_UP).await.status, 409);
}

#[testkit::test]
async fn a_weak_password_is_refused_and_any_other_is_used_unchanged(db: PgPool) {
    let server = Server::start(db).await;
    let long = "kwzjfhbq".repeat(17);
    for wrong in ["short 7", "password123", "quorum2026", "ada@example.org", long.as_str()] {
        let mut form = SET_UP;
        form[3].1 = wrong;
        assert_eq!(invalid_field(&server.browser().rpc("accounts/set_up", &form).await.error()), "password", "{wrong}");
    }
    let mut form = SET_UP;
    form[3].1 = " tulip änchor ";
    server.browser().rpc("accounts/set_up", &form).await.assert_ok();
    server.browser().sign_in("ADA@example.org", " tulip änchor ").await.assert_ok();
    assert_eq!(server.browser().sign_in("ada@example.org", "tulip änchor").await.status, 422);
}

#[testkit::test]
async fn an_unknown_email_and_a_wrong_password_get_the_same_response(db: PgPool) {
    let server = Server::start(db).await;
    server.create_account("ada").await;
    let wrong = server.browser().sign_in("ada@example.org", "not her password").await;
    let unknown = server.browser().sign_in("nobody@example.org", "not her password").await;
    assert_eq!((wrong.status, &wrong.text), (422, &unknown.text));
    assert_eq!(wrong.status, unknown.status);
    assert_eq!((wrong.set_cookie(), unknown.set_cookie()), (None, None));
}

#[testkit::test]
async fn an_unknown_email_takes_as_long_as_a_wrong_password(db: PgPool) {
    let server = Server::start(db).await;
    server.create_account("ada").await;
    // Hashing takes nearly all of that time.
    for email in ["ada@example.org", "nobody@example.org"] {
        let before = server.service.passwords().computed();
        assert_eq!(server.browser().sign_in(email, "not her password").await.status, 422);
        assert_eq!(server.service.passwords().computed() - before, 1, "{email}");
    }
}

#[testkit::test]
async fn guessing_is_limited_whatever_address_the_guesser_claims(db: PgPool) {
    let server = Server::start(db).await;
    server.create_account("ada").await;
    let mut statuses = Vec::new();
    for turn in 0..12 {
        let guesser = server.browser().at_address(&format!("198.51.100.{turn}"));
        statuses.push(guesser.sign_in("ada@example.org", "a wrong guess").await.status);
    }
    assert_eq!(statuses, [[422; 10].as_slice(), &[429; 2]].concat());
    let limited = server.browser().sign_in("ada@example.org", PASSWORD).await;
    assert_eq!(limited.error(), AppError::TooMany { seconds: 60 });
    assert_eq!(limited.header("retry-after"), "60");
    server.advance_clock(Duration::seconds(61));
    server.browser().sign_in("ada@example.org", PASSWORD).await.assert_ok();
}

#[testkit::test]
async fn a_guesser_does_not_lock_the_owner_out_elsewhere(db: PgPool) {
    let everybody = "127.0.0.0/8".parse().expect("a network");
    let server = Server::start_with(db, ServerOptions { trusted_proxies: vec![everybody], ..ServerOptions::default() }).await;
    server.create_account("ada").await;
    let guesser = server.browser().at_address("198.51.100.1");
    for _ in 0..10 {
        guesser.sign_in("ada@example.org", "a wrong guess").await;
    }
    assert_eq!(guesser.sign_in("ada@example.org", PASSWORD).await.status, 429);
    server.browser().at_address("203.0.113.9").sign_in("ada@example.org", PASSWORD).await.assert_ok();
}

#[testkit::test]
async fn distributed_guessing_does_not_lock_the_owner_out_at_a_signed_in_address(db: PgPool) {
    let everybody = "127.0.0.0/8".parse().expect("a network");
    let server = Server::start_with(db, ServerOptions { trusted_proxies: vec![everybody], ..ServerOptions::default() }).await;
    server.create_account("ada").await;
    sqlx::query("insert into rate_limits (key, tokens, updated_at) values ('sign-in account ada@example.org', 0, $1)")
        .bind(server.service.clock().now())
        .execute(&server.db)
        .await
        .expect("an empty bucket");
    assert_eq!(server.browser().at_address("203.0.113.9").sign_in("ada@example.org", PASSWORD).await.status, 429);
    // Her fixture session comes from this address.
    server.browser().at_address("127.0.0.1").sign_in("ada@example.org", PASSWORD).await.assert_ok();
}

#[testkit::test]
async fn correct_passwords_do_not_count_towards_the_limit(db: PgPool) {
    let server = Server::start(db).await;
    server.create_account("ada").await;
    for _ in 0..12 {
        server.browser().sign_in("ada@example.org", PASSWORD).await.assert_ok();
    }
}

#[testkit::test]
async fn a_forgotten_password_is_reset_with_a_single_use_emailed_link(db: PgPool) {
    let server = Server::start_with(db, ServerOptions { mail: true, ..ServerOptions::default() }).await;
    let ada = server.create_account("ada").await;
    let known = server.browser().rpc("accounts/forget_password", &[("email", "ada@example.org")]).await;
    let unknown = server.browser().rpc("accounts/forget_password", &[("email", "nobody@example.org")]).await;
    assert_eq!((known.status, &known.text), (200, &unknown.text));
    let mail = server.mail.clone().expect("a sink").next().await;
    assert_eq!(mail.to, "ada@example.org");
    let secret = mail.secret();
    let reset = |password| {
        let browser = server.browser();
        let secret = secret.clone();
        async move { browser.rpc("accounts/reset_password", &[("link", &secret), ("password", password)]).await }
    };
    assert_eq!(invalid_field(&reset("password1").await.error()), "password");
    reset("herons by the weir").await.assert_ok();
    assert_eq!(ada.browser.signed_in_name().await, None);
    server.browser().sign_in("ada@example.org", "herons by the weir").await.assert_ok();
    assert_eq!(reset("another herd of words").await.status, 404);
    let notice = server.mail.clone().expect("a sink").next().await;
    assert!(notice.to == ada.email && notice.text.contains("has a new password"), "{notice:?}");
    assert!(server.mail.clone().expect("a sink").is_empty().await, "nobody else was written to");
}

#[testkit::test]
async fn a_reset_link_expires_and_a_newer_link_replaces_it(db: PgPool) {
    let server = Server::start(db).await;
    let ada = server.create_account("ada").await;
    let link = async || {
        let link = server.service.issue_reset_link(ada.account).await.expect("a link");
        link.rsplit('/').next().expect("a secret").to_owned()
    };
    let (older, newer) = (link().await, link().await);
    let reset = async |secret: &str| {
        let form = [("link", secret), ("password", "herons by the weir")];
        server.browser().rpc("accounts/reset_password", &form).await.status
    };
    assert_eq!(reset(&older).await, 404);
    server.advance_clock(Duration::hours(2) + Duration::seconds(1));
    assert_eq!(reset(&newer).await, 404);
}

#[testkit::test]
async fn without_email_a_password_reset_says_to_ask_the_operator(db: PgPool) {
    let server = Server::start(db).await;
    let answer = server.browser().rpc("accounts/forget_password", &[("email", "ada@example.org")]).await;
    assert_eq!(answer.status, 503);
    assert!(answer.text.contains("Ask its operator"), "{}", answer.text);
}

#[testkit::test]
async fn emails_to_one_address_are_limited(db: PgPool) {
    let server = Server::start_with(db, ServerOptions { mail: true, ..ServerOptions::default() }).await;
    let mut statuses = Vec::new();
    for _ in 0..4 {
        statuses.push(server.browser().rpc("accounts/forget_password", &[("email", "nobody@example.org")]).await.status);
    }
    assert_eq!(statuses, [200, 200, 200, 429]);
}

#[testkit::test]
async fn a_weaker_hash_is_replaced_at_sign_in(db: PgPool) {
    let server = Server::start(db).await;
    let ada = server.create_account("ada").await;
    let weak = {
        use argon2::password_hash::PasswordHasher;
        let params = argon2::Params::new(1024, 1, 1, None).expect("parameters");
        let argon = argon2::Argon2::new(argon2::Algorithm::Argon2id, argon2::Version::V0x13, params);
        let hash: argon2::password_hash::phc::PasswordHash = argon.hash_password(PASSWORD.as_bytes()).expect("a hash");
        hash.to_string()
    };
    sqlx::query("update accounts set password_hash = $1").bind(&weak).execute(&server.db).await.expect("an account");
    server.browser().sign_in(&ada.email, PASSWORD).await.assert_ok();
    let kept: String = sqlx::query_scalar("select password_hash from accounts").fetch_one(&server.db).await.expect("a hash");
    assert!(kept.starts_with("$argon2id$v=19$m=19456,t=2,p=1$"), "{kept}");
    server.browser().sign_in(&ada.email, PASSWORD).await.assert_ok();
}
