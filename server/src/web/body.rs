//! Request size limits: small, except for whole texts, unsent changes, pictures and long fields.

use axum::body::Body;
use axum::extract::{DefaultBodyLimit, Request};
use axum::middleware::Next;
use axum::response::Response;
use http::Method;
use http::header::CONTENT_LENGTH;
use http_body_util::Limited;
use model::error::AppError;
use model::source::MAX_BYTES;
use pictures::MAX_UPLOAD_BYTES as PICTURE;

use super::error;

/// For forms with short fields; far above what people type.
pub const MAX_FORM_BYTES: usize = 64 << 10;
/// A 5 MB Markdown file in any client's JSON, which may use six characters per byte. It is read only after the token is checked.
pub const MAX_JSON_TEXT_BYTES: usize = 6 * MAX_BYTES + MAX_FORM_BYTES;
/// The same file in a browser's JSON, which uses two characters for a quote or line break. Also covers unsent changes in base64.
pub const MAX_RPC_IMPORT_BYTES: usize = 2 * MAX_BYTES + MAX_FORM_BYTES;
/// Holds the longest comment, suggestion or template in any script and encoding. A pull request's description has up to 65,536
/// characters in GitHub, and an event can have it twice.
const MAX_LONG_FORM_BYTES: usize = 1 << 20;
/// The endings of the REST paths that take a whole text.
const TEXT_ENDINGS: [&str; 8] = ["/designs", "/findings", "/points", "/text", "/text/merge", "/file", "/archive/files", "/exchanges"];

/// Middleware that rejects an oversized body: by `Content-Length` before reading it, otherwise while reading it.
pub async fn limit(request: Request, next: Next) -> Response {
    let limit = limit_of(request.method(), request.uri().path());
    let announced = request.headers().get(CONTENT_LENGTH).and_then(|length| length.to_str().ok()?.parse::<usize>().ok());
    if announced.is_some_and(|length| length > limit) {
        let largest = match limit {
            MAX_FORM_BYTES => "64 KB",
            MAX_LONG_FORM_BYTES => "1 MB",
            _ => "5 MB",
        };
        let refusal = AppError::TooLarge(format!("This is larger than the limit of {largest}. Nothing was changed."));
        return error::respond(request.uri().path(), refusal);
    }
    let mut request = request.map(|body| Body::new(Limited::new(body, limit)));
    // axum's default limit of 2 MB is lower than ours.
    DefaultBodyLimit::disable().apply(&mut request);
    next.run(request).await
}

/// Returns the most bytes that a request's body may have.
pub fn limit_of(method: &Method, path: &str) -> usize {
    // REST paths are the page paths with a prefix.
    let of_team = method == Method::POST && path.strip_prefix("/api/v1").unwrap_or(path).starts_with("/teams/");
    // A conflict can be a whole table or section.
    let is_resolution = path.starts_with("/api/v1/proposals/") && path.ends_with("/resolve");
    let has_text = is_resolution || path.starts_with("/api/v1/") && TEXT_ENDINGS.iter().any(|end| path.ends_with(end));
    match path {
        "/rpc/designs/import"
        | "/rpc/conflicts/resolve"
        | "/rpc/fields/keep"
        | "/rpc/unsent/compare"
        | "/rpc/unsent/propose"
        | "/rpc/unsent/suggest"
        | "/rpc/archives/attach"
        | "/rpc/archives/describe"
        | "/rpc/archives/import"
        | "/rpc/archives/keep"
        | "/rpc/archives/plan"
        | "/rpc/archives/remember"
        | "/rpc/archives/update" => MAX_RPC_IMPORT_BYTES,
        _ if method != Method::GET && (has_text || path == "/mcp") => MAX_JSON_TEXT_BYTES,
        _ if of_team && (path.ends_with("/archive/attachments") || path.ends_with("/archive/choices")) => MAX_RPC_IMPORT_BYTES,
        _ if of_team && path.ends_with("/pictures") => PICTURE,
        _ if path.starts_with("/hooks/") || (of_team && path.ends_with("/gate")) => MAX_LONG_FORM_BYTES,
        _ if path.starts_with("/shared/") || has_long_field(path) => MAX_LONG_FORM_BYTES,
        _ => MAX_FORM_BYTES,
    }
}

fn has_long_field(path: &str) -> bool {
    let starts = ["/rpc/threads/", "/rpc/suggestions/", "/rpc/reviews/", "/rpc/proposals/send", "/rpc/templates/save", "/api/v1/comments/"];
    let endings = ["/threads", "/comments", "/suggestions", "/reviews", "/revisions"];
    starts.iter().any(|start| path.starts_with(start)) || path.starts_with("/api/v1/") && endings.iter().any(|end| path.ends_with(end))
}
