//! Providers that differ from the usual, each answering as its own documentation or source says.

use model::instance::ProviderSettings;
use model::role::Role;
use serde_json::{Value, json};
use service::Actor;
use sqlx::{ConnectOptions, PgPool};
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader, copy_bidirectional};
use tokio::net::{TcpListener, TcpStream};
use tokio::process::Command;
use tokio::sync::mpsc;

use crate::operating::certificates::Certificates;
use crate::people::company_rules::with_rules;
use crate::signing_in::provider::{CLIENT_ID, Company, Secret, claims};

async fn save(company: &Company, settings: ProviderSettings) {
    company.server.service.set_provider(&settings, Actor::default()).await.unwrap();
}

/// Returns the operator's last problem after a sign-in that must fail.
async fn refusal(company: &Company, changes: Value) -> String {
    assert_eq!(company.acme.sign_in(&company.server.browser(), &claims("ada", changes)).await.status, 403);
    company.problem().await
}

// zitadel.com/docs/apis/openidoauth/claims: `aud` has all client ids and the project's id, and `azp` the client that asked.
#[testkit::test]
async fn zitadels_token_for_several_audiences_counts_only_if_it_was_issued_to_quorum(db: PgPool) {
    const ROLES: &str = "urn:zitadel:iam:org:project:roles";
    let company = with_rules(db).await;
    save(&company, ProviderSettings { groups_claim: ROLES.into(), ..company.acme.settings() }).await;
    let all = json!(["wiki", CLIENT_ID, "69234237810729019"]);
    for (aud, azp) in [(&all, json!("wiki")), (&all, Value::Null), (&json!(["wiki", "69234237810729019"]), json!(CLIENT_ID))] {
        assert!(refusal(&company, json!({ "aud": aud, "azp": azp })).await.contains("Invalid audiences"), "{aud} {azp}");
    }
    let (_, ada) = company.enter("ada", json!({ "aud": all, "azp": CLIENT_ID, ROLES: { "engineers": { "1": "acme.example" } } })).await;
    assert_eq!(ada.teams[0].role, Role::Editor);
}

// Keycloak's `OIDCWellKnownProvider` lists these values, and its earlier releases list none.
#[testkit::test]
async fn after_signing_out_a_provider_without_an_account_chooser_is_asked_for_its_form(db: PgPool) {
    let company = Company::start(db).await;
    let ((browser, _), acme) = (company.enter("ada", json!({})).await, &company.acme);
    browser.rpc("accounts/sign_out", &[]).await.assert_ok();
    for prompts in [Some(&["none", "login", "consent"][..]), None] {
        acme.state().prompts = prompts;
        company.server.service.check_provider("acme").await.unwrap();
        assert_eq!(acme.begin(&browser, "").await["prompt"], "login");
    }
}

#[testkit::test]
async fn the_provider_says_whether_its_issuer_ends_in_a_slash(db: PgPool) {
    let company = Company::start(db).await;
    let (acme, service) = (&company.acme, &company.server.service);
    let (bare, slashed) = (acme.issuer.clone(), format!("{}/", acme.issuer));
    for (named, typed) in [(&bare, slashed.clone()), (&slashed, format!("{bare}/.well-known/openid-configuration"))] {
        acme.state().named = Some(named.clone());
        save(&company, ProviderSettings { issuer: typed, secret: String::new(), ..acme.settings() }).await;
        assert!(service.check_provider("acme").await.unwrap().contains(&format!("answers as {named} and")));
        let browser = company.server.browser();
        let back = acme.approve(&acme.begin(&browser, "").await, &claims("ada", json!({ "iss": named })));
        assert_eq!(browser.get(&format!("{back}&iss={named}")).await.header("location"), "/");
    }
    assert!(refusal(&company, json!({ "iss": bare })).await.contains("Invalid issuer"));
    acme.state().named = Some(format!("{bare}/other"));
    assert!(service.check_provider("acme").await.unwrap_err().to_string().contains("unexpected issuer"));
}

#[testkit::test]
async fn a_secret_is_sent_as_the_provider_takes_it_and_a_refused_one_is_named(db: PgPool) {
    const SECRET: &str = "a+b/c d";
    let company = Company::start(db).await;
    let acme = &company.acme;
    save(&company, ProviderSettings { secret: SECRET.into(), ..acme.settings() }).await;
    // RFC 6749, section 2.3.1, and then Glewlwyd's two ways.
    for (secret, refusals) in [(Secret::Header("a%2Bb%2Fc+d"), 0), (Secret::Header(SECRET), 1), (Secret::Form(SECRET), 2)] {
        acme.state().secret = secret;
        acme.state().refused_secrets = 0;
        company.enter("ada", json!({})).await;
        company.enter("ada", json!({})).await;
        assert_eq!(acme.state().refused_secrets, refusals, "the way that worked is tried first");
    }
    acme.state().secret = Secret::Header("another");
    let problem = refusal(&company, json!({})).await;
    assert!(problem.contains("refused the client id or secret") && problem.ends_with("403 unauthorized_client"), "{problem}");
}

// Okta answers with an error where its limit of 100 applies ("The groups claim matched too many groups"), and cuts no list short.
#[testkit::test]
async fn someone_with_exactly_100_groups_leaves_a_team_like_anyone_else(db: PgPool) {
    let company = with_rules(db).await;
    company.enter("ada", json!({ "groups": ["engineers"] })).await;
    let groups: Vec<String> = (0..100).map(|number| format!("group {number}")).collect();
    assert!(company.enter("ada", json!({ "groups": groups })).await.1.teams.is_empty());
    assert_eq!(company.problem().await, "");
}

#[testkit::test]
async fn authentik_without_a_signing_key_fails_its_test_with_the_remedy(db: PgPool) {
    let company = Company::start(db).await;
    company.acme.state().is_keyless = true;
    let problem = company.server.service.check_provider("acme").await.unwrap_err().to_string();
    assert!(problem.contains("Choose a signing key"), "{problem}");
}

/// Starts a proxy for `ada:pw` whose tunnels all lead to `provider`, behind TLS. Returns its address and the requests that it gets.
pub async fn start_proxy(certificates: &Certificates, provider: &str) -> (String, mpsc::UnboundedReceiver<String>) {
    let (listener, (seen, requests)) = (TcpListener::bind("127.0.0.1:0").await.unwrap(), mpsc::unbounded_channel());
    let (address, acceptor) = (listener.local_addr().unwrap().to_string(), certificates.acceptor.clone());
    let provider = provider.trim_start_matches("http://").to_owned();
    tokio::spawn(async move {
        loop {
            let (mut client, mut head) = (BufReader::new(listener.accept().await.unwrap().0), String::new());
            while client.read_line(&mut head).await.unwrap() > 2 {}
            let is_allowed = head.contains("Basic YWRhOnB3");
            seen.send(head).unwrap();
            client.write_all(if is_allowed { b"HTTP/1.1 200 OK\r\n\r\n" } else { b"HTTP/1.1 407 No\r\n\r\n" }).await.unwrap();
            if is_allowed {
                let (mut near, mut far) = (acceptor.accept(client).await.unwrap(), TcpStream::connect(&provider).await.unwrap());
                tokio::spawn(async move { copy_bidirectional(&mut near, &mut far).await });
            }
        }
    });
    (address, requests)
}

#[testkit::test(slow)]
async fn requests_go_through_the_environments_proxy_unless_the_provider_is_on_this_machine(db: PgPool) {
    const ISSUER: &str = "https://id.acme.invalid";
    let (company, certificates) = (Company::start(db).await, Certificates::issued_for(&["id.acme.invalid"]));
    let (proxy, mut requests) = start_proxy(&certificates, &company.acme.issuer).await;
    let test = async |password: &str| {
        let mut command = Command::new(crate::common::binary());
        command.args(["provider", "test", "acme"]).env_clear().env("SSL_CERT_FILE", &certificates.authority);
        command.env("DATABASE_URL", company.server.db.connect_options().to_url_lossy().as_str());
        let url = format!("http://ada:{password}@{proxy}");
        let output = command.env("HTTPS_PROXY", &url).env("HTTP_PROXY", &url).output().await.unwrap();
        String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
    };
    assert!(test("pw").await.contains("has 1 key") && requests.is_empty());

    company.acme.state().named = Some(ISSUER.into());
    save(&company, ProviderSettings { issuer: ISSUER.into(), ..company.acme.settings() }).await;
    let said = test("pw").await;
    assert!(said.contains("has 1 key"), "{said}");
    assert!(requests.recv().await.unwrap().starts_with("CONNECT id.acme.invalid:443 "));
    let said = test("outdated").await;
    assert!(said.contains(&proxy) && said.contains("proxy authorization required") && !said.contains("outdated"), "{said}");
}
