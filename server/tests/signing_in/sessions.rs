//! How sessions start, are listed and end.

use model::account::BrowserSession;
use model::error::AppError;
use sqlx::PgPool;
use time::Duration;

use crate::common::{PASSWORD, Server};

fn invalid_field(error: &AppError) -> &str {
    match error {
        AppError::Invalid { field, .. } => field,
        other => panic!("{other:?}"),
    }
}

#[testkit::test]
async fn a_session_id_planted_before_sign_in_is_invalid_afterwards(db: PgPool) {
    let server = Server::start(db).await;
    server.create_account("ada").await;
    let planted = format!("quorum={}", tower_sessions::session::Id::default());
    let victim = server.browser().with_cookie(&planted);
    victim.sign_in("ada@example.org", PASSWORD).await.assert_ok();
    assert_eq!(victim.signed_in_name().await.as_deref(), Some("ada"));
    assert_ne!(victim.cookies(), Some(planted.clone()));
    assert_eq!(server.browser().with_cookie(&planted).signed_in_name().await, None);
}

#[testkit::test]
async fn signing_in_again_replaces_the_session(db: PgPool) {
    let server = Server::start(db).await;
    let (ada, _bob) = (server.create_account("ada").await, server.create_account("bob").await);
    let before = ada.browser.cookies().expect("a cookie");
    ada.browser.sign_in("bob@example.org", PASSWORD).await.assert_ok();
    assert_eq!(ada.browser.signed_in_name().await.as_deref(), Some("bob"));
    assert_eq!(server.browser().with_cookie(&before).signed_in_name().await, None);
}

#[testkit::test]
async fn signing_out_invalidates_the_cookie(db: PgPool) {
    let server = Server::start(db).await;
    let ada = server.create_account("ada").await;
    let cookie = ada.browser.cookies().expect("a cookie");
    let answer = ada.rpc("accounts/sign_out", &[]).await;
    assert_eq!(answer.set_cookie().as_deref(), Some("quorum=; Path=/; Max-Age=0; HttpOnly; SameSite=Lax"));
    assert_eq!(server.browser().with_cookie(&cookie).signed_in_name().await, None);
    assert_eq!(server.browser().with_cookie(&cookie).rpc("accounts/sessions", &[]).await.error(), AppError::SignedOut);
    assert_eq!(server.count_rows("sessions").await, 0);
}

#[testkit::test]
async fn an_anonymous_client_gets_no_session(db: PgPool) {
    let server = Server::start(db).await;
    let browser = server.browser();
    assert_eq!(browser.get("/").await.set_cookie(), None);
    browser.rpc("accounts/empty", &[]).await.assert_ok();
    assert_eq!((browser.cookies(), server.count_rows("sessions").await), (None, 0));
}

#[testkit::test]
async fn a_session_ends_after_fourteen_idle_days_or_ninety_days_in_total(db: PgPool) {
    let server = Server::start(db).await;
    let ada = server.create_account("ada").await;
    for _ in 0..8 {
        server.advance_clock(Duration::days(11));
        assert!(ada.browser.signed_in_name().await.is_some());
    }
    server.advance_clock(Duration::days(3));
    assert_eq!(ada.browser.signed_in_name().await, None);
    let idle = server.signed_in_browser(ada.account).await;
    server.advance_clock(Duration::days(14) + Duration::minutes(2));
    assert_eq!(idle.signed_in_name().await, None);
}

#[testkit::test]
async fn people_see_their_sessions_and_end_them(db: PgPool) {
    let server = Server::start(db).await;
    let (ada, bob) = (server.create_account("ada").await, server.create_account("bob").await);
    let phone = server.signed_in_browser(ada.account).await;
    let sessions: Vec<BrowserSession> = ada.rpc("accounts/sessions", &[]).await.json();
    assert_eq!(sessions.len(), 2);
    let other = sessions.iter().find(|session| !session.current).expect("the phone");
    assert_eq!(bob.rpc("accounts/end_session", &[("key", &other.key)]).await.status, 404);
    ada.rpc("accounts/end_session", &[("key", &other.key)]).await.assert_ok();
    assert_eq!((phone.signed_in_name().await, ada.browser.signed_in_name().await.as_deref()), (None, Some("ada")));
    assert_eq!(ada.rpc("accounts/end_session", &[("key", "no such key")]).await.status, 404);
}

#[testkit::test]
async fn beyond_a_hundred_sessions_the_least_recently_used_ends(db: PgPool) {
    let server = Server::start(db).await;
    let ada = server.create_account("ada").await;
    for _ in 0..99 {
        server.advance_clock(Duration::SECOND);
        server.signed_in_browser(ada.account).await;
    }
    server.advance_clock(Duration::SECOND);
    let browser = server.browser();
    browser.sign_in("ada@example.org", PASSWORD).await.assert_ok();
    assert_eq!((server.count_rows("sessions").await, ada.browser.signed_in_name().await), (100, None));
    assert_eq!(browser.signed_in_name().await.as_deref(), Some("ada"));
}

#[testkit::test]
async fn changing_the_password_ends_the_other_sessions(db: PgPool) {
    let server = Server::start(db).await;
    let ada = server.create_account("ada").await;
    let phone = server.signed_in_browser(ada.account).await;
    let change = |current, new| ada.browser.rpc_owned("accounts/change_password", vec![("current", current), ("new", new)]);
    assert_eq!(invalid_field(&change("wrong", "herons by the weir").await.error()), "current");
    assert_eq!(invalid_field(&change(PASSWORD, "password1").await.error()), "new");
    change(PASSWORD, "herons by the weir").await.assert_ok();
    assert_eq!((phone.signed_in_name().await, ada.browser.signed_in_name().await.as_deref()), (None, Some("ada")));
    assert_eq!(server.browser().sign_in("ada@example.org", PASSWORD).await.status, 422);
    server.browser().sign_in("ada@example.org", "herons by the weir").await.assert_ok();
}

#[testkit::test]
async fn neither_sessions_nor_links_can_be_used_from_a_copy_of_the_database(db: PgPool) {
    let server = Server::start(db).await;
    let ada = server.create_account("ada").await;
    let link = server.service.issue_reset_link(ada.account).await.expect("a link");
    let secret = link.rsplit('/').next().expect("a secret");
    let cookie = ada.browser.cookies().expect("a cookie");
    let dump: String =
        sqlx::query_scalar("select (select json_agg(s) from sessions s)::text || (select json_agg(r) from password_resets r)::text")
            .fetch_one(&server.db)
            .await
            .expect("a copy");
    assert!(!dump.contains(secret) && !dump.contains(cookie.trim_start_matches("quorum=")));
}
