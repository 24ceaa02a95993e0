//! `/rpc` changes with every build, so it refuses the pages of other builds. `app/editor/src/base/net/build.ts` then asks for a reload.

use api::Operation;
use api::fields::SaveFieldDraft;
use api::suggestions::Suggest;
use app::backend::BUILD_HEADER;
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::Response;
use http::{HeaderMap, HeaderValue};
use model::error::AppError;

use super::error;
use super::state::AppState;

const OTHER_BUILD: &str = "Quorum has been updated. Reload the page, and try again.";

/// These operations save words that may exist only in the open page, so every build must accept them. Devices store their inputs, so
/// those keep their shape anyway.
const FOR_EVERY_BUILD: [Option<&str>; 2] = [SaveFieldDraft::RPC, Suggest::RPC];

/// Names this build in every response under `/rpc`, and refuses the script of another build before its input is read.
pub async fn refuse_others(State(state): State<AppState>, request: Request, next: Next) -> Response {
    let path = request.uri().path();
    if !path.starts_with("/rpc/") {
        return next.run(request).await;
    }
    let build = state.config.assets.build();
    let is_refused = !FOR_EVERY_BUILD.contains(&Some(path)) && is_of_other_build(request.headers(), &build);
    let mut response = if is_refused { error::respond(path, AppError::Unavailable(OTHER_BUILD.into())) } else { next.run(request).await };
    if let Ok(build) = HeaderValue::from_str(&build) {
        response.headers_mut().insert(BUILD_HEADER, build);
    }
    response
}

/// A form that is submitted without scripts cannot name its build. Browsers mark a script's request with `Sec-Fetch-Dest: empty`.
fn is_of_other_build(headers: &HeaderMap, build: &str) -> bool {
    match headers.get(BUILD_HEADER) {
        Some(named) => named != build,
        None => headers.get("sec-fetch-dest").is_some_and(|destination| destination == "empty"),
    }
}
