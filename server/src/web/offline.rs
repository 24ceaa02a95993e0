//! The page shown in place of any other when the network is down. The service worker caches it, so it holds no personal data and no session
//! is read here. Its script, `offline-page.ts`, shows the offline copies on the device.

use axum::Router;
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use http::header::{CONTENT_SECURITY_POLICY, CONTENT_TYPE};
use leptos::nonce::Nonce;

use super::error::not_found;
use super::security::page_policy;
use super::state::AppState;

/// Built by `make/site/offline.mjs`, with placeholders for the nonce and the build.
const TEMPLATE: &str = "pkg/offline.html";

pub fn routes() -> Router<AppState> {
    Router::new().route("/offline", get(page))
}

async fn page(State(state): State<AppState>, request: Request) -> Response {
    let Some(template) = state.site.text(TEMPLATE) else { return not_found(request).await };
    let nonce = Nonce::new();
    let headers = [
        (CONTENT_TYPE, http::HeaderValue::from_static("text/html; charset=utf-8")),
        (CONTENT_SECURITY_POLICY, page_policy(&nonce, &state.config)),
    ];
    (headers, template.replace("{{nonce}}", &nonce).replace("{{build}}", &state.config.assets.build())).into_response()
}
