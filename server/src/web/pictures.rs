//! Picture endpoints for pages: `/teams/{team}/pictures` uploads a picture and `/pictures/{name}` serves it.

use std::sync::Arc;

use api::pictures::PictureAdded;
use axum::body::Bytes;
use axum::extract::rejection::BytesRejection;
use axum::extract::{Path, Query, State};
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post};
use axum::{Extension, Json, Router};
use data_encoding::HEXLOWER;
use http::header::{CACHE_CONTROL, CONTENT_DISPOSITION, CONTENT_SECURITY_POLICY, CONTENT_TYPE, ETAG, HeaderName, IF_NONE_MATCH};
use http::{HeaderMap, StatusCode};
use model::error::AppError;
use model::picture::{PictureFormat, PictureName};
use model::sample::Topic;
use pictures::{Fidelity, PictureError};
use serde::Deserialize;
use service::Service;
use utoipa::IntoParams;

use super::error::Problem;
use super::request_context::BrowserRequest;
use super::state::AppState;

mod attachments;

/// A picture opened directly can load nothing, run nothing, and does not share our origin.
const PICTURE_POLICY: &str = "sandbox; default-src 'none'";
/// The same for an SVG, whose styles, pictures and fonts are inside it.
const SVG_POLICY: &str = "sandbox; default-src 'none'; style-src 'unsafe-inline'; img-src data:; font-src data:";
/// A browser asks before it shows its copy, so that nothing is shown after a sign-out. The answer is usually 304.
const CACHE: &str = "private, no-cache";
/// Keeps other sites from embedding it, whatever cookies the browser sends.
const SAME_ORIGIN_ONLY: (HeaderName, &str) = (HeaderName::from_static("cross-origin-resource-policy"), "same-origin");

pub fn routes() -> Router<AppState> {
    Router::new()
        .route("/teams/{team}/pictures", post(add))
        .route("/pictures/{name}", get(show))
        .route("/teams/{team}/attachments/{id}", get(attachments::show))
}

/// How to store an upload.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub struct UploadQuery {
    /// Whether a JPEG or a WebP keeps its exact pixels, as an import needs. By default it is compressed anew.
    #[serde(default)]
    exact: bool,
}

impl UploadQuery {
    pub fn fidelity(&self) -> Fidelity {
        if self.exact { Fidelity::Exact } else { Fidelity::Visual }
    }
}

/// What a page uploads a picture for.
#[derive(Deserialize)]
struct PurposeQuery {
    #[serde(default)]
    comment: bool,
}

async fn add(
    State(service): State<Service>,
    Extension(context): Extension<Arc<BrowserRequest>>,
    Path(team): Path<String>,
    Query(query): Query<UploadQuery>,
    Query(purpose): Query<PurposeQuery>,
    body: Result<Bytes, BytesRejection>,
) -> Result<(StatusCode, Json<PictureAdded>), Problem> {
    let caller = context.caller_for(Some(Topic::Team(team.clone()))).await?;
    let bytes = read_body(body)?;
    let name = if purpose.comment {
        service.add_comment_picture(&caller, &team, bytes).await?
    } else {
        service.add_picture(&caller, &team, bytes, query.fidelity()).await?
    };
    Ok((StatusCode::CREATED, Json(PictureAdded::from(&name))))
}

async fn show(
    State(service): State<Service>,
    Extension(context): Extension<Arc<BrowserRequest>>,
    Path(name): Path<String>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let caller = context.require_caller()?;
    let (name, bytes) = match (service.show_picture(caller, &name).await, context.acting) {
        // The picture may be in a design that is restricted to the sample person whose page shows it.
        (Err(_), Some(person)) => service.show_picture(&service.play(caller, person).await?, &name).await?,
        (shown, _) => shown?,
    };
    Ok(picture_response(&name, bytes, &headers))
}

/// Returns the request body, or an error if it exceeded the size limit.
pub fn read_body(body: Result<Bytes, BytesRejection>) -> Result<Vec<u8>, AppError> {
    Ok(body.map_err(|_| AppError::TooLarge(PictureError::TooLarge.to_string()))?.into())
}

/// Responds with a picture, or 304 if the browser has it. The type is that of our own encoding, and `nosniff` applies as everywhere.
pub fn picture_response(name: &PictureName, bytes: Option<Vec<u8>>, request_headers: &HeaderMap) -> Response {
    let Some(bytes) = bytes else { return removed_response(name) };
    let etag = format!("\"{}\"", HEXLOWER.encode(&name.hash));
    let known = request_headers.get(IF_NONE_MATCH).is_some_and(|known| known.as_bytes() == etag.as_bytes());
    // No policy stops an SVG that is opened as a page from posing as ours, so it is downloaded instead.
    let (policy, disposition) = if name.format == PictureFormat::Svg { (SVG_POLICY, "attachment") } else { (PICTURE_POLICY, "inline") };
    let headers = [
        (CONTENT_TYPE, name.format.media_type()),
        (CONTENT_SECURITY_POLICY, policy),
        (CONTENT_DISPOSITION, disposition),
        (CACHE_CONTROL, CACHE),
        (ETAG, etag.as_str()),
        SAME_ORIGIN_ONLY,
    ];
    if known { (StatusCode::NOT_MODIFIED, headers).into_response() } else { (headers, bytes).into_response() }
}

/// Draws what stands for a removed picture. It has the picture's size, because pages have reserved that.
fn removed_response(PictureName { width, height, .. }: &PictureName) -> Response {
    let font_size = (width / 10).min(height / 2).min((width / 30).max(16));
    let drawing = format!(
        "<svg xmlns='http://www.w3.org/2000/svg' width='{width}' height='{height}' viewBox='0 0 {width} {height}'>\
         <rect width='100%' height='100%' fill='#e4e4e7'/><text x='50%' y='50%' font-family='sans-serif' font-size='{font_size}' \
         text-anchor='middle' dominant-baseline='central' fill='#52525b'>Picture removed</text></svg>"
    );
    let media_type = PictureFormat::Svg.media_type();
    let headers = [(CONTENT_TYPE, media_type), (CONTENT_SECURITY_POLICY, PICTURE_POLICY), (CACHE_CONTROL, "no-store"), SAME_ORIGIN_ONLY];
    (headers, drawing).into_response()
}
