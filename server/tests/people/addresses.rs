//! Confirming and changing an account's e-mail address.

use model::role::Role;
use serde_json::Value;
use sqlx::PgPool;
use time::Duration;

use crate::common::{PASSWORD, Person, Server, ServerOptions};

async fn with_mail(db: PgPool) -> Server {
    Server::start_with(db, ServerOptions { mail: true, ..ServerOptions::default() }).await
}

async fn address(person: &Person) -> (String, bool) {
    let security: Value = person.rpc("accounts/security", &[]).await.json();
    (security["email"].as_str().unwrap().to_owned(), security["confirmed"] == true)
}

#[testkit::test]
async fn a_change_needs_the_password_and_a_code_and_tells_the_old_address(db: PgPool) {
    let server = with_mail(db).await;
    let (ada, mail) = (server.create_account("ada").await, server.mail.as_ref().unwrap());
    let change = async |password| ada.rpc("accounts/change_email", &[("email", "ada@new.example"), ("password", password)]).await;
    assert_eq!(change("not her password").await.status, 422);
    change(PASSWORD).await.assert_ok();
    let code = mail.next().await;
    assert_eq!((code.to.as_str(), address(&ada).await), ("ada@new.example", (ada.email.clone(), false)));

    ada.rpc("accounts/confirm_email", &[("code", &format!(" {} ", code.code()))]).await.assert_ok();
    assert_eq!(address(&ada).await, ("ada@new.example".into(), true));
    let notice = mail.next().await;
    assert!(notice.to == ada.email && notice.text.contains("ada@new.example"), "{notice:?}");
    assert_eq!(ada.rpc("accounts/confirm_email", &[("code", &code.code())]).await.status, 422, "a code works once");
}

#[testkit::test]
async fn a_code_ends_after_five_tries_or_ten_minutes(db: PgPool) {
    let server = with_mail(db).await;
    let ada = server.create_account("ada").await;
    let new_code = async || {
        ada.rpc("accounts/send_email_code", &[]).await.assert_ok();
        server.mail.as_ref().unwrap().next().await.code()
    };
    let confirm = async |code: &str| ada.rpc("accounts/confirm_email", &[("code", code)]).await.status;
    let code = new_code().await;
    for _ in 0..5 {
        assert_eq!(confirm("wrong").await, 422);
    }
    assert_eq!(confirm(&code).await, 422);
    let code = new_code().await;
    server.advance_clock(Duration::minutes(11));
    assert_eq!(confirm(&code).await, 422);
    assert_eq!(confirm(&new_code().await).await, 200);
    assert!(address(&ada).await.1);
}

#[testkit::test]
async fn without_mail_a_change_is_immediate_and_unconfirmed(db: PgPool) {
    let server = Server::start(db).await;
    let (ada, bo) = (server.create_account("ada").await, server.create_account("bo").await);
    let change = async |email| ada.rpc("accounts/change_email", &[("email", email), ("password", PASSWORD)]).await.status;
    assert_eq!((change(&bo.email).await, change("ada@new.example").await), (422, 200));
    assert_eq!(address(&ada).await, ("ada@new.example".into(), false));
}

#[testkit::test]
async fn signing_up_with_an_address_that_was_not_invited_needs_a_code(db: PgPool) {
    let server = with_mail(db).await;
    let ada = server.create_member(server.create_team("payments").await, "ada", Role::Admin).await;
    let link = ada.invite("payments", "", "editor").await;
    let (invitation, browser) = (link.link.rsplit('/').next().unwrap(), server.browser());
    let form = [("invitation", invitation), ("name", "Cy"), ("email", "cy@example.org"), ("password", PASSWORD)];
    assert_eq!(browser.rpc("accounts/sign_up", &form).await.status, 422);
    assert_eq!(server.count_rows("accounts").await, 1);
    let code = server.mail.as_ref().unwrap().next().await.code();
    browser.rpc("accounts/sign_up", &[&form[..], &[("code", &code)]].concat()).await.assert_ok();
    assert_eq!(browser.signed_in_name().await.as_deref(), Some("Cy"));
}
