//! Access tokens for signing in with XOAUTH2, from the client credentials grant (RFC 6749, 4.4).

use http::header::{ACCEPT, CONTENT_TYPE};
use http::{Request, Response};
use platform::clock::Clock;
use platform::outgoing::ask_provider;
use serde_json::Value;
use time::{Duration, OffsetDateTime};
use tokio::sync::Mutex;
use url::Url;
use url::form_urlencoded::Serializer;

use super::error::quote;
use super::{MailError, microsoft};

/// A token is replaced this long before it expires, so that it outlasts a slow start of a session.
const RENEW_BEFORE: Duration = Duration::minutes(5);

/// The token endpoint chooses the lifetime, and a huge one would overflow the date.
const MAX_LIFETIME: Duration = Duration::DAY;

const CHECK_ENDPOINT: &str = "Check QUORUM_SMTP_OAUTH_TENANT or QUORUM_SMTP_OAUTH_TOKEN_URL.";

/// The application that Quorum signs in as.
pub struct OAuthClient {
    pub token_url: Url,
    pub id: String,
    pub secret: String,
    pub scope: String,
}

/// Fetches tokens, and keeps the newest.
pub(super) struct Tokens {
    client: OAuthClient,
    clock: Clock,
    /// The token and when to replace it. It stays locked during a request, so that a burst of e-mails asks for one token.
    kept: Mutex<Option<(String, OffsetDateTime)>>,
}

pub(super) struct Token {
    pub secret: String,
    /// False if it was kept from an earlier session.
    pub is_new: bool,
}

impl std::fmt::Debug for Tokens {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str(&self.client.id)
    }
}

impl Tokens {
    pub fn new(client: OAuthClient, clock: Clock) -> Self {
        Self { client, clock, kept: Mutex::default() }
    }

    pub async fn get(&self) -> Result<Token, MailError> {
        let mut kept = self.kept.lock().await;
        let now = self.clock.now();
        if let Some((secret, _)) = kept.as_ref().filter(|(_, renew_at)| now < *renew_at) {
            return Ok(Token { secret: secret.clone(), is_new: false });
        }
        let (secret, lifetime) = self.read(&self.request().await?)?;
        *kept = Some((secret.clone(), now + lifetime - RENEW_BEFORE.min(lifetime / 2)));
        Ok(Token { secret, is_new: true })
    }

    /// Drops a refused token, unless another session has already replaced it.
    pub async fn forget(&self, token: &Token) {
        self.kept.lock().await.take_if(|(secret, _)| *secret == token.secret);
    }

    async fn request(&self) -> Result<Response<Vec<u8>>, MailError> {
        let OAuthClient { token_url, id, secret, scope } = &self.client;
        let fields = [("client_id", id), ("client_secret", secret), ("scope", scope)];
        let form = Serializer::new(String::new()).append_pair("grant_type", "client_credentials").extend_pairs(fields).finish();
        let request = Request::post(token_url.as_str()).header(CONTENT_TYPE, "application/x-www-form-urlencoded");
        let request = request.header(ACCEPT, "application/json").body(form.into_bytes());
        let request = request.map_err(|error| self.failure("The token endpoint's URL is invalid", &error.to_string(), CHECK_ENDPOINT))?;
        let advice = "Check that this machine can reach it, directly or through HTTPS_PROXY.";
        ask_provider(request).await.map_err(|error| self.failure("The token endpoint is not available", &error, advice))
    }

    /// Returns the token and its lifetime (RFC 6749, 5.1), or why there is none (5.2).
    fn read(&self, response: &Response<Vec<u8>>) -> Result<(String, Duration), MailError> {
        let (status, body) = (response.status(), serde_json::from_slice::<Value>(response.body()).unwrap_or_default());
        if let Some(token) = body["access_token"].as_str().filter(|token| status.is_success() && !token.is_empty()) {
            // Microsoft's older endpoint sends the number as a string. A token without a lifetime is used once.
            let seconds = body["expires_in"].as_i64().or_else(|| body["expires_in"].as_str()?.parse().ok()).unwrap_or_default();
            return Ok((token.into(), Duration::seconds(seconds).clamp(Duration::ZERO, MAX_LIFETIME)));
        }
        if status.is_server_error() || status == http::StatusCode::TOO_MANY_REQUESTS {
            return Err(self.failure("The token endpoint is not available", &format!("it answered {status}"), "This usually passes."));
        }
        let Some(error) = body["error"].as_str() else {
            return Err(self.failure("The token endpoint sent no token", &format!("it answered {status}"), CHECK_ENDPOINT));
        };
        let advice = microsoft::token_advice(body["error_codes"][0].as_u64()).unwrap_or(match error {
            "invalid_client" | "unauthorized_client" => "Check QUORUM_SMTP_OAUTH_CLIENT_ID and QUORUM_SMTP_OAUTH_CLIENT_SECRET.",
            "invalid_scope" | "invalid_resource" => "Check QUORUM_SMTP_OAUTH_SCOPE.",
            _ => CHECK_ENDPOINT,
        });
        Err(self.failure("The token endpoint refused to let Quorum in", body["error_description"].as_str().unwrap_or(error), advice))
    }

    /// An answer can repeat what it was sent, so the secret is removed from it.
    fn failure(&self, what: &str, answer: &str, advice: &str) -> MailError {
        MailError::NoToken(format!("{what}: {}. {advice}", quote(&answer.replace(&self.client.secret, "…"))))
    }
}
