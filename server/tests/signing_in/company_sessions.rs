//! How long a company sign-in counts, and what remains of passwords when they are switched off.

use model::role::Role;
use model::sign_in::SignInOptions;
use model::token::Scope;
use serde_json::json;
use sqlx::PgPool;
use time::Duration;

use crate::common::{Browser, PASSWORD};
use crate::signing_in::provider::{Company, claims, token_status};

const PROOF: Duration = Duration::hours(12);

/// Returns the provider that the sign-in page would ask without a form.
async fn renews_with(browser: &Browser) -> Option<String> {
    browser.rpc("sign_in/options", &[]).await.json::<SignInOptions>().renew
}

async fn allow_passwords(company: &Company, allowed: bool) {
    company.olive.rpc("operator/passwords", &[("who", if allowed { "everybody" } else { "operators" })]).await.assert_ok();
}

#[testkit::test]
async fn after_twelve_hours_the_provider_renews_the_same_session_without_a_form(db: PgPool) {
    let company = Company::start(db).await;
    let (browser, _) = company.enter("ada", json!({})).await;
    let other_tab = company.server.browser().with_cookie(&browser.cookies().unwrap());
    company.server.advance_clock(PROOF - Duration::minutes(5));
    assert_eq!((browser.signed_in_name().await.as_deref(), renews_with(&browser).await), (Some("ada"), None));
    company.server.advance_clock(Duration::minutes(5));
    assert_eq!((browser.signed_in_name().await, renews_with(&browser).await.as_deref()), (None, Some("acme")));
    assert!(company.olive.browser.signed_in_name().await.is_some(), "a password's session needs no proof");

    let request = company.acme.begin(&browser, "next=/inbox").await;
    assert_eq!([&request["prompt"], &request["login_hint"]], ["none", "ada@example.org"]);
    assert_eq!(browser.get(&company.acme.approve(&request, &claims("ada", json!({})))).await.header("location"), "/inbox");
    assert_eq!(other_tab.signed_in_name().await.as_deref(), Some("ada"));
}

#[testkit::test]
async fn a_refused_renewal_ends_the_session(db: PgPool) {
    let company = Company::start(db).await;
    let ((browser, _), acme) = (company.enter("ada", json!({})).await, &company.acme);
    company.server.advance_clock(PROOF);
    let answer = browser.get(&acme.refuse(&acme.begin(&browser, "next=/inbox").await, "login_required")).await;
    assert_eq!(answer.header("location"), "/sign-in?next=%2Finbox");
    assert_eq!((browser.signed_in_name().await, renews_with(&browser).await), (None, None));
    assert_eq!(company.problem().await, "", "it is no fault of the provider");
}

#[testkit::test]
async fn another_persons_proof_does_not_renew_a_session(db: PgPool) {
    let company = Company::start(db).await;
    company.enter("bo", json!({})).await;
    let (browser, _) = company.enter("ada", json!({})).await;
    let adas_cookie = company.server.browser().with_cookie(&browser.cookies().unwrap());
    company.server.advance_clock(PROOF);
    company.acme.sign_in(&browser, &claims("bo", json!({}))).await;
    assert_eq!((browser.signed_in_name().await.as_deref(), adas_cookie.signed_in_name().await), (Some("bo"), None));
}

#[testkit::test]
async fn a_proof_is_extended_once_while_the_provider_is_away(db: PgPool) {
    let company = Company::start(db).await;
    let (browser, _) = company.enter("ada", json!({})).await;
    let morning = async || {
        company.acme.state().is_away = true;
        company.server.advance_clock(PROOF);
        (browser.get("/sign-in/with/acme").await.status, browser.signed_in_name().await.is_some())
    };
    assert_eq!([morning().await, morning().await], [(303, true), (503, false)]);
    company.acme.state().is_away = false;
    company.acme.sign_in(&browser, &claims("ada", json!({}))).await;
    assert_eq!(morning().await, (303, true), "a new proof can be extended again");
}

#[testkit::test]
async fn after_signing_out_the_provider_is_asked_to_let_the_person_choose(db: PgPool) {
    let company = Company::start(db).await;
    let ((browser, _), acme) = (company.enter("ada", json!({})).await, &company.acme);
    browser.rpc("accounts/sign_out", &[]).await.assert_ok();
    let request = acme.begin(&browser, "").await;
    assert_eq!(request["prompt"], "select_account");
    let without_a_chooser = browser.get(&acme.refuse(&request, "invalid_request")).await;
    assert!(without_a_chooser.header("location").contains("prompt=login"), "{without_a_chooser:?}");
}

#[testkit::test]
async fn with_passwords_off_only_operators_can_use_or_get_one(db: PgPool) {
    let company = Company::start(db).await;
    let (server, olive, new) = (&company.server, &company.olive, "herons by the weir");
    let ada = server.create_account("ada").await;
    let reset = server.service.issue_reset_link(ada.account).await.unwrap();
    let invitation = olive.invite("payments", "cy@example.org", "editor").await;
    let [reset, invitation] = [&reset, &invitation.link].map(|link| link.rsplit('/').next().unwrap());
    allow_passwords(&company, false).await;

    let (stranger, account, adas) = (server.browser(), ada.account.to_string(), server.signed_in_browser(ada.account).await);
    for (browser, function, form) in [
        (&stranger, "accounts/sign_in", vec![("email", ada.email.as_str()), ("password", PASSWORD)]),
        (&stranger, "accounts/sign_up", vec![("invitation", invitation), ("name", "Cy"), ("email", "cy@example.org"), ("password", new)]),
        (&stranger, "accounts/reset_password", vec![("link", reset), ("password", new)]),
        (&adas, "accounts/change_password", vec![("current", PASSWORD), ("new", new)]),
        (&olive.browser, "operator/reset_link", vec![("account", account.as_str())]),
    ] {
        let answer = browser.rpc(function, &form).await;
        assert!(answer.status == 403 && answer.text.contains("Passwords are switched off"), "{function}: {answer:?}");
    }
    server.browser().sign_in(&olive.email, PASSWORD).await.assert_ok();

    // Her password still proves that the account is hers.
    company.acme.sign_in(&stranger, &claims("ada", json!({}))).await;
    stranger.rpc("sign_in/link_by_password", &[("password", PASSWORD)]).await.assert_ok();
    allow_passwords(&company, true).await;
    server.browser().sign_in(&ada.email, PASSWORD).await.assert_ok();
}

#[testkit::test]
async fn no_password_link_is_mailed_to_a_company_account_or_while_passwords_are_off(db: PgPool) {
    let company = Company::start(db).await;
    let server = &company.server;
    company.enter("ada", json!({})).await;
    server.create_account("bo").await;
    // Only a closed tracker can be waited for. It still runs new tasks.
    server.service.tasks().close();
    let links_after_asking = async |email| {
        server.browser().rpc("accounts/forget_password", &[("email", email)]).await.assert_ok();
        server.service.tasks().wait().await;
        server.count_rows("password_resets").await
    };
    assert_eq!(links_after_asking("ada@example.org").await, 0);
    allow_passwords(&company, false).await;
    assert_eq!([links_after_asking("bo@example.org").await, links_after_asking("olive@example.org").await], [0, 1]);
}

#[testkit::test]
async fn with_passwords_off_a_persons_tokens_sleep_seven_days_after_the_last_proof(db: PgPool) {
    let company = Company::start(db).await;
    let (server, service) = (&company.server, &company.server.service);
    company.enter("ada", json!({})).await;
    server.create_account("bo").await;
    service.ensure_machine("Pipeline", "ci@example.org").await.unwrap();
    let mut tokens = Vec::new();
    for email in ["ada@example.org", "bo@example.org", "ci@example.org", "olive@example.org"] {
        service.ensure_member("payments", email, Role::Admin).await.unwrap();
        tokens.push(service.create_member_token(email, "payments", "ci", Scope::Read, None).await.unwrap());
    }
    let statuses = async || futures::future::join_all(tokens.iter().map(|token| token_status(server, token))).await;
    allow_passwords(&company, false).await;
    server.advance_clock(Duration::days(7) - Duration::HOUR);
    assert_eq!(statuses().await, [200, 401, 200, 200]);
    server.advance_clock(Duration::HOUR);
    assert_eq!(statuses().await, [401, 401, 200, 200]);
    company.enter("ada", json!({})).await;
    assert_eq!(statuses().await, [200, 401, 200, 200]);
    allow_passwords(&company, true).await;
    assert_eq!(statuses().await, [200; 4]);
}
