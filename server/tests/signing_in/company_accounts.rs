//! Whose account a company sign-in opens.

use model::account::Me;
use model::instance::ProviderSettings;
use model::role::Role;
use model::sign_in::PendingIdentity;
use model::token::Scope;
use serde_json::json;
use service::Actor;
use sqlx::PgPool;

use crate::common::{Browser, PASSWORD, Server};
use crate::signing_in::provider::{Company, Provider, claims, token_status};

/// Asks for a code, and returns it with the address that it went to.
async fn mailed_code(server: &Server, browser: &Browser) -> (String, String) {
    browser.rpc("sign_in/send_code", &[]).await.assert_ok();
    let mail = server.mail.as_ref().unwrap().next().await;
    (mail.code(), mail.to)
}

#[testkit::test]
async fn the_subject_names_the_account_and_its_name_and_verified_address_follow(db: PgPool) {
    let company = Company::start(db).await;
    let (_, first) = company.enter("ada", json!({})).await;
    let (_, renamed) = company.enter("ada", json!({ "name": "Ada King", "email": "king@example.org" })).await;
    assert_eq!((renamed.account, renamed.name.as_str(), renamed.email.as_str()), (first.account, "Ada King", "king@example.org"));
    for changes in [json!({ "email": "other@example.org", "email_verified": false }), json!({ "email": company.olive.email })] {
        let (_, me) = company.enter("ada", changes).await;
        assert_eq!((me.account, me.email.as_str()), (first.account, "king@example.org"));
    }
}

#[testkit::test]
async fn the_same_subject_at_another_provider_is_another_person(db: PgPool) {
    let company = Company::start(db).await;
    company.enter("ada", json!({})).await;
    let (partner, browser) = (Provider::add_to(&company.server, "partner").await, company.server.browser());
    assert_eq!(partner.sign_in(&browser, &claims("ada", json!({}))).await.header("location"), "/sign-in/confirm");
    assert_eq!(browser.signed_in_name().await, None);
}

#[testkit::test]
async fn an_unverified_address_gets_an_account_only_with_a_code(db: PgPool) {
    let Company { server, acme, .. } = Company::start(db).await;
    let browser = server.browser();
    let answer = acme.sign_in(&browser, &claims("ada", json!({ "email_verified": false }))).await;
    assert_eq!(answer.header("location"), "/sign-in/confirm");
    assert_eq!(browser.rpc("sign_in/link_by_code", &[("code", "")]).await.status, 422, "no code was sent yet");
    let (code, to) = mailed_code(&server, &browser).await;
    assert_eq!(to, "ada@example.org");
    assert_eq!(browser.rpc("sign_in/link_by_code", &[("code", "wrong")]).await.status, 422);
    assert_eq!(server.browser().rpc("sign_in/link_by_code", &[("code", &code)]).await.status, 422, "another browser");
    assert_eq!((server.count_rows("accounts").await, browser.signed_in_name().await), (1, None));

    browser.rpc("sign_in/link_by_code", &[("code", &code)]).await.assert_ok();
    assert_eq!(browser.signed_in_name().await.as_deref(), Some("ada"));
}

#[testkit::test]
async fn without_an_address_or_a_welcome_no_account_is_made(db: PgPool) {
    let Company { server, acme, .. } = Company::start(db).await;
    let refusal = async |changes| {
        let answer = acme.sign_in(&server.browser(), &claims("ada", changes)).await;
        assert_eq!(answer.status, 403);
        answer.text
    };
    assert!(refusal(json!({ "email": null })).await.contains("the claim “email”"));
    assert!(refusal(json!({ "email": "ada@other.example" })).await.contains("Ask a team admin for an invitation"));
    server.service.set_provider(&ProviderSettings { makes_accounts: false, ..acme.settings() }, Actor::default()).await.unwrap();
    assert!(refusal(json!({})).await.contains("Ask a team admin for an invitation"));
    assert_eq!(server.count_rows("accounts").await, 1);
}

#[testkit::test]
async fn an_invitation_makes_one_account_whatever_its_domain(db: PgPool) {
    let Company { server, acme, olive, .. } = Company::start(db).await;
    let link = olive.invite("payments", "", "editor").await;
    let arrive = async |name: &str| {
        let browser = server.browser();
        let request = acme.begin(&browser, &format!("next={}", link.link.strip_prefix(&server.url).unwrap())).await;
        browser.get(&acme.approve(&request, &claims(name, json!({ "email": format!("{name}@other.example") })))).await;
        browser.rpc("accounts/me", &[]).await.json::<Option<Me>>().map(|me| me.teams[0].role)
    };
    assert_eq!([arrive("ada").await, arrive("bo").await], [Some(Role::Editor), None]);
}

#[testkit::test]
async fn an_existing_account_is_linked_by_its_password_and_never_by_its_address_alone(db: PgPool) {
    let company = Company::start(db).await;
    let (ada, browser) = (company.server.create_account("ada").await, company.server.browser());
    assert_eq!(company.acme.sign_in(&browser, &claims("ada", json!({}))).await.header("location"), "/sign-in/confirm");
    let pending: PendingIdentity = browser.rpc("sign_in/pending", &[]).await.json();
    assert_eq!((pending.email, pending.has_account, pending.has_password), (ada.email.clone(), true, true));
    assert_eq!(browser.rpc("sign_in/link_by_password", &[("password", "not her password")]).await.status, 422);
    assert_eq!((company.server.count_rows("identities").await, browser.signed_in_name().await), (0, None));

    browser.rpc("sign_in/link_by_password", &[("password", PASSWORD)]).await.assert_ok();
    assert!(browser.signed_in_name().await.is_some() && ada.browser.signed_in_name().await.is_none());
    assert_eq!(company.enter("ada", json!({})).await.1.account, ada.account);
}

#[testkit::test]
async fn linking_by_a_code_ends_every_earlier_way_in(db: PgPool) {
    let Company { server, acme, team, .. } = Company::start(db).await;
    let (earlier, browser) = (server.create_member(team, "ada", Role::Editor).await, server.browser());
    let token = server.create_token(&earlier, team, Scope::Write).await;

    acme.sign_in(&browser, &claims("ada", json!({}))).await;
    let (code, to) = mailed_code(&server, &browser).await;
    assert_eq!(to, earlier.email);
    browser.rpc("sign_in/link_by_code", &[("code", &code)]).await.assert_ok();
    assert_eq!(browser.rpc("accounts/me", &[]).await.json::<Me>().account, earlier.account);

    assert_eq!((earlier.browser.signed_in_name().await, token_status(&server, &token).await), (None, 401));
    assert_eq!(server.browser().sign_in(&earlier.email, PASSWORD).await.status, 422);
}

#[testkit::test]
async fn linking_in_the_settings_needs_the_password_and_an_identity_that_is_free(db: PgPool) {
    let company = Company::start(db).await;
    let (ada, acme) = (company.server.create_account("ada").await, &company.acme);
    let (_, bo) = company.enter("bo", json!({})).await;
    let link = async |name| ada.browser.get(&acme.approve(&acme.begin(&ada.browser, "link").await, &claims(name, json!({})))).await.status;
    assert_eq!(link("king").await, 404);
    ada.rpc("accounts/allow_linking", &[("password", PASSWORD)]).await.assert_ok();
    assert_eq!([link("bo").await, link("king").await, link("third").await], [403, 303, 404]);
    assert_eq!(company.enter("king", json!({})).await.1.account, ada.account);
    assert_eq!(company.enter("bo", json!({})).await.1.account, bo.account);
}

#[testkit::test]
async fn a_sign_in_revives_no_suspended_account_and_opens_no_machines(db: PgPool) {
    let company = Company::start(db).await;
    let (server, (_, ada)) = (&company.server, company.enter("ada", json!({})).await);
    server.service.suspend(ada.account, true, Actor::default()).await.unwrap();
    server.service.ensure_machine("Pipeline", "ci@example.org").await.unwrap();
    for (name, reason) in [("ada", "suspended"), ("ci", "machine")] {
        let browser = server.browser();
        let answer = company.acme.sign_in(&browser, &claims(name, json!({}))).await;
        assert!(answer.status == 403 && answer.text.contains(reason), "{answer:?}");
        assert_eq!(browser.signed_in_name().await, None);
    }
}
