//! A picture store, a bus and a sign-in provider whose certificates come from a company's own authority.

use axum::routing::get;
use axum::{Json, Router};
use reqwest::Method;
use serde_json::json;
use sqlx::PgPool;

use crate::common::port::free_port;
use crate::common::{TestResponse, picture};
use crate::operating::certificates::Certificates;
use crate::operating::outside::{Nats, operator, serve_tls};
use crate::operating::support::{Running, quorum, url_of, wait_until};

/// A Quorum that has tried all three.
struct Tried {
    server: Running,
    upload: TestResponse,
    provider_test: TestResponse,
    /// Where NATS lists its clients.
    clients_url: String,
    _alive: (Nats, Certificates),
}

/// An OpenID provider without keys, and an S3 that accepts everything.
fn company(url: &str) -> Router {
    let configuration = json!({
        "issuer": url,
        "authorization_endpoint": format!("{url}/authorize"),
        "token_endpoint": format!("{url}/token"),
        "jwks_uri": format!("{url}/keys"),
        "response_types_supported": ["code"],
        "subject_types_supported": ["public"],
        "id_token_signing_alg_values_supported": ["RS256"],
    });
    Router::new()
        .route("/.well-known/openid-configuration", get(Json(configuration)))
        .route("/keys", get(Json(json!({ "keys": [] }))))
        .fallback(async |_: bytes::Bytes| [("etag", "\"1\"")])
}

async fn try_all(db: &PgPool, is_trusted: bool) -> Tried {
    let own = Certificates::new();
    let url = serve_tls(own.acceptor.clone(), |url| company(&url)).await;
    let [certificate, key] = [&own.certificate, &own.key].map(|path| path.to_str().expect("a path"));
    let monitor = free_port().to_string();
    let nats = Nats::start(&["--tls", "--tlscert", certificate, "--tlskey", key, "--auth", "token", "--http_port", &monitor]).await;

    let mut command = quorum(&url_of(db), &["serve", "--pictures", "s3://designs", "--bus", &format!("tls://token@{}", nats.host)]);
    command.envs([("AWS_ENDPOINT", url.as_str()), ("AWS_METADATA_ENDPOINT", url.as_str())]);
    command.envs([("AWS_ACCESS_KEY_ID", "key"), ("AWS_SECRET_ACCESS_KEY", "secret")]);
    let server = Running::start(command.envs(is_trusted.then_some(("SSL_CERT_FILE", &own.authority)))).await;

    let olive = operator(db, &server).await;
    let upload = TestResponse::send(olive.request(Method::POST, "/teams/payments/pictures").body(picture(1))).await;
    let provider = [
        ("provider[slug]", "acme"),
        ("provider[name]", "Acme"),
        ("provider[issuer]", url.as_str()),
        ("provider[client_id]", "quorum"),
        ("provider[secret]", "secret"),
        ("provider[groups_claim]", "groups"),
    ];
    olive.rpc("operator/save_provider", &provider).await.assert_ok();
    let provider_test = olive.rpc("operator/test_provider", &[("slug", "acme")]).await;
    Tried { server, upload, provider_test, clients_url: format!("http://127.0.0.1:{monitor}/connz?auth=true"), _alive: (nats, own) }
}

#[testkit::test(slow)]
async fn an_authority_in_the_systems_store_is_trusted(db: PgPool) {
    let tried = try_all(&db, true).await;
    assert_eq!(tried.upload.status, 201, "{}", tried.server.output());
    assert!(tried.provider_test.json::<String>().starts_with("Acme answers as https://"));
    wait_until("NATS lists Quorum as a client", async || {
        let clients = TestResponse::send(reqwest::Client::new().get(&tried.clients_url)).await.text;
        clients.contains("\"quorum\"") && clients.contains("tls_version")
    })
    .await;
}

#[testkit::test(slow)]
async fn an_unknown_authority_is_refused_and_the_remedy_named(db: PgPool) {
    let tried = try_all(&db, false).await;
    let is_explained = |text: &str| text.contains("invalid peer certificate") && text.contains("SSL_CERT_FILE");
    assert_eq!(tried.upload.status, 503);
    assert!(is_explained(&tried.provider_test.error().to_string()), "{}", tried.provider_test.text);
    for subject in ["picture store unavailable", "The bus at 127.0.0.1"] {
        wait_until(subject, async || tried.server.output().lines().any(|line| line.contains(subject) && is_explained(line))).await;
    }
}
