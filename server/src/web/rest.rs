//! The REST API under `/api/v1`, with an OpenAPI document generated from the operations and the few handlers.

use api::rest::{LEVEL, LEVEL_HEADER};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use axum::{Json, Router};
use http::{HeaderName, HeaderValue, StatusCode};
use problem::Problem;
use serde_json::{Value, json};
pub(super) use shape::method_and_path;
use tower_http::set_header::SetResponseHeaderLayer;
use utoipa::openapi::security::{Http, HttpAuthScheme, SecurityScheme};
use utoipa::{Modify, OpenApi};
use utoipa_axum::router::OpenApiRouter;

use super::error::not_found;
use super::operations::OPERATIONS;
use super::state::AppState;

mod describe;
mod endpoint;
mod error_responses;
pub mod extract;
pub mod feed;
mod files;
mod idempotency;
mod ignored;
pub mod negotiate;
mod pictures;
pub mod problem;
mod shape;
mod socket_tokens;
mod text;

/// The top level of the OpenAPI document.
#[derive(OpenApi)]
#[openapi(
    info(
        title = "Quorum",
        description = "Write and review design documents. Errors are RFC 9457 problem details with a stable `code`. The response header \
                       `Quorum-Ignored` lists unknown fields and query parameters that the endpoint ignored.",
    ),
    components(schemas(problem::ProblemDetails)),
    modifiers(&BearerScheme),
    security(("token" = [])),
)]
struct ApiDoc;

/// Adds the bearer token scheme to the OpenAPI document.
struct BearerScheme;

impl Modify for BearerScheme {
    fn modify(&self, openapi: &mut utoipa::openapi::OpenApi) {
        let scheme = SecurityScheme::Http(Http::new(HttpAuthScheme::Bearer));
        openapi.components.get_or_insert_default().add_security_scheme("token", scheme);
    }
}

/// Returns the routes that are no operations, because they carry a file or need the token itself.
fn handlers() -> OpenApiRouter<AppState> {
    let resources = OpenApiRouter::new().merge(files::routes()).merge(pictures::routes()).merge(socket_tokens::routes());
    OpenApiRouter::with_openapi(ApiDoc::openapi()).nest("/api/v1", resources)
}

/// Returns the document served at `/api/v1/openapi.json`.
pub fn description() -> Value {
    let mut document = json!(handlers().into_openapi());
    for endpoint in OPERATIONS.iter().filter_map(|entry| entry.rest.as_ref()) {
        describe::add(&mut document, endpoint);
    }
    describe::join_inlined(&mut document);
    idempotency::describe(&mut document);
    document
}

/// Serves the endpoints and their OpenAPI document.
pub fn routes(state: &AppState) -> Router<AppState> {
    OPERATIONS
        .iter()
        .fold(handlers().into(), endpoint::add)
        .route("/api/v1/openapi.json", get(async || Json(description())))
        .route("/api/{*unknown}", axum::routing::any(not_found))
        .method_not_allowed_fallback(wrong_method)
        .layer(axum::middleware::from_fn_with_state(state.clone(), idempotency::once))
        .layer(axum::middleware::from_fn(ignored::report))
        .layer(SetResponseHeaderLayer::overriding(HeaderName::from_static(LEVEL_HEADER), HeaderValue::from(LEVEL)))
}

async fn wrong_method() -> Response {
    Problem::http(StatusCode::METHOD_NOT_ALLOWED, "method-not-allowed", "This endpoint does not support this method.").into_response()
}
