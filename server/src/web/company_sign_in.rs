//! `/sign-in/with/{provider}` sends a browser to a provider, and `/sign-in/back/{provider}` takes it back.
//!
//! Both are links and not forms, because Chromium applies `form-action 'self'` to a form's redirect.
//!
//! The state of a sign-in is kept in a cookie, so that strangers cannot fill a table.

use std::sync::Arc;

use axum::extract::{Path, Query, State};
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::get;
use axum::{Extension, Router};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use http::header::SET_COOKIE;
use http::{HeaderMap, HeaderValue};
use model::error::AppError;
use serde::Deserialize;
use service::{Attempt, Outcome, ProviderAnswer, Purpose, Result};
use time::Duration;
use url::form_urlencoded::byte_serialize;

use super::error::{status, with_retry_after};
use super::request_context::BrowserRequest;
use super::state::AppState;
use super::{cookies, plain};

const LIFETIME: Duration = Duration::minutes(10);

pub fn routes() -> Router<AppState> {
    Router::new().route("/sign-in/with/{provider}", get(begin)).route("/sign-in/back/{provider}", get(finish))
}

#[derive(Deserialize)]
struct BeginQuery {
    #[serde(default)]
    next: String,
    /// Present to link the identity to the account that is signed in.
    link: Option<String>,
}

/// Each attempt has a cookie of its own, because several tabs renew their session at the same moment.
fn attempt_cookie(state: &str) -> String {
    format!("quorum-attempt-{}", state.chars().filter(char::is_ascii_alphanumeric).take(8).collect::<String>())
}

async fn begin(
    State(state): State<AppState>,
    Extension(context): Extension<Arc<BrowserRequest>>,
    Path(provider): Path<String>,
    Query(query): Query<BeginQuery>,
    headers: HeaderMap,
) -> Response {
    let purpose = match (query.link, cookies::get(&headers, &state.config.public_url, cookies::SIGNED_OUT)) {
        (Some(_), _) => Purpose::Link,
        (None, "") => Purpose::SignIn,
        (None, _) => Purpose::ChooseAccount,
    };
    let outcome = state.service.begin_company_sign_in(&provider, purpose, &query.next, &context.client).await;
    respond(&state, &context, outcome, &query.next).await
}

async fn finish(
    State(state): State<AppState>,
    Extension(context): Extension<Arc<BrowserRequest>>,
    Path(provider): Path<String>,
    Query(answer): Query<ProviderAnswer>,
    headers: HeaderMap,
) -> Response {
    let (url, name) = (&state.config.public_url, attempt_cookie(&answer.state));
    let stored = BASE64_URL_SAFE_NO_PAD.decode(cookies::get(&headers, url, &name)).ok();
    let attempt: Option<Attempt> = stored.and_then(|stored| serde_json::from_slice(&stored).ok());
    let next = attempt.as_ref().map_or_default(|attempt| attempt.next.clone());
    let outcome = state.service.finish_company_sign_in(&provider, attempt, answer, &context.client).await;
    with_cookie(respond(&state, &context, outcome, &next).await, cookies::remove(url, &name))
}

async fn respond(state: &AppState, context: &BrowserRequest, outcome: Result<Outcome>, next: &str) -> Response {
    let url = &state.config.public_url;
    match outcome {
        Ok(Outcome::ToProvider(provider, attempt)) => {
            // Serialising strings cannot fail.
            let stored = BASE64_URL_SAFE_NO_PAD.encode(serde_json::to_vec(&attempt).unwrap_or_default());
            with_cookie(redirect(provider.as_str()), cookies::set(url, &attempt_cookie(&attempt.secrets.state), &stored, LIFETIME))
        }
        Ok(Outcome::SignedIn(who, next)) => match context.sign_in(who).await {
            Ok(()) => with_cookie(redirect(&next), cookies::remove(url, cookies::SIGNED_OUT)),
            Err(error) => refusal(state, &error.into(), &next),
        },
        Ok(Outcome::Proceed(next)) => redirect(&next),
        Ok(Outcome::Confirm(secret)) => {
            with_cookie(redirect("/sign-in/confirm"), cookies::set(url, cookies::CHALLENGE, &secret, LIFETIME * 3))
        }
        Ok(Outcome::Ended(next)) => redirect(&sign_in_path(&next)),
        Err(error) => refusal(state, &error.0, next),
    }
}

fn sign_in_path(next: &str) -> String {
    format!("/sign-in?next={}", byte_serialize(next.as_bytes()).collect::<String>())
}

/// A path may hold any letters, and a header only ASCII.
fn redirect(to: &str) -> Response {
    let encoded = |letter: char| {
        if letter.is_ascii_graphic() {
            letter.to_string()
        } else {
            byte_serialize(letter.to_string().as_bytes()).collect::<String>().replace('+', "%20")
        }
    };
    Redirect::to(&to.chars().map(encoded).collect::<String>()).into_response()
}

fn with_cookie(mut response: Response, cookie: HeaderValue) -> Response {
    response.headers_mut().append(SET_COOKIE, cookie);
    response
}

fn refusal(state: &AppState, error: &AppError, next: &str) -> Response {
    let again = sign_in_path(next);
    let content = format!(
        r#"{}<a class="button primary large wide" href="{again}">Try again</a><a class="small" href="{again}&amp;password">Sign in another way</a>"#,
        plain::alert(error)
    );
    with_retry_after(plain::card(state, status(error), "You are not signed in", &content), error)
}
