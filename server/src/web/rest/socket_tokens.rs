//! `/socket-tokens`: short-lived stand-ins for an API token, for the address of a socket.

use axum::Json;
use axum::extract::State;
use http::{HeaderMap, StatusCode};
use serde::Serialize;
use service::Service;
use time::OffsetDateTime;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::error_responses::TokenErrors;
use super::problem::Problem;
use crate::web::credential::bearer;
use crate::web::state::AppState;

pub fn routes() -> OpenApiRouter<AppState> {
    OpenApiRouter::new().routes(routes!(create_socket_token))
}

/// A token that only opens sockets.
#[derive(Debug, Serialize, ToSchema)]
struct SocketToken {
    /// The value for `?token=`.
    token: String,
    /// Until when it opens sockets. An open socket stays open as long as the API token is valid.
    #[serde(with = "time::serde::rfc3339")]
    expires_at: OffsetDateTime,
}

/// Create a token for a socket's address.
///
/// It has the rights of the API token, and ends after five minutes. Use it where an address may be logged.
#[utoipa::path(
    post, path = "/socket-tokens", tag = "token",
    responses((status = 201, description = "The token and when it expires", body = SocketToken), TokenErrors),
)]
async fn create_socket_token(State(service): State<Service>, headers: HeaderMap) -> Result<(StatusCode, Json<SocketToken>), Problem> {
    let (token, expires_at) = service.create_socket_token(bearer(&headers).unwrap_or_default()).await?;
    Ok((StatusCode::CREATED, Json(SocketToken { token, expires_at })))
}
