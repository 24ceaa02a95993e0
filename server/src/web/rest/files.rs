//! The endpoints that take or give a Markdown file instead of JSON.

use api::designs::GetDesign;
use api::designs::answers::{CreatedDesign, ProposalRef};
use api::proposals::GetProposal;
use axum::body::Bytes;
use axum::extract::{FromRequest, FromRequestParts, Request, State};
use axum::http::header::IF_MATCH;
use axum::http::{HeaderMap, StatusCode};
use model::account::Caller;
use model::error::AppError;
use model::ids::ProposalId;
use model::revision::ComparisonSide;
use model::source;
use serde::Deserialize;
use service::{DesignRequest, Service};
use utoipa::{IntoParams, ToSchema};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;
use uuid::Uuid;

use super::error_responses::{ReadErrors, WriteErrors};
use super::extract::{Json, Path, Query, media_type};
use super::problem::{Problem, ProblemDetails};
use super::text::{Markdown, to_utf8};
use crate::web::credential::Bearer;
use crate::web::state::AppState;

pub fn routes() -> OpenApiRouter<AppState> {
    OpenApiRouter::new().routes(routes!(import_design)).routes(routes!(accepted_text)).routes(routes!(live_text, replace_text))
}

/// A design to create.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct NewDesign {
    /// If empty or absent, the front matter's `title` or else the first heading is used.
    #[serde(default)]
    title: String,
    /// At most 5 MB, without U+0000. Line endings are converted to LF and remembered for export. Needed without a `template`.
    markdown: Option<String>,
    /// A template's key or name. The design gets its checklist and, without `markdown`, its text under the `title`.
    template: Option<String>,
    /// A checklist's id or name, in place of the template's.
    checklist: Option<String>,
    /// Whether you are its only reader, until you add others.
    #[serde(default)]
    restricted: bool,
}

/// Query parameters for a file sent as the whole body.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
struct FileQuery {
    /// The title, when the body is `text/markdown`. Works like `title` in the JSON body.
    #[serde(default)]
    title: String,
    /// Works like `restricted` in the JSON body, with either kind of body.
    #[serde(default)]
    restricted: bool,
    /// Works like `template` in the JSON body, when the body is `text/markdown`.
    template: Option<String>,
    /// Works like `checklist` in the JSON body, when the body is `text/markdown`.
    checklist: Option<String>,
}

/// The query parameter that also counts beside JSON, because ignoring it would show the design to the whole team.
#[derive(Deserialize)]
struct JsonQuery {
    #[serde(default)]
    restricted: bool,
}

/// A text to import, sent as JSON or as the whole body. An unknown name is refused, because it may be a misspelt `restricted`.
struct ImportBody(DesignRequest);

impl<S: Send + Sync> FromRequest<S> for ImportBody {
    type Rejection = Problem;

    async fn from_request(request: Request, state: &S) -> Result<Self, Problem> {
        let (mut parts, body) = request.into_parts();
        let Query(FileQuery { title, restricted, template, checklist }) = Query::from_request_parts(&mut parts, state).await?;
        let Some(kind) = media_type(&parts.headers).filter(|kind| kind.essence_str() == "text/markdown") else {
            let Query::<JsonQuery>(query) = Query::from_request_parts(&mut parts, state).await?;
            let Json(NewDesign { title, markdown, template, checklist, restricted }) =
                Json::from_request(Request::from_parts(parts, body), state).await?;
            let (markdown, restricted) = (markdown.map(String::into_bytes), restricted || query.restricted);
            return Ok(Self(DesignRequest { title, markdown, template, checklist, restricted }));
        };
        let bytes = Bytes::from_request(Request::from_parts(parts, body), state).await?;
        let charset = kind.get_param("charset").map(|name| name.as_str());
        Ok(Self(DesignRequest { title, markdown: Some(to_utf8(&bytes, charset)?), template, checklist, restricted }))
    }
}

/// Create a design from Markdown or from a template. It starts as a proposal.
#[utoipa::path(
    post, path = "/teams/{slug}/designs", tag = "designs", operation_id = "create_design",
    params(("slug" = String, Path, description = "The team's slug"), FileQuery),
    request_body(
        description = "JSON, or the raw file with its `charset` if it is not UTF-8",
        content((NewDesign = "application/json"), (String = "text/markdown")),
    ),
    responses(
        (status = 201, description = "The design and its first proposal", body = CreatedDesign),
        WriteErrors,
    ),
)]
async fn import_design(
    State(service): State<Service>,
    Bearer(caller): Bearer,
    Path(slug): Path<String>,
    ImportBody(import): ImportBody,
) -> Result<(StatusCode, Json<CreatedDesign>), Problem> {
    let warnings = import
        .markdown
        .as_deref()
        .and_then(|bytes| source::decode_utf8(bytes).ok())
        .and_then(source::encoding_warning)
        .into_iter()
        .collect();
    let restricted = import.restricted;
    let created = service.create_design(&caller, &slug, import).await?;
    let proposal = ProposalRef { id: created.proposal.0, number: created.proposal_number };
    Ok((StatusCode::CREATED, Json(CreatedDesign { number: created.number, proposal, warnings, restricted })))
}

/// Get a design's accepted text, byte for byte.
#[utoipa::path(
    get, path = "/teams/{slug}/designs/{number}/text", tag = "designs",
    params(("slug" = String, Path, description = "The team's slug"), ("number" = i32, Path, description = "12 for design D-12")),
    responses(
        (status = 200, description = "UTF-8 with LF line endings", body = String, content_type = "text/markdown"),
        ReadErrors,
        (status = 404, description = "`not-accepted-yet` before the first merge, or the usual `not-found`",
            body = ProblemDetails, content_type = "application/problem+json"),
    ),
)]
async fn accepted_text(
    State(service): State<Service>,
    Bearer(caller): Bearer,
    Path((slug, number)): Path<(String, i32)>,
) -> Result<Markdown, Problem> {
    read_accepted(&service, &caller, slug, number).await
}

pub(super) async fn read_accepted(service: &Service, caller: &Caller, slug: String, number: i32) -> Result<Markdown, Problem> {
    if service.call(caller, GetDesign { team: slug.clone(), number }).await?.version == 0 {
        let error = AppError::NotFound("This design has no accepted text yet. Its live text is at /api/v1/proposals/{id}/text.".into());
        return Err(Problem::with_code(error, "not-accepted-yet"));
    }
    Ok(Markdown(service.export_accepted(caller, &slug, number, false).await?))
}

pub(super) async fn read_live(service: &Service, caller: &Caller, team: String, design: i32, number: i32) -> Result<Markdown, Problem> {
    let proposal = service.call(caller, GetProposal { team, design, number }).await?.id;
    Ok(Markdown(service.export_proposal(caller, proposal, false).await?))
}

/// Which of a proposal's texts to get.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
struct TextQuery {
    /// By default `live`. Also `accepted`, `suggested` (with the open suggestions applied), a revision such as `2`, or a version such as `v3`.
    #[param(example = "live")]
    of: Option<String>,
}

/// Get a proposal's live text or one of its revisions, byte for byte. All edits received so far are committed first.
#[utoipa::path(
    get, path = "/proposals/{id}/text", tag = "proposals",
    params(("id" = Uuid, Path, description = "The proposal's id"), TextQuery),
    responses(
        (status = 200, description = "UTF-8 with LF line endings", body = String, content_type = "text/markdown",
            headers(("ETag" = String, description = "For `If-Match`"))),
        ReadErrors,
    ),
)]
async fn live_text(
    State(service): State<Service>,
    Bearer(caller): Bearer,
    Path(id): Path<Uuid>,
    Query(TextQuery { of }): Query<TextQuery>,
) -> Result<Markdown, Problem> {
    let side = of.map_or(Ok(ComparisonSide::Live), |of| of.parse()).map_err(|reason: String| AppError::invalid("of", reason))?;
    Ok(Markdown(service.read_side(&caller, ProposalId(id), side).await?.into_bytes()))
}

/// Replace a proposal's live text. Only the difference is applied, so threads and carets stay in place.
#[utoipa::path(
    put, path = "/proposals/{id}/text", tag = "proposals",
    params(
        ("id" = Uuid, Path, description = "The proposal's id"),
        ("If-Match" = String, Header, description = "The `ETag` of the text that you changed"),
    ),
    request_body(description = "The raw file, with its `charset` if it is not UTF-8", content = String, content_type = "text/markdown"),
    responses(
        (status = 204, description = "Replaced"),
        WriteErrors,
        (status = 409, description = "`text-conflict`; `held`; `not-open`; `archived`",
            body = ProblemDetails, content_type = "application/problem+json"),
        (status = 412, description = "`text-changed`: it is no longer the text of `If-Match`",
            body = ProblemDetails, content_type = "application/problem+json"),
        (status = 428, description = "`if-match-required`", body = ProblemDetails, content_type = "application/problem+json"),
    ),
)]
async fn replace_text(
    State(service): State<Service>,
    Bearer(caller): Bearer,
    Path(id): Path<Uuid>,
    headers: HeaderMap,
    request: Request,
) -> Result<StatusCode, Problem> {
    let kind = media_type(&headers).filter(|kind| kind.essence_str() == "text/markdown");
    let kind = kind.ok_or_else(|| Problem::unsupported_media_type("Send the text with “Content-Type: text/markdown”."))?;
    let missing = || Problem::http(StatusCode::PRECONDITION_REQUIRED, "if-match-required", "Send the ETag of the text in “If-Match”.");
    let tags = headers.get(IF_MATCH).and_then(|tags| tags.to_str().ok()).ok_or_else(missing)?;
    let file = to_utf8(&Bytes::from_request(request, &()).await?, kind.get_param("charset").map(|name| name.as_str()))?;
    // Proxies that compress a response weaken its tag or add to it, so it is looked for inside the header.
    let is_expected = |tag: &str| tags == "*" || tags.contains(tag.trim_matches('"'));
    let replaced = service.replace_text(&caller, ProposalId(id), &file, &is_expected).await;
    replaced.map_err(|error| Problem::from(error).with_status_for("text-changed", StatusCode::PRECONDITION_FAILED))?;
    Ok(StatusCode::NO_CONTENT)
}
