//! `/teams/{slug}/designs`: a team's designs, as programs list, make and read them.

use app::backend::{Designs, Import};
use app::error::AppError;
use app::model::design::{DesignFilter, DesignLine};
use app::model::page::Page;
use app::model::source;
use axum::body::Bytes;
use axum::extract::{FromRequest, FromRequestParts, Request, State};
use axum::http::StatusCode;
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use utoipa::{IntoParams, ToSchema};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;
use uuid::Uuid;

use super::extract::{Json, Path, Query, media_type};
use super::problem::{Problem, ProblemDetails};
use super::refusals::{OfChanging, OfListing, OfReading};
use super::text::{Markdown, decoded};
use super::word::{self, word};
use crate::service::Service;
use crate::web::credential::Bearer;
use crate::web::state::Doors;

/// This noun's addresses.
pub fn routes() -> OpenApiRouter<Doors> {
    OpenApiRouter::new().routes(routes!(list_designs, create_design)).routes(routes!(accepted_text))
}

/// A design to make.
#[derive(Deserialize, ToSchema)]
struct NewDesign {
    /// Empty or absent: the front matter's `title`, else the first heading.
    #[serde(default)]
    title: String,
    /// At most 5 MB, without U+0000. Line endings become LF and are remembered for export.
    markdown: String,
}

/// What a file that is the whole body cannot say.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
struct OfFile {
    /// With a `text/markdown` body: as `title` of the JSON.
    #[serde(default)]
    title: String,
}

/// A text to import: in JSON, or as the whole body.
struct Imported(Import);

impl<S: Send + Sync> FromRequest<S> for Imported {
    type Rejection = Problem;

    async fn from_request(request: Request, state: &S) -> Result<Self, Problem> {
        let Some(kind) = media_type(request.headers()).filter(|kind| kind.essence_str() == "text/markdown") else {
            let Json(NewDesign { title, markdown }) = Json::from_request(request, state).await?;
            return Ok(Self(Import { title, markdown: markdown.into_bytes() }));
        };
        let (mut parts, body) = request.into_parts();
        let Query(OfFile { title }) = Query::from_request_parts(&mut parts, state).await?;
        let bytes = Bytes::from_request(Request::from_parts(parts, body), state).await?;
        let charset = kind.get_param("charset").map(|name| name.as_str());
        Ok(Self(Import { title, markdown: decoded(&bytes, charset)? }))
    }
}

/// A design just made.
#[derive(Serialize, ToSchema)]
struct CreatedDesign {
    /// D-12.
    number: i32,
    /// Its first proposal, where the text is live.
    proposal: ProposalRef,
    /// What looks wrong in the text, in sentences; it was imported all the same.
    warnings: Vec<String>,
}

/// A proposal, by id and by number.
#[derive(Serialize, ToSchema)]
pub(super) struct ProposalRef {
    /// Also the name of its socket, `/sync/{id}`.
    pub id: Uuid,
    /// P-1 of its design.
    pub number: i32,
}

/// What to list.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
struct ListQuery {
    /// Words to find in titles and texts; the last may be unfinished.
    #[serde(default)]
    search: String,
    /// Only those in this state.
    #[param(value_type = word::DesignStates, inline, required = false)]
    state: Option<String>,
    /// State of the newest open proposal: `draft` or `in_review`.
    #[param(value_type = word::ProposalStates, inline, required = false)]
    proposal: Option<String>,
    /// Only those with this label.
    label: Option<String>,
    /// Only those the token's account owns.
    #[serde(default)]
    mine: bool,
    /// Only those whose review-by date has passed.
    #[serde(default)]
    overdue: bool,
    /// Archived ones instead of the others.
    #[serde(default)]
    archived: bool,
    /// The `next` of the page before.
    after: Option<String>,
}

/// One page of designs.
#[derive(Serialize, ToSchema)]
struct DesignList {
    /// Last changed first; best match first when searching.
    items: Vec<DesignItem>,
    /// Give it as `after` for the next page; null: this was the last.
    next: Option<String>,
}

/// One design of a list.
#[derive(Serialize, ToSchema)]
struct DesignItem {
    /// D-12.
    number: i32,
    /// Its title.
    title: String,
    #[schema(value_type = word::DesignStates, inline)]
    state: &'static str,
    /// Its owner's name.
    owner: String,
    /// Threads that are open.
    open_threads: u32,
    /// Its labels, in order.
    labels: Vec<String>,
    /// Hidden from lists.
    archived: bool,
    /// Its review-by date has passed.
    overdue: bool,
    /// Last change.
    #[serde(with = "time::serde::rfc3339")]
    changed: OffsetDateTime,
}

impl From<Page<DesignLine>> for DesignList {
    fn from(page: Page<DesignLine>) -> Self {
        let items = page.items.into_iter().map(|line| DesignItem {
            number: line.number,
            title: line.title,
            state: line.state.as_str(),
            owner: line.owner.name,
            open_threads: line.open_threads,
            labels: line.labels,
            archived: line.archived,
            overdue: line.overdue,
            changed: line.changed,
        });
        Self { items: items.collect(), next: page.next }
    }
}

/// List a team's designs, 50 a page.
#[utoipa::path(
    get, path = "/teams/{slug}/designs", tag = "designs",
    params(("slug" = String, Path, description = "The team's name in links"), ListQuery),
    responses(
        (status = 200, description = "One page", body = DesignList),
        OfListing,
    ),
)]
async fn list_designs(
    State(service): State<Service>,
    Bearer(caller): Bearer,
    Path(slug): Path<String>,
    Query(query): Query<ListQuery>,
) -> Result<Json<DesignList>, Problem> {
    let filter = DesignFilter {
        search: query.search,
        state: word("state", query.state.as_deref())?,
        proposal: word("proposal", query.proposal.as_deref())?,
        label: query.label,
        mine: query.mine,
        overdue: query.overdue,
        archived: query.archived,
        after: query.after,
    };
    Ok(Json(service.list_designs(&caller, &slug, filter).await?.into()))
}

/// Make a design of a Markdown text. It starts as a proposal.
#[utoipa::path(
    post, path = "/teams/{slug}/designs", tag = "designs",
    params(("slug" = String, Path, description = "The team's name in links"), OfFile),
    request_body(
        description = "JSON; or the file as it is, with its `charset` where that is not UTF-8",
        content((NewDesign = "application/json"), (String = "text/markdown")),
    ),
    responses(
        (status = 201, description = "The design and its first proposal", body = CreatedDesign),
        OfChanging,
    ),
)]
async fn create_design(
    State(service): State<Service>,
    Bearer(caller): Bearer,
    Path(slug): Path<String>,
    Imported(import): Imported,
) -> Result<(StatusCode, Json<CreatedDesign>), Problem> {
    let warnings = source::utf8(&import.markdown).ok().and_then(source::damage).into_iter().collect();
    let made = service.import_design(&caller, &slug, import).await?;
    let proposal = ProposalRef { id: made.proposal.0, number: made.proposal_number };
    Ok((StatusCode::CREATED, Json(CreatedDesign { number: made.number, proposal, warnings })))
}

/// The accepted text, byte for byte.
#[utoipa::path(
    get, path = "/teams/{slug}/designs/{number}/text", tag = "designs",
    params(("slug" = String, Path, description = "The team's name in links"), ("number" = i32, Path, description = "D-12 is 12")),
    responses(
        (status = 200, description = "UTF-8, line endings LF", body = String, content_type = "text/markdown"),
        OfReading,
        (status = 404, description = "`not-accepted-yet` until the first merge, or `not-found` as everywhere",
            body = ProblemDetails, content_type = "application/problem+json"),
    ),
)]
async fn accepted_text(
    State(service): State<Service>,
    Bearer(caller): Bearer,
    Path((slug, number)): Path<(String, i32)>,
) -> Result<Markdown, Problem> {
    if service.design(&caller, &slug, number).await?.version == 0 {
        let error = AppError::NotFound("Nothing of this design was accepted yet. Its live text is at /api/v1/proposals/{id}/text.".into());
        return Err(Problem::coded(error, "not-accepted-yet"));
    }
    Ok(Markdown(service.accepted_text(&caller, &slug, number, false).await?))
}
