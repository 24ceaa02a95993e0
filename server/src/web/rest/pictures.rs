//! Uploading and downloading a team's pictures.

use api::pictures::PictureAdded;
use axum::body::Bytes;
use axum::extract::State;
use axum::extract::rejection::BytesRejection;
use axum::http::{HeaderMap, StatusCode};
use axum::response::Response;
use service::Service;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::error_responses::{ReadErrors, UploadErrors};
use super::extract::{Json, Path, Query};
use super::problem::{Problem, ProblemDetails};
use crate::web::credential::Bearer;
use crate::web::pictures::{UploadQuery, picture_response, read_body};
use crate::web::state::AppState;

/// The bytes of a file.
#[derive(ToSchema)]
#[schema(value_type = String, format = Binary)]
struct File(());

pub fn routes() -> OpenApiRouter<AppState> {
    OpenApiRouter::new().routes(routes!(add_picture)).routes(routes!(get_picture))
}

/// Upload a picture for use in the team's texts.
#[utoipa::path(
    post, path = "/teams/{slug}/pictures", tag = "pictures",
    params(("slug" = String, Path, description = "The team's slug"), UploadQuery),
    request_body(
        content = inline(File), content_type = "application/octet-stream",
        description = "A PNG, JPEG, GIF, WebP or SVG of at most 5 MB and 25 million pixels; the declared type is ignored. It is re-encoded upright and \
                       without metadata: photographs as JPEG, GIFs as GIF, other bitmaps as PNG. An SVG stays as it is, and \
                       a PNG keeps the source of draw.io or Excalidraw. Animations must be GIFs",
    ),
    responses(
        (status = 201, description = "Stored. The same picture always gets the same URL", body = PictureAdded),
        (status = 409, description = "`no-room`: the team has used up its storage for pictures; `removed`: an admin has removed this picture",
            body = ProblemDetails, content_type = "application/problem+json"),
        UploadErrors,
    ),
)]
async fn add_picture(
    State(service): State<Service>,
    Bearer(caller): Bearer,
    Path(slug): Path<String>,
    Query(query): Query<UploadQuery>,
    body: Result<Bytes, BytesRejection>,
) -> Result<(StatusCode, Json<PictureAdded>), Problem> {
    let name = service.add_picture(&caller, &slug, read_body(body)?, query.fidelity()).await?;
    Ok((StatusCode::CREATED, Json(PictureAdded::from(&name))))
}

/// Download a picture. Put `/api/v1` before its URL in the text.
#[utoipa::path(
    get, path = "/pictures/{name}", tag = "pictures",
    params(("name" = String, Path, description = "The picture's URL in the text, without `/pictures/`")),
    responses(
        (status = 200, description = "The picture. It may also be `image/jpeg`, `image/gif` or `image/svg+xml`", body = inline(File), content_type = "image/png"),
        ReadErrors,
    ),
)]
async fn get_picture(
    State(service): State<Service>,
    Bearer(caller): Bearer,
    Path(name): Path<String>,
    headers: HeaderMap,
) -> Result<Response, Problem> {
    let (name, bytes) = service.get_picture(&caller, &name).await?;
    Ok(picture_response(&name, Some(bytes), &headers))
}
