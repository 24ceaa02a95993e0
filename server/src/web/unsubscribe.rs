//! One-click unsubscribe from notification e-mails, without signing in (RFC 8058). A POST unsubscribes. A GET only shows a button, because link
//! scanners fetch URLs that no one clicked.
//!
//! It bypasses sessions and the Origin check: the secret in the URL is enough, from any origin, and grants nothing else.

use axum::Router;
use axum::extract::{Path, State};
use axum::response::Response;
use axum::routing::get;
use http::StatusCode;

use super::error::status;
use super::plain;
use super::state::AppState;

const TITLE: &str = "Notification e-mails";

/// The confirmation form. Its hidden field is the same that e-mail clients send.
const CONFIRM_FORM: &str = r#"<p>Quorum e-mails you when it is your turn.</p>
<form method="post"><input type="hidden" name="List-Unsubscribe" value="One-Click"/><button class="button primary large wide">Unsubscribe</button></form>"#;

const DONE: &str = r#"<p role="status">You are unsubscribed. Anything that needs you still appears on Home.</p>
<p><a href="/settings/notifications">Change e-mail settings</a></p>"#;

pub fn routes() -> Router<AppState> {
    Router::new().route("/mail/stop/{key}", get(confirm).post(unsubscribe))
}

async fn confirm(State(state): State<AppState>) -> Response {
    plain::card(&state, StatusCode::OK, TITLE, CONFIRM_FORM)
}

async fn unsubscribe(State(state): State<AppState>, Path(key): Path<String>) -> Response {
    match state.service.unsubscribe(&key).await {
        Ok(()) => plain::card(&state, StatusCode::OK, TITLE, DONE),
        Err(error) => plain::card(
            &state,
            status(&error.0),
            TITLE,
            &format!(r#"{}<p><a href="/settings/notifications">E-mail settings</a></p>"#, plain::alert(&error)),
        ),
    }
}
