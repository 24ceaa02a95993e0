//! The Model Context Protocol at `/mcp`. Its tools call the REST API inside this process, so they can do exactly what the token can.

use std::sync::Arc;

use async_trait::async_trait;
use axum::Router;
use axum::body::{Body, to_bytes};
use axum::extract::{Request, State};
use axum::response::Response;
use axum::routing::post;
use bytes::Bytes;
use client::api::{Api, Transport};
use client::mcp::Tools;
use model::error::AppError;
use rmcp::transport::streamable_http_server::session::never::NeverSessionManager;
use rmcp::transport::streamable_http_server::{StreamableHttpServerConfig, StreamableHttpService};
use tower::ServiceExt;
use url::Url;

use super::body::MAX_JSON_TEXT_BYTES;
use super::credential::{bearer, token_caller};
use super::error::Problem;
use super::state::AppState;

/// `rest` serves the requests that the tools make.
pub fn routes(rest: Router) -> Router<AppState> {
    Router::new().route("/mcp", post(move |state, request| respond(state, rest, request)))
}

/// It takes no turn among the account's requests, because each request of a tool takes one.
async fn respond(State(state): State<AppState>, rest: Router, request: Request) -> Result<Response, Problem> {
    let token = bearer(request.headers()).ok_or(AppError::SignedOut)?.to_owned();
    let caller = token_caller(&state.service, &token).await?;
    let _counted = state.service.admit_socket(caller.account)?;
    let api = Api::new(state.config.public_url.clone(), token, Arc::new(InProcess(rest)));
    let hosts = state.config.origins.iter().filter_map(|origin| Some(Url::parse(origin).ok()?.host_str()?.to_owned()));
    // Without sessions any process can answer any request.
    let config = StreamableHttpServerConfig::default()
        .with_legacy_session_mode(false)
        .with_json_response(true)
        .with_allowed_hosts(hosts)
        .with_max_request_body_bytes(MAX_JSON_TEXT_BYTES);
    let service = StreamableHttpService::new(move || Ok(Tools::new(api.clone())), Arc::new(NeverSessionManager::default()), config);
    Ok(service.handle(request).await.map(Body::new))
}

struct InProcess(Router);

#[async_trait]
impl Transport for InProcess {
    async fn send(&self, request: http::Request<Bytes>) -> Result<http::Response<Bytes>, String> {
        let Ok(response) = self.0.clone().oneshot(request.map(Body::from)).await;
        let (parts, body) = response.into_parts();
        Ok(http::Response::from_parts(parts, to_bytes(body, usize::MAX).await.map_err(|error| error.to_string())?))
    }
}
