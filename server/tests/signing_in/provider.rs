//! A small OpenID provider on loopback, and a Quorum that uses it.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard};

use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use axum::middleware::{Next, from_fn};
use axum::response::Response;
use axum::routing::{get, post};
use axum::{Form, Json, Router};
use base64::Engine;
use base64::prelude::{BASE64_STANDARD, BASE64_URL_SAFE_NO_PAD};
use model::account::Me;
use model::ids::TeamId;
use model::instance::ProviderSettings;
use model::role::Role;
use openidconnect::core::{CoreEdDsaPrivateSigningKey, CoreHmacKey, CoreJwsSigningAlgorithm};
use openidconnect::{JsonWebKeyId, PrivateSigningKey};
use platform::clock::{Clock, fresh_id};
use serde_json::{Value, json};
use service::Actor;
use sha2::{Digest, Sha256};
use sqlx::PgPool;
use tokio::net::TcpListener;
use url::Url;

use crate::common::{Browser, Person, Server, ServerOptions, TestResponse};

pub const CLIENT_ID: &str = "quorum";
pub const CLIENT_SECRET: &str = "secret-of-the-tests";

/// An Ed25519 key, made from a byte so that no key file is needed.
#[derive(Clone, Copy)]
pub struct Key {
    pub id: &'static str,
    pub seed: u8,
}

pub const FIRST_KEY: Key = Key { id: "first", seed: 1 };

#[derive(Clone, Copy)]
pub enum Signature {
    Key(Key),
    ClientSecret,
    None,
}

/// The client's secret, letter for letter and where the provider wants it.
#[derive(Clone, Copy)]
pub enum Secret {
    Header(&'static str),
    Form(&'static str),
}

#[derive(Clone)]
pub struct Provider {
    pub issuer: String,
    slug: &'static str,
    clock: Clock,
    state: Arc<Mutex<ProviderState>>,
}

pub struct ProviderState {
    /// The key that it publishes and signs with.
    pub key: Key,
    pub key_fetches: usize,
    /// Whether it answers as a proxy does for a server that is down.
    pub is_away: bool,
    /// Whether the token endpoint says that it gets too many requests.
    pub is_busy: bool,
    /// The status and body of userinfo. Without them, it has no such endpoint.
    pub userinfo: Option<(u16, String)>,
    /// The issuer that its configuration names, if that is not its address.
    pub named: Option<String>,
    /// The values of `prompt` that its configuration lists.
    pub prompts: Option<&'static [&'static str]>,
    /// Whether it publishes `{}` for its keys, as authentik does without a signing key.
    pub is_keyless: bool,
    pub secret: Secret,
    pub refused_secrets: usize,
    /// Each unused code, with its request and its ID token.
    codes: HashMap<String, (Request, String)>,
}

/// The query that Quorum sends a browser to the provider with.
pub type Request = HashMap<String, String>;

impl Provider {
    pub async fn start(slug: &'static str, clock: Clock) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let state = ProviderState {
            key: FIRST_KEY,
            key_fetches: 0,
            is_away: false,
            is_busy: false,
            userinfo: None,
            named: None,
            prompts: Some(&["none", "login", "select_account"]),
            is_keyless: false,
            secret: Secret::Header(CLIENT_SECRET),
            refused_secrets: 0,
            codes: HashMap::new(),
        };
        let provider =
            Self { issuer: format!("http://{}", listener.local_addr().unwrap()), slug, clock, state: Arc::new(Mutex::new(state)) };
        let router = Router::new().route("/.well-known/openid-configuration", get(configuration));
        let router =
            router.route("/keys", get(keys)).route("/token", post(token)).route("/userinfo", get(userinfo)).with_state(provider.clone());
        tokio::spawn(axum::serve(listener, router.layer(from_fn(firewall))).into_future());
        provider
    }

    /// Starts a provider and adds it to a server.
    pub async fn add_to(server: &Server, slug: &'static str) -> Self {
        let provider = Self::start(slug, server.service.clock().clone()).await;
        server.service.set_provider(&provider.settings(), Actor::default()).await.unwrap();
        provider
    }

    pub fn settings(&self) -> ProviderSettings {
        ProviderSettings {
            slug: self.slug.into(),
            issuer: self.issuer.clone(),
            client_id: CLIENT_ID.into(),
            secret: CLIENT_SECRET.into(),
            scopes: ProviderSettings::DEFAULT_SCOPES.into(),
            groups_claim: ProviderSettings::DEFAULT_GROUPS_CLAIM.into(),
            domains: "example.org".into(),
            makes_accounts: true,
            ..ProviderSettings::default()
        }
    }

    pub fn state(&self) -> MutexGuard<'_, ProviderState> {
        self.state.lock().unwrap()
    }

    /// Follows the link on the sign-in page, and returns what Quorum asks of the provider.
    pub async fn begin(&self, browser: &Browser, query: &str) -> Request {
        let answer = browser.get(&format!("/sign-in/with/{}?{query}", self.slug)).await;
        assert!(answer.header("location").starts_with(&format!("{}/authorize?", self.issuer)), "{answer:?}");
        Url::parse(answer.header("location")).unwrap().query_pairs().into_owned().collect()
    }

    /// Returns the path that a signed-in person is sent back to. `claims` replace those of a correct token.
    pub fn approve(&self, request: &Request, claims: &Value) -> String {
        let key = self.state().key;
        self.approve_signed(request, claims, Signature::Key(key))
    }

    pub fn approve_signed(&self, request: &Request, claims: &Value, signature: Signature) -> String {
        let now = self.clock.now().unix_timestamp();
        let correct = json!({ "iss": self.issuer, "aud": CLIENT_ID, "nonce": request["nonce"], "iat": now, "exp": now + 300 });
        let code = fresh_id().to_string();
        self.state().codes.insert(code.clone(), (request.clone(), sign(&merge(correct, claims), signature)));
        format!("/sign-in/back/{}?state={}&code={code}", self.slug, request["state"])
    }

    /// Returns the path that a person is sent back to with an error.
    pub fn refuse(&self, request: &Request, error: &str) -> String {
        format!("/sign-in/back/{}?state={}&error={error}", self.slug, request["state"])
    }

    /// Goes to the provider and back, and returns Quorum's answer.
    pub async fn sign_in(&self, browser: &Browser, claims: &Value) -> TestResponse {
        browser.get(&self.approve(&self.begin(browser, "").await, claims)).await
    }
}

impl Key {
    fn private(self) -> CoreEdDsaPrivateSigningKey {
        // The PKCS #8 header of RFC 8410, section 7.
        let header = b"\x30\x2e\x02\x01\x00\x30\x05\x06\x03\x2b\x65\x70\x04\x22\x04\x20";
        let (label, body) = ("PRIVATE KEY", BASE64_STANDARD.encode([&header[..], &[self.seed; 32]].concat()));
        let pem = format!("-----BEGIN {label}-----\n{body}\n-----END {label}-----\n");
        CoreEdDsaPrivateSigningKey::from_ed25519_pem(&pem, Some(JsonWebKeyId::new(self.id.into()))).unwrap()
    }
}

fn sign(claims: &Value, signature: Signature) -> String {
    let header = match signature {
        Signature::Key(key) => json!({ "alg": "EdDSA", "kid": key.id }),
        Signature::ClientSecret => json!({ "alg": "HS256" }),
        Signature::None => json!({ "alg": "none" }),
    };
    let text = [&header, claims].map(|part| BASE64_URL_SAFE_NO_PAD.encode(part.to_string())).join(".");
    let bytes = match signature {
        Signature::Key(key) => key.private().sign(&CoreJwsSigningAlgorithm::EdDsa, text.as_bytes()).unwrap(),
        Signature::ClientSecret => CoreHmacKey::new(CLIENT_SECRET).sign(&CoreJwsSigningAlgorithm::HmacSha256, text.as_bytes()).unwrap(),
        Signature::None => Vec::new(),
    };
    format!("{text}.{}", BASE64_URL_SAFE_NO_PAD.encode(bytes))
}

/// Refuses a request without a user agent, as the core rules of AWS WAF do.
async fn firewall(request: axum::extract::Request, next: Next) -> Result<Response, StatusCode> {
    let is_named = request.headers().get("user-agent").is_some_and(|agent| agent.as_bytes().starts_with(b"Quorum/"));
    if is_named { Ok(next.run(request).await) } else { Err(StatusCode::FORBIDDEN) }
}

async fn configuration(State(provider): State<Provider>) -> Result<Json<Value>, StatusCode> {
    let state = provider.state();
    if state.is_away {
        return Err(StatusCode::BAD_GATEWAY);
    }
    let named = state.named.as_ref().unwrap_or(&provider.issuer);
    let issuer = named.trim_end_matches('/');
    Ok(Json(json!({
        "issuer": named,
        "prompt_values_supported": state.prompts,
        "token_endpoint_auth_methods_supported": ["client_secret_basic", "client_secret_post"],
        "authorization_endpoint": format!("{issuer}/authorize"),
        "token_endpoint": format!("{issuer}/token"),
        "userinfo_endpoint": state.userinfo.as_ref().map(|_| format!("{issuer}/userinfo")),
        "jwks_uri": format!("{issuer}/keys"),
        "response_types_supported": ["code"],
        "subject_types_supported": ["public"],
        "id_token_signing_alg_values_supported": ["EdDSA", "HS256", "none"],
    })))
}

async fn keys(State(provider): State<Provider>) -> Json<Value> {
    let mut state = provider.state();
    state.key_fetches += 1;
    Json(if state.is_keyless { json!({}) } else { json!({ "keys": [state.key.private().as_verification_key()] }) })
}

async fn userinfo(State(provider): State<Provider>) -> (StatusCode, String) {
    let (status, body) = provider.state().userinfo.clone().unwrap();
    (StatusCode::from_u16(status).unwrap(), body)
}

/// Gives a token once, and only for the client's secret, the PKCE verifier and the redirect URI of the request.
async fn token(State(provider): State<Provider>, headers: HeaderMap, Form(form): Form<Request>) -> (StatusCode, Json<Value>) {
    let mut state = provider.state();
    if state.is_away {
        return (StatusCode::BAD_GATEWAY, Json(Value::Null));
    }
    if state.is_busy {
        return (StatusCode::TOO_MANY_REQUESTS, Json(json!({ "errorCode": "E0000047" })));
    }
    let (header, field) = (headers.get("authorization").map(|header| header.to_str().unwrap()), form.get("client_secret"));
    let is_client = match state.secret {
        Secret::Header(secret) => {
            field.is_none() && header == Some(format!("Basic {}", BASE64_STANDARD.encode(format!("{CLIENT_ID}:{secret}"))).as_str())
        }
        Secret::Form(secret) => header.is_none() && field.is_some_and(|field| field == secret) && form["client_id"] == CLIENT_ID,
    };
    if !is_client {
        state.refused_secrets += 1;
        // As Glewlwyd answers.
        return (StatusCode::FORBIDDEN, Json(json!({ "error": "unauthorized_client" })));
    }
    let challenge = BASE64_URL_SAFE_NO_PAD.encode(Sha256::digest(&form["code_verifier"]));
    match state.codes.remove(&form["code"]) {
        Some((request, token)) if request["code_challenge"] == challenge && request["redirect_uri"] == form["redirect_uri"] => {
            (StatusCode::OK, Json(json!({ "access_token": "unused", "token_type": "Bearer", "id_token": token })))
        }
        _ => (StatusCode::BAD_REQUEST, Json(json!({ "error": "invalid_grant" }))),
    }
}

/// Returns the claims of someone whose address `<name>@example.org` is verified, with some of them replaced.
pub fn claims(name: &str, changes: Value) -> Value {
    merge(json!({ "sub": format!("id of {name}"), "name": name, "email": format!("{name}@example.org"), "email_verified": true }), &changes)
}

/// A null removes a claim.
fn merge(mut claims: Value, changes: &Value) -> Value {
    let all = claims.as_object_mut().unwrap();
    all.extend(changes.as_object().unwrap().clone());
    all.retain(|_, value| !value.is_null());
    claims
}

/// A server with e-mail, the provider `acme` and the team `payments`.
pub struct Company {
    pub server: Server,
    pub acme: Provider,
    pub team: TeamId,
    /// The operator, and the team's admin.
    pub olive: Person,
}

impl Company {
    pub async fn start(db: PgPool) -> Self {
        let server = Server::start_with(db, ServerOptions { mail: true, ..ServerOptions::default() }).await;
        let team = server.create_team("payments").await;
        let olive = server.create_member(team, "olive", Role::Admin).await;
        server.make_operator(&olive).await;
        Self { acme: Provider::add_to(&server, "acme").await, server, team, olive }
    }

    /// Signs someone in with a new browser.
    pub async fn enter(&self, name: &str, changes: Value) -> (Browser, Me) {
        let browser = self.server.browser();
        let answer = self.acme.sign_in(&browser, &claims(name, changes)).await;
        assert_eq!(answer.header("location"), "/", "{answer:?} {}", self.problem().await);
        let me = browser.rpc("accounts/me", &[]).await.json();
        (browser, me)
    }

    /// Returns the last problem of `acme`, as the operator reads it.
    pub async fn problem(&self) -> String {
        let mut providers = self.server.service.sign_in_status().await.unwrap().providers.into_iter();
        providers.find(|one| one.settings.slug == "acme").unwrap().problem.map_or_default(|problem| problem.text)
    }
}

/// Returns the status of a request with an API token.
pub async fn token_status(server: &Server, token: &str) -> u16 {
    TestResponse::send(server.browser().request_without_origin(reqwest::Method::GET, "/api/v1/me").bearer_auth(token)).await.status
}
