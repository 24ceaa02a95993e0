//! While passwords are off, only operators have sessions that began with one.

use futures::StreamExt;
use model::role::Role;
use serde_json::json;
use sqlx::PgPool;
use tokio_tungstenite::connect_async;
use tokio_tungstenite::tungstenite::Message;

use crate::common::Server;
use crate::signing_in::provider::Company;
use crate::signing_in::provider_cli::quorum;

#[testkit::test(slow)]
async fn switching_passwords_off_ends_their_sessions_and_sockets_for_good(db: PgPool) {
    let company = Company::start(db).await;
    let (server, olive) = (&company.server, &company.olive);
    let (by_provider, ada) = company.enter("ada", json!({})).await;
    server.service.ensure_member("payments", &ada.email, Role::Editor).await.unwrap();
    for by_command in [false, true] {
        let by_password = server.signed_in_browser(ada.account).await;
        let (mut socket, _) = connect_async(by_password.socket_request("/events")).await.unwrap();
        if by_command {
            quorum(server, "sign-in passwords operators").await.unwrap();
        } else {
            olive.rpc("operator/passwords", &[("who", "operators")]).await.assert_ok();
        }
        olive.rpc("operator/passwords", &[("who", "everybody")]).await.assert_ok();
        assert_eq!((by_password.signed_in_name().await, by_provider.signed_in_name().await.as_deref()), (None, Some("ada")));
        let mut last = socket.next().await;
        while matches!(last, Some(Ok(Message::Text(_)))) {
            last = socket.next().await;
        }
        assert!(matches!(&last, Some(Ok(Message::Close(Some(frame)))) if u16::from(frame.code) == 4401), "{last:?}");
    }
}

#[testkit::test]
async fn an_operators_password_session_ends_with_the_role(db: PgPool) {
    let Company { server, olive, .. } = Company::start(db).await;
    let otto = server.create_account("otto").await;
    server.make_operator(&otto).await;
    olive.rpc("operator/passwords", &[("who", "operators")]).await.assert_ok();
    assert!(otto.browser.signed_in_name().await.is_some());
    olive.rpc("operator/set_operator", &[("account", &otto.account.to_string()), ("operator", "false")]).await.assert_ok();
    assert_eq!(otto.browser.signed_in_name().await, None);
}

#[testkit::test]
async fn a_sign_in_that_was_checked_just_before_the_switch_stores_no_session(db: PgPool) {
    let Company { server, olive, .. } = Company::start(db).await;
    let (ada, now) = (server.create_account("ada").await, server.service.clock().now());
    let mut session = db::sessions::list_by_account(&server.db, ada.account, now).await.unwrap().remove(0);
    olive.rpc("operator/passwords", &[("who", "operators")]).await.assert_ok();
    session.id = b"late".into();
    db::sessions::upsert(&server.db, &session, None).await.unwrap();
    assert_eq!(db::sessions::find(&server.db, b"late", now).await.unwrap(), None);
}

#[testkit::test(no_schema)]
async fn an_upgrade_ends_those_that_outlived_an_earlier_switch(db: PgPool) {
    db::MIGRATIONS.run_to(43, &db).await.unwrap();
    let server = Server::start(db).await;
    let (ada, olive) = (server.create_account("ada").await, server.create_account("olive").await);
    server.make_operator(&olive).await;
    sqlx::raw_sql("update instance set passwords = 'operators'").execute(&server.db).await.unwrap();
    db::MIGRATIONS.run(&server.db).await.unwrap();
    assert_eq!((ada.browser.signed_in_name().await, olive.browser.signed_in_name().await.as_deref()), (None, Some("olive")));
}
