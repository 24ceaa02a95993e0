//! The way to a provider and back: which answers sign someone in, and which do not.

use serde_json::json;
use sqlx::PgPool;
use time::Duration;

use crate::signing_in::provider::{Company, FIRST_KEY, Key, Provider, Signature, claims};

#[testkit::test]
async fn a_first_sign_in_makes_an_account_and_returns_to_the_page(db: PgPool) {
    let Company { server, acme, .. } = Company::start(db).await;
    let browser = server.browser();
    let request = acme.begin(&browser, "next=/teams/payments%3Fq%3Dledger").await;
    assert_eq!(request["redirect_uri"], format!("{}/sign-in/back/acme", server.url));
    assert_eq!([&request["scope"], &request["code_challenge_method"]], ["openid profile email", "S256"]);
    assert_eq!(server.count_rows("challenges").await, 0, "a stranger fills no table");

    let back = acme.approve(&request, &claims("ada", json!({})));
    assert_eq!(browser.get(&back).await.header("location"), "/teams/payments?q=ledger");
    assert_eq!(browser.signed_in_name().await.as_deref(), Some("ada"));
    assert_eq!(browser.get(&back).await.status, 403, "an answer works once");
}

#[testkit::test]
async fn a_sign_in_never_leads_to_another_site(db: PgPool) {
    let Company { server, acme, .. } = Company::start(db).await;
    for next in ["//other.example", "/%5Cother.example", "https://other.example", "/%09/other.example"] {
        let browser = server.browser();
        let request = acme.begin(&browser, &format!("next={next}")).await;
        assert_eq!(browser.get(&acme.approve(&request, &claims("ada", json!({})))).await.header("location"), "/", "{next}");
    }
}

#[testkit::test]
async fn a_token_that_fails_a_check_signs_nobody_in_and_the_operator_reads_why(db: PgPool) {
    let company = Company::start(db).await;
    let (browser, acme, now) = (company.server.browser(), &company.acme, company.server.service.clock().now().unix_timestamp());
    let signed = Signature::Key(FIRST_KEY);
    for (changes, signature, reason) in [
        (json!({ "iss": "https://other.example" }), signed, "invalid issuer"),
        (json!({ "aud": "another-client" }), signed, "invalid audiences"),
        (json!({ "nonce": "another" }), signed, "invalid nonce"),
        (json!({ "exp": now - 180 }), signed, "expired"),
        (json!({}), Signature::Key(Key { seed: 9, ..FIRST_KEY }), "crypto error"),
        (json!({}), Signature::Key(Key { id: "unknown", seed: 9 }), "no matching key"),
        (json!({}), Signature::ClientSecret, "disallowed signature algorithm"),
        (json!({}), Signature::None, "no signature"),
    ] {
        let back = acme.approve_signed(&acme.begin(&browser, "").await, &claims("ada", changes), signature);
        assert_eq!((browser.get(&back).await.status, browser.signed_in_name().await), (403, None), "{reason}");
        let problem = company.problem().await;
        assert!(problem.to_lowercase().contains(reason), "{reason}: {problem}");
    }
    assert_eq!(company.server.count_rows("accounts").await, 1);
    // A provider's clock may be a little behind.
    company.enter("ada", json!({ "exp": company.server.service.clock().now().unix_timestamp() - 30 })).await;
}

#[testkit::test]
async fn an_answer_works_only_in_the_browser_that_asked(db: PgPool) {
    let Company { server, acme, .. } = Company::start(db).await;
    let (browser, other) = (server.browser(), server.browser());
    let (asked, others) = (acme.begin(&browser, "").await, acme.begin(&other, "").await);
    let back = acme.approve(&asked, &claims("ada", json!({})));
    assert_eq!(other.get(&back).await.status, 403);
    let with_its_own_state = acme.approve(&asked, &claims("ada", json!({}))).replace(&asked["state"], &others["state"]);
    assert_eq!((other.get(&with_its_own_state).await.status, other.signed_in_name().await), (403, None));

    assert_eq!(browser.get(&back).await.status, 303);
    // The start of a state names its cookie, and the rest must match too.
    let asked = acme.begin(&other, "").await;
    let longer = acme.approve(&asked, &claims("ada", json!({}))).replace("&code", "x&code");
    assert_eq!((other.get(&longer).await.status, other.signed_in_name().await), (403, None));
}

#[testkit::test]
async fn two_tabs_can_sign_in_at_the_same_time(db: PgPool) {
    let Company { server, acme, .. } = Company::start(db).await;
    let browser = server.browser();
    for (request, next) in [(acme.begin(&browser, "next=/one").await, "/one"), (acme.begin(&browser, "next=/two").await, "/two")] {
        assert_eq!(browser.get(&acme.approve(&request, &claims("ada", json!({})))).await.header("location"), next);
    }
}

#[testkit::test]
async fn one_providers_answer_is_refused_at_the_address_of_another(db: PgPool) {
    let company = Company::start(db).await;
    let (browser, acme) = (company.server.browser(), &company.acme);
    let partner = Provider::add_to(&company.server, "partner").await;
    // The partner would give a valid token for this code, so only Quorum's own check can refuse it.
    let back = partner.approve(&acme.begin(&browser, "").await, &claims("ada", json!({})));
    let answer = browser.get(&back).await;
    assert!(answer.status == 403 && answer.text.contains("not started in this browser"), "{answer:?}");

    let back = acme.approve(&acme.begin(&browser, "").await, &claims("ada", json!({})));
    assert_eq!(browser.get(&format!("{back}&iss={}", partner.issuer)).await.status, 403);
    assert_eq!(
        (company.problem().await.as_str(), browser.signed_in_name().await),
        ("The response came from a different issuer than the one that is set up.", None)
    );
}

#[testkit::test]
async fn new_keys_are_fetched_when_they_are_needed_but_once_a_minute_at_most(db: PgPool) {
    let company = Company::start(db).await;
    let (browser, acme) = (company.server.browser(), &company.acme);
    company.enter("ada", json!({})).await;
    company.enter("ada", json!({})).await;
    assert_eq!(acme.state().key_fetches, 1);

    acme.state().key = Key { id: "second", seed: 2 };
    company.enter("ada", json!({})).await;
    let retired = acme.approve_signed(&acme.begin(&browser, "").await, &claims("ada", json!({})), Signature::Key(FIRST_KEY));
    assert_eq!(browser.get(&retired).await.status, 403);
    assert_eq!(acme.state().key_fetches, 2);

    // Some providers give a new key the id of the old one.
    acme.state().key = Key { id: "second", seed: 3 };
    company.server.advance_clock(Duration::MINUTE);
    company.enter("ada", json!({})).await;
}

#[testkit::test]
async fn a_provider_that_is_away_or_refuses_is_named_on_a_page(db: PgPool) {
    let company = Company::start(db).await;
    let (browser, acme) = (company.server.browser(), &company.acme);
    acme.state().is_away = true;
    let answer = browser.get("/sign-in/with/acme").await;
    assert!(answer.status == 503 && answer.text.contains("acme cannot be reached"), "{answer:?}");
    assert!(company.problem().await.contains("502"));

    acme.state().is_away = false;
    let back = acme.approve(&acme.begin(&browser, "").await, &claims("ada", json!({})));
    acme.state().is_away = true;
    assert_eq!((browser.get(&back).await.status, browser.signed_in_name().await), (503, None));

    acme.state().is_away = false;
    let answer = browser.get(&acme.refuse(&acme.begin(&browser, "").await, "access_denied")).await;
    assert!(answer.status == 403 && answer.text.contains("acme did not sign you in"), "{answer:?}");
    assert!(company.problem().await.contains("access_denied"));
    assert_eq!(browser.get("/sign-in/with/unknown").await.status, 404);
}
