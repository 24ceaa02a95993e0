//! Refuses requests while the server is closed after a restore.
//!
//! The answer is 503 and never "signed out" or "not found", so browsers keep their work and programs try again.

use std::sync::Arc;

use api::Operation;
use api::accounts::{GetMe, NeedsSetUp};
use api::credentials::AddPasskey;
use api::sign_ins::{BeginFirstPasskey, FinishSignIn, GetSignInOptions, SignIn};
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;
use http::HeaderValue;
use http::header::{ACCEPT, RETRY_AFTER};
use model::error::AppError;
use url::form_urlencoded::byte_serialize;

use super::error::{respond, status};
use super::plain::{self, Text};
use super::request_context::BrowserRequest;
use super::state::AppState;

/// The operations of the sign-in page. Signing in itself checks that the person is admitted.
const SIGN_IN_OPERATIONS: [Option<&str>; 7] =
    [GetMe::RPC, NeedsSetUp::RPC, GetSignInOptions::RPC, SignIn::RPC, FinishSignIn::RPC, BeginFirstPasskey::RPC, AddPasskey::RPC];

const RETRY_SECONDS: HeaderValue = HeaderValue::from_static("60");

/// Middleware that lets through only admitted sessions and the way to sign in. Runs after the request context is attached, if there is one.
pub async fn refuse_others(State(state): State<AppState>, request: Request, next: Next) -> Response {
    let context = request.extensions().get::<Arc<BrowserRequest>>().cloned();
    let admitted = match context.as_ref().and_then(|context| context.caller.as_ref()) {
        Some(caller) => state.service.require_admitted(caller.account).await,
        None if is_sign_in(request.uri().path()) => Ok(()),
        None => state.service.require_open_server().await,
    };
    let Err(refusal) = admitted else { return next.run(request).await };
    let wants_page = request.headers().get(ACCEPT).and_then(|types| types.to_str().ok()).is_some_and(|types| types.contains("text/html"));
    let mut response =
        if wants_page { page(&state, &request, context.as_deref(), &refusal.0) } else { respond(request.uri().path(), refusal.0) };
    response.headers_mut().insert(RETRY_AFTER, RETRY_SECONDS);
    response
}

fn is_sign_in(path: &str) -> bool {
    path == "/sign-in"
        || path.starts_with("/sign-in/with/")
        || path.starts_with("/sign-in/back/")
        || SIGN_IN_OPERATIONS.contains(&Some(path))
}

fn page(state: &AppState, request: &Request, context: Option<&BrowserRequest>, refusal: &AppError) -> Response {
    let way_in = match context.map(|context| &context.caller) {
        Some(Some(caller)) => {
            format!(r#"<p class="small muted">You are signed in as {}. This browser keeps what you have written.</p>"#, Text(&caller.email))
        }
        Some(None) => {
            let next: String = byte_serialize(request.uri().path().as_bytes()).collect();
            format!(
                r#"<p class="small muted">Operators and the people whom they have admitted can <a href="/sign-in?next={next}">sign in</a>.</p>"#
            )
        }
        None => String::new(),
    };
    // An empty address leads to the same page.
    let html = format!(r#"<p>{}</p><a class="button primary large wide" href="">Try again</a>{way_in}"#, Text(&refusal.to_string()));
    plain::card(state, status(refusal), "Quorum is closed for now", &html)
}
