//! `/teams/{slug}/designs/{number}/proposals`: a design's proposals, listed and opened.

use app::backend::Designs;
use app::model::page::Page;
use app::model::proposal::ProposalLine;
use axum::extract::State;
use axum::http::StatusCode;
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use utoipa::{IntoParams, ToSchema};
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;
use uuid::Uuid;

use super::designs::ProposalRef;
use super::extract::{Json, Path, Query};
use super::problem::{Problem, ProblemDetails};
use super::refusals::{OfChanging, OfListing};
use super::word;
use crate::service::Service;
use crate::web::credential::Bearer;
use crate::web::state::Doors;

/// These addresses.
pub fn routes() -> OpenApiRouter<Doors> {
    OpenApiRouter::new().routes(routes!(list_proposals, propose))
}

/// A change to propose.
#[derive(Deserialize, ToSchema)]
struct NewProposal {
    /// What it would change.
    title: String,
    /// Why.
    #[serde(default)]
    why: String,
}

/// One page of proposals.
#[derive(Serialize, ToSchema)]
struct ProposalList {
    /// Newest first.
    items: Vec<ProposalItem>,
    /// Give it as `after` for the next page; null: this was the last.
    next: Option<String>,
}

/// One proposal of a list.
#[derive(Serialize, ToSchema)]
struct ProposalItem {
    /// What `/proposals/{id}` and `/sync/{id}` take.
    id: Uuid,
    /// P-2 of its design.
    number: i32,
    /// What it would change.
    title: String,
    /// Why.
    why: String,
    #[schema(value_type = word::ProposalStates, inline)]
    state: &'static str,
    /// Who opened it.
    by: String,
    /// When.
    #[serde(with = "time::serde::rfc3339")]
    created: OffsetDateTime,
    /// Its newest revision, which a review or a merge names; 0: it was never sent for review.
    revision: i32,
}

impl From<Page<ProposalLine>> for ProposalList {
    fn from(page: Page<ProposalLine>) -> Self {
        let item = |ProposalLine { id, number, title, why, state, by, created, revision }| ProposalItem {
            id: id.0,
            number,
            title,
            why,
            state: state.as_str(),
            by: by.name,
            created,
            revision,
        };
        Self { items: page.items.into_iter().map(item).collect(), next: page.next }
    }
}

/// Which proposals to list.
#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
#[serde(deny_unknown_fields)]
struct ProposalsQuery {
    /// The `next` of the page before.
    after: Option<String>,
}

/// List a design's proposals with their ids, newest first, 50 a page.
#[utoipa::path(
    get, path = "/teams/{slug}/designs/{number}/proposals", tag = "designs",
    params(
        ("slug" = String, Path, description = "The team's name in links"), ("number" = i32, Path, description = "D-12 is 12"), ProposalsQuery,
    ),
    responses(
        (status = 200, description = "One page", body = ProposalList),
        OfListing,
    ),
)]
async fn list_proposals(
    State(service): State<Service>,
    Bearer(caller): Bearer,
    Path((slug, number)): Path<(String, i32)>,
    Query(query): Query<ProposalsQuery>,
) -> Result<Json<ProposalList>, Problem> {
    Ok(Json(service.list_proposals(&caller, &slug, number, query.after).await?.into()))
}

/// Open a proposal to change an accepted design.
#[utoipa::path(
    post, path = "/teams/{slug}/designs/{number}/proposals", tag = "designs",
    params(("slug" = String, Path, description = "The team's name in links"), ("number" = i32, Path, description = "D-12 is 12")),
    request_body = NewProposal,
    responses(
        (status = 201, description = "The proposal, forked from the accepted text", body = ProposalRef),
        (status = 409, description = "`not-accepted-yet`: its first proposal is the one to write in; `design-over`; `archived`",
            body = ProblemDetails, content_type = "application/problem+json"),
        OfChanging,
    ),
)]
async fn propose(
    State(service): State<Service>,
    Bearer(caller): Bearer,
    Path((slug, number)): Path<(String, i32)>,
    Json(new): Json<NewProposal>,
) -> Result<(StatusCode, Json<ProposalRef>), Problem> {
    let (id, number) = service.propose(&caller, &slug, number, &new.title, &new.why).await?;
    Ok((StatusCode::CREATED, Json(ProposalRef { id: id.0, number })))
}
