//! By default, the password of an account that is linked to a provider no longer signs in.

use model::role::Role;
use model::sign_in::AccountSecurity;
use model::token::Scope;
use serde_json::json;
use service::Actor;
use sqlx::PgPool;
use time::Duration;

use crate::common::{Browser, PASSWORD, Person, Server};
use crate::signing_in::provider::{Company, Provider, claims, token_status};
use crate::signing_in::provider_cli::quorum;

async fn link(server: &Server, provider: &Provider, person: &Person) -> Browser {
    let browser = server.browser();
    provider.sign_in(&browser, &claims(&person.name, json!({}))).await;
    browser.rpc("sign_in/link_by_password", &[("password", PASSWORD)]).await.assert_ok();
    browser
}

async fn signs_in(server: &Server, person: &Person) -> bool {
    let browser = server.browser();
    let answer = browser.sign_in(&person.email, PASSWORD).await;
    assert!(answer.status == 200 || answer.status == 403 && answer.text.contains("company's sign-in"), "{answer:?}");
    browser.signed_in_name().await.is_some()
}

#[testkit::test]
async fn a_link_stops_the_password_until_the_provider_is_removed_but_not_for_operators(db: PgPool) {
    let Company { server, acme, team, olive } = Company::start(db).await;
    let (ada, bo) = (server.create_member(team, "ada", Role::Editor).await, server.create_account("bo").await);
    let token = server.create_token(&ada, team, Scope::Read).await;
    let by_provider = link(&server, &acme, &ada).await;
    link(&server, &acme, &olive).await;
    assert_eq!([signs_in(&server, &ada).await, signs_in(&server, &bo).await, signs_in(&server, &olive).await], [false, true, true]);
    for (browser, name) in [(&ada.browser, None), (&by_provider, Some("ada")), (&bo.browser, Some("bo")), (&olive.browser, Some("olive"))] {
        assert_eq!(browser.signed_in_name().await.as_deref(), name);
    }

    server.advance_clock(Duration::days(30));
    assert_eq!(token_status(&server, &token).await, 200);
    assert_eq!(server.service.dependants_of("acme").await.unwrap(), [""; 0]);
    server.service.delete_provider("acme", Actor::default()).await.unwrap();
    assert!(signs_in(&server, &ada).await);
}

#[testkit::test]
async fn the_browser_that_links_stays_signed_in_as_long_as_the_provider_confirms_it(db: PgPool) {
    let Company { server, acme, .. } = Company::start(db).await;
    let ada = server.create_account("ada").await;
    let phone = server.signed_in_browser(ada.account).await;
    ada.rpc("accounts/allow_linking", &[("password", PASSWORD)]).await.assert_ok();
    ada.browser.get(&acme.approve(&acme.begin(&ada.browser, "link").await, &claims("ada", json!({})))).await;
    assert_eq!((ada.browser.signed_in_name().await.as_deref(), phone.signed_in_name().await), (Some("ada"), None));
    let security: AccountSecurity = ada.rpc("accounts/security", &[]).await.json();
    assert!(security.uses_password && !security.password_signs_in);
    server.advance_clock(Duration::hours(13));
    assert_eq!(ada.browser.signed_in_name().await, None);
}

#[testkit::test]
async fn the_password_still_confirms_a_link_to_another_provider(db: PgPool) {
    let Company { server, acme, .. } = Company::start(db).await;
    let ada = server.create_account("ada").await;
    link(&server, &acme, &ada).await;
    let browser = link(&server, &Provider::add_to(&server, "next").await, &ada).await;
    browser.rpc("accounts/allow_linking", &[("password", PASSWORD)]).await.assert_ok();
}

#[testkit::test(slow)]
async fn the_operator_can_allow_such_passwords_and_stop_them_again(db: PgPool) {
    let Company { server, acme, .. } = Company::start(db).await;
    let ada = server.create_account("ada").await;
    link(&server, &acme, &ada).await;
    quorum(&server, "sign-in passwords everybody").await.unwrap();
    let browser = server.browser();
    browser.sign_in(&ada.email, PASSWORD).await.assert_ok();
    quorum(&server, "sign-in passwords unlinked").await.unwrap();
    assert_eq!((browser.signed_in_name().await, signs_in(&server, &ada).await), (None, false));
}
