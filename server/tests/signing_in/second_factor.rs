//! While a second factor is required, a password alone opens nothing but the form for the first passkey. A browser test adds that passkey.

use model::role::Role;
use model::sign_in::SignInOptions;
use model::token::Scope;
use reqwest::Method;
use serde_json::{Value, json};
use sqlx::PgPool;
use time::Duration;

use crate::common::{Browser, PASSWORD, Person, Server, TestResponse};
use crate::signing_in::provider::Company;
use crate::signing_in::provider_cli::quorum;

/// Gives a person a passkey that no browser has. Its id is the account's.
pub async fn insert_passkey(server: &Server, person: &Person) {
    let key = json!({ "type_": "ES256", "key": { "EC_EC2": { "curve": "SECP256R1", "x": "AQ", "y": "AQ" } } });
    let passkey = json!({ "cred": {
        "cred_id": "AQ", "cred": key, "counter": 0, "transports": null, "user_verified": true, "backup_eligible": false,
        "backup_state": false, "registration_policy": "required", "extensions": {},
        "attestation": { "data": "None", "metadata": "None" }, "attestation_format": "none",
    } });
    let insert =
        "insert into passkeys (id, account, name, credential_id, credential, created_at) values ($1, $1, 'Key', uuid_send($1), $2, $3)";
    sqlx::query(insert).bind(person.account.0).bind(passkey).bind(server.service.clock().now()).execute(&server.db).await.unwrap();
}

async fn require(operator: &Person) {
    operator.rpc("operator/second_factor", &[("required", "true")]).await.assert_ok();
}

async fn may_add_passkey(browser: &Browser) -> bool {
    let offered = browser.rpc("sign_in/options", &[]).await.json::<SignInOptions>().needs_passkey;
    assert_eq!(browser.rpc("sign_in/first_passkey", &[("name", "Laptop")]).await.status, if offered { 200 } else { 404 });
    offered
}

#[testkit::test]
async fn the_switch_ends_only_sessions_that_began_with_a_password_alone(db: PgPool) {
    let company = Company::start(db).await;
    let (server, (by_provider, _)) = (&company.server, company.enter("cy", json!({})).await);
    let ada = server.create_member(company.team, "ada", Role::Editor).await;
    let token = server.create_token(&ada, company.team, Scope::Read).await;
    server.advance_clock(Duration::MINUTE);
    insert_passkey(server, &ada).await;
    let with_passkey = server.signed_in_browser(ada.account).await;

    require(&company.olive).await;
    for (browser, name) in [(&ada.browser, None), (&company.olive.browser, None), (&with_passkey, Some("ada")), (&by_provider, Some("cy"))]
    {
        assert_eq!(browser.signed_in_name().await.as_deref(), name);
        assert!(!may_add_passkey(browser).await);
    }
    TestResponse::send(server.browser().request(Method::GET, "/api/v1/me").bearer_auth(token)).await.assert_ok();
    let removal = with_passkey.rpc("accounts/remove_passkey", &[("passkey", &ada.account.to_string()), ("password", PASSWORD)]).await;
    assert!(removal.status == 409 && removal.text.contains("last-passkey"), "{removal:?}");
}

#[testkit::test]
async fn a_password_alone_can_only_add_the_first_passkey_and_only_for_ten_minutes(db: PgPool) {
    let Company { server, olive, team, .. } = Company::start(db).await;
    let (ada, browser) = (server.create_member(team, "ada", Role::Editor).await, server.browser());
    require(&olive).await;
    assert_eq!(browser.sign_in(&ada.email, PASSWORD).await.json::<Value>(), Value::Null);
    assert!(may_add_passkey(&browser).await);
    assert!(browser.get("/teams/payments").await.header("location").starts_with("/sign-in?next="));
    assert_eq!(browser.rpc("accounts/security", &[]).await.status, 401);
    server.advance_clock(Duration::minutes(11));
    assert!(!may_add_passkey(&browser).await);

    // Somebody else who knows the password gains nothing when the owner adds a passkey.
    browser.sign_in(&ada.email, PASSWORD).await.assert_ok();
    server.advance_clock(Duration::SECOND);
    insert_passkey(&server, &ada).await;
    assert_eq!((may_add_passkey(&browser).await, browser.signed_in_name().await), (false, None));
}

#[testkit::test(slow)]
async fn the_command_switches_it_but_not_where_nobody_could_add_a_passkey(db: PgPool) {
    let server = Server::start(db).await;
    let ada = server.create_account("ada").await;
    let refusal = quorum(&server, "sign-in second-factor required --public-url https://192.0.2.1").await.unwrap_err();
    assert!(refusal.contains("host name") && ada.browser.signed_in_name().await.is_some(), "{refusal}");
    for (need, name) in [("required", None), ("optional", Some("ada"))] {
        quorum(&server, &format!("sign-in second-factor {need}")).await.unwrap();
        assert_eq!(server.signed_in_browser(ada.account).await.signed_in_name().await.as_deref(), name);
    }
}
