//! The pictures of Help. They are part of the release and the same for everyone, so no session is read.

use axum::Router;
use axum::extract::{Path, Request};
use axum::response::Response;
use axum::routing::get;

use super::assets::file_response;
use super::error::not_found;
use super::state::AppState;

pub fn routes() -> Router<AppState> {
    Router::new().route("/help/pictures/{name}", get(picture))
}

async fn picture(Path(name): Path<String>, request: Request) -> Response {
    match service::help_picture(&name) {
        Some(file) => file_response(file.into(), &name, request.headers(), false),
        None => not_found(request).await,
    }
}
