//! Liveness and readiness probes.

use std::time::Duration;

use axum::extract::State;
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use axum::{Extension, Router};
use futures::SinkExt;
use http::header::ORIGIN;
use http::{HeaderMap, StatusCode};
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::protocol::WebSocketConfig;

use super::state::AppState;
use super::trace::Probe;
use super::upgrade::Upgrade;

/// The text of `/readyz`, by which `quorum ready` and `quorum check` tell Quorum from other servers.
pub const READY: &str = "ready";
pub const NOT_READY: [&str; 2] = [STOPPING, NO_DATABASE];
const STOPPING: &str = "stopping";
const NO_DATABASE: &str = "the database does not answer";
pub const SOCKET_PATH: &str = "/readyz/socket";

/// A database that takes longer than this for a trivial query is not ready.
const DATABASE_TIMEOUT: Duration = Duration::from_secs(2);

/// `/healthz` says that the process is alive. `/readyz` fails during shutdown and while the database does not respond.
pub fn routes() -> Router<AppState> {
    Router::new()
        .route("/healthz", get(|| async { (Extension(Probe), "live") }))
        .route("/readyz", get(|state: State<AppState>| async { (Extension(Probe), ready(state).await) }))
        .route(SOCKET_PATH, get(socket))
}

async fn ready(State(state): State<AppState>) -> (StatusCode, &'static str) {
    if state.draining.is_cancelled() {
        return (StatusCode::SERVICE_UNAVAILABLE, STOPPING);
    }
    match tokio::time::timeout(DATABASE_TIMEOUT, state.service.is_database_up()).await {
        Ok(true) => (StatusCode::OK, READY),
        Ok(false) | Err(_) => (StatusCode::SERVICE_UNAVAILABLE, NO_DATABASE),
    }
}

/// A websocket for `quorum check`. It sends the database's fingerprint and closes; it reads nothing, so nobody can keep it open.
async fn socket(State(state): State<AppState>, headers: HeaderMap, upgrade: Upgrade) -> Response {
    if !headers.get(ORIGIN).is_some_and(|origin| state.config.origins.iter().any(|own| origin == own)) {
        return (StatusCode::FORBIDDEN, "This request came from another site.").into_response();
    }
    let Ok(Some(fingerprint)) = tokio::time::timeout(DATABASE_TIMEOUT, state.service.database_fingerprint()).await else {
        return (StatusCode::SERVICE_UNAVAILABLE, NO_DATABASE).into_response();
    };
    upgrade.then(async move |connection| {
        let mut socket = connection.messages(WebSocketConfig::default()).await;
        // If the client has left, nobody is there to tell.
        let _ = socket.send(Message::text(fingerprint)).await;
        let _ = socket.close(None).await;
    })
}
