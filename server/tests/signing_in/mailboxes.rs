//! A mailbox can change hands, so it alone opens no account that a provider knows or that has a passkey.

use model::account::Me;
use model::role::Role;
use serde_json::json;
use sqlx::PgPool;
use time::Duration;

use crate::common::{Browser, PASSWORD, Person};
use crate::review::guest_fixture::Review;
use crate::signing_in::address_disputes::{decide, disputes};
use crate::signing_in::provider::{Company, Provider, claims};
use crate::signing_in::second_factor::insert_passkey;

async fn link(provider: &Provider, person: &Person) {
    person.rpc("accounts/allow_linking", &[("password", PASSWORD)]).await.assert_ok();
    let back = provider.approve(&provider.begin(&person.browser, "link").await, &claims(&person.name, json!({})));
    assert_eq!(person.browser.get(&back).await.status, 303);
}

#[testkit::test]
async fn a_linked_account_gets_a_password_link_only_if_it_asks_while_signed_in(db: PgPool) {
    let Company { server, acme, team, .. } = Company::start(db).await;
    let ada = server.create_member(team, "ada", Role::Editor).await;
    let mail_after_asking = async |browser: &Browser| {
        browser.rpc("accounts/forget_password", &[("email", &ada.email)]).await.assert_ok();
        server.mail.as_ref().unwrap().next().await
    };
    let reset = async |link: String| {
        server.browser().rpc("accounts/reset_password", &[("link", &link), ("password", "herons by the weir")]).await.status
    };
    let earlier = mail_after_asking(&server.browser()).await.secret();
    link(&acme, &ada).await;
    for browser in [server.browser(), server.create_account("nia").await.browser] {
        let mail = mail_after_asking(&browser).await;
        assert!(!mail.text.contains("/reset/") && mail.text.contains("company sign-in"), "{mail:?}");
    }
    assert_eq!(reset(earlier).await, 404);
    // An address gets only a few e-mails at once.
    server.advance_clock(Duration::HOUR);
    assert_eq!(reset(mail_after_asking(&ada.browser).await.secret()).await, 200);
}

#[testkit::test]
async fn a_second_provider_gets_a_code_only_in_a_browser_that_is_signed_in_to_the_account(db: PgPool) {
    let company = Company::start(db).await;
    let (server, (_, ada)) = (&company.server, company.enter("ada", json!({})).await);
    let (partner, browser) = (Provider::add_to(server, "partner").await, server.browser());
    partner.sign_in(&browser, &claims("ada", json!({}))).await;
    let answer = browser.rpc("sign_in/send_code", &[]).await;
    assert!(answer.status == 403 && answer.text.contains("another tab"), "{answer:?}");
    assert_eq!(disputes(&company).await.len(), 1);

    company.acme.sign_in(&browser, &claims("ada", json!({}))).await;
    browser.rpc("sign_in/send_code", &[]).await.assert_ok();
    browser.rpc("sign_in/link_by_code", &[("code", &server.mail.as_ref().unwrap().next().await.code())]).await.assert_ok();
    assert_eq!((browser.rpc("accounts/me", &[]).await.json::<Me>().account, disputes(&company).await.len()), (ada.account, 0));
    assert_eq!(company.acme.sign_in(&server.browser(), &claims("ada", json!({}))).await.header("location"), "/sign-in/confirm");
}

#[testkit::test]
async fn the_operator_can_add_a_second_provider_to_an_account(db: PgPool) {
    let company = Company::start(db).await;
    let (server, (_, ada)) = (&company.server, company.enter("ada", json!({})).await);
    let (partner, browser) = (Provider::add_to(server, "partner").await, server.browser());
    partner.sign_in(&browser, &claims("ada", json!({}))).await;
    assert_eq!(browser.rpc("sign_in/send_code", &[]).await.status, 403);
    decide(&company, "operator/same_person").await.assert_ok();
    partner.sign_in(&browser, &claims("ada", json!({}))).await;
    assert_eq!(browser.rpc("accounts/me", &[]).await.json::<Me>().account, ada.account);
    assert_eq!(company.enter("ada", json!({})).await.1.account, ada.account);
}

#[testkit::test]
async fn a_code_that_was_mailed_before_the_account_was_linked_opens_nothing(db: PgPool) {
    let Company { server, acme, .. } = Company::start(db).await;
    let (ada, browser) = (server.create_account("ada").await, server.browser());
    acme.sign_in(&browser, &claims("nia", json!({ "email": ada.email }))).await;
    browser.rpc("sign_in/send_code", &[]).await.assert_ok();
    let code = server.mail.as_ref().unwrap().next().await.code();
    link(&acme, &ada).await;
    assert_eq!((browser.rpc("sign_in/link_by_code", &[("code", &code)]).await.status, browser.signed_in_name().await), (403, None));
}

#[testkit::test]
async fn a_code_does_not_stand_in_for_a_passkey(db: PgPool) {
    let company = Company::start(db).await;
    let server = &company.server;
    let (ada, browser) = (server.create_account("ada").await, server.browser());
    insert_passkey(server, &ada).await;

    company.acme.sign_in(&browser, &claims("nia", json!({ "email": ada.email }))).await;
    let answer = browser.rpc("sign_in/send_code", &[]).await;
    assert!(answer.status == 403 && answer.text.contains("passkey"), "{answer:?}");
    assert_eq!(disputes(&company).await.len(), 1);
}

#[testkit::test]
async fn a_named_guest_link_stops_when_its_address_is_no_longer_the_accounts(db: PgPool) {
    let review = Review::start(db).await;
    let acme = Provider::add_to(&review.server, "acme").await;
    let enter = async |name, email: &str| acme.sign_in(&review.server.browser(), &claims(name, json!({ "email": email }))).await;
    for (name, then_name, then_email) in [("bo", "bo", "king@example.org"), ("cy", "nia", "cy@example.org")] {
        let email = format!("{name}@example.org");
        enter(name, &email).await;
        let visit = review.admit("sign_off", (name, &email)).await;
        assert!(visit.reads().await);
        enter(then_name, then_email).await;
        assert_eq!((visit.reads().await, visit.post(&[("action", "send_code")]).await.status), (false, 404), "{name}");
    }
}
