//! Authentication of API clients and sockets: a bearer token, or a browser session where the endpoint allows it.

use std::sync::Arc;

use axum::extract::{FromRef, FromRequestParts, Query};
use http::header::AUTHORIZATION;
use http::request::Parts;
use http::{HeaderMap, StatusCode};
use model::account::Caller;
use model::error::AppError;
use model::ids::AccountId;
use service::{Credential, Service};

use super::error::Problem;
use super::request_context::BrowserRequest;
use super::turns;

/// A caller with a valid token in `Authorization: Bearer`. Cookies are ignored, so other sites cannot ride on a session.
#[derive(Clone, Debug)]
pub struct Bearer(pub Caller);

/// The caller who opens a socket, with the credential to check again when their access changes ([`Service::caller`]).
#[derive(Clone, Debug)]
pub struct SocketAuth {
    pub caller: Caller,
    pub credential: Credential,
    /// The sample person whom a browser names. A token names nobody.
    pub acting: Option<AccountId>,
}

/// Returns the token in `Authorization: Bearer …`.
pub fn bearer(headers: &HeaderMap) -> Option<&str> {
    let value = headers.get(AUTHORIZATION)?.to_str().ok()?;
    let (scheme, secret) = value.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| secret.trim())
}

/// Returns a token's caller. The holder of a sleeping token is told how to wake it, because a new token would sleep too.
pub async fn token_caller(service: &Service, secret: &str) -> Result<Caller, Problem> {
    let result = service.token_caller(secret).await;
    if result == Err(AppError::SignedOut.into()) && service.is_token_asleep(secret).await? {
        let detail = "This token is paused, because passwords are off and its owner has not used the company sign-in in the last seven \
                      days. It works again as soon as they sign in to Quorum that way.";
        return Err(Problem::http(StatusCode::UNAUTHORIZED, "signed-out", detail));
    }
    Ok(result?)
}

/// Returns the token in `?token=`, which standard Yjs providers use because browsers cannot set headers on a websocket.
pub fn query_token(parts: &Parts) -> Option<String> {
    #[derive(serde::Deserialize)]
    struct TokenQuery {
        token: Option<String>,
    }
    Query::<TokenQuery>::try_from_uri(&parts.uri).ok()?.0.token
}

impl<S: Send + Sync> FromRequestParts<S> for Bearer
where
    Service: FromRef<S>,
{
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let secret = bearer(&parts.headers).ok_or(AppError::SignedOut)?.to_owned();
        let service = Service::from_ref(state);
        let caller = token_caller(&service, &secret).await?;
        turns::take(&service, &parts.extensions, caller.account).await;
        Ok(Self(caller))
    }
}

impl<S: Send + Sync> FromRequestParts<S> for SocketAuth
where
    Service: FromRef<S>,
{
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let secret = bearer(&parts.headers).map(str::to_owned).or_else(|| query_token(parts));
        if let Some(secret) = secret {
            let service = Service::from_ref(state);
            let credential = service.socket_credential(&secret).await?;
            return Ok(Self { caller: service.caller(&credential).await?, credential, acting: None });
        }
        let request_context = parts.extensions.get::<Arc<BrowserRequest>>().ok_or(AppError::SignedOut)?;
        let credential = Credential::Session(request_context.client.session.clone());
        let caller = match request_context.caller.clone() {
            Some(caller) => caller,
            None if request_context.client.session.is_empty() => return Err(AppError::SignedOut.into()),
            // This tells a session that has just been renewed from one that has ended.
            None => request_context.service.caller(&credential).await?,
        };
        Ok(Self { caller, credential, acting: request_context.acting })
    }
}
