//! `/teams/{slug}/designs/{number}`: where a design is in its life, and whether code that waits for it may go on.

use app::backend::{Designs, Step};
use app::error::AppError;
use app::model::design::DesignState;
use app::model::lifecycle::{Clearance, Waiting};
use axum::extract::State;
use axum::http::StatusCode;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;
use uuid::Uuid;

use super::extract::{Json, Path};
use super::problem::{Problem, ProblemDetails};
use super::refusals::{OfChanging, OfReading};
use super::reviews::GateState;
use super::word;
use crate::service::Service;
use crate::web::credential::Bearer;
use crate::web::state::Doors;

/// This noun's addresses.
pub fn routes() -> OpenApiRouter<Doors> {
    OpenApiRouter::new().routes(routes!(design_gate)).routes(routes!(change_state)).routes(routes!(set_review_by))
}

/// Whether code that waits for a design may go on.
#[derive(Serialize, ToSchema)]
pub struct DesignGate {
    /// D-12.
    number: i32,
    /// Its title.
    title: String,
    /// It is approved and current: a text of it is accepted, it is neither superseded nor withdrawn nor archived, and its review-by date has not passed.
    passes: bool,
    /// Why, in a sentence.
    why: String,
    #[schema(value_type = word::DesignStates, inline)]
    state: &'static str,
    /// Its newest accepted version, the one that counts; 0: none.
    version: i32,
    /// When it is to be looked at again, in the team's zone.
    review_by: Option<String>,
    /// The number of the design that replaced it.
    successor: Option<i32>,
    /// Open proposals to change it, newest first. They hold up nothing until they merge.
    proposals: Vec<OpenProposal>,
}

/// A proposal that is not merged yet.
#[derive(Serialize, ToSchema)]
struct OpenProposal {
    /// What `/proposals/{id}` and `/sync/{id}` take.
    id: Uuid,
    /// P-2 of the design.
    number: i32,
    /// What it would change.
    title: String,
    #[schema(value_type = word::ProposalStates, inline)]
    state: &'static str,
    /// What it must meet to merge.
    gate: GateState,
}

impl From<Clearance> for DesignGate {
    fn from(design: Clearance) -> Self {
        let obstacle = design.obstacle();
        let Clearance { number, title, state, life, version, proposals, .. } = design;
        let open = |Waiting { id, number, title, state, gate }: Waiting| OpenProposal {
            id: id.0,
            number,
            title,
            state: state.as_str(),
            gate: gate.into(),
        };
        Self {
            passes: obstacle.is_none(),
            why: obstacle.unwrap_or_else(|| format!("Version {version} is accepted and current.")),
            number,
            title,
            state: state.as_str(),
            version,
            review_by: life.review_by,
            successor: life.successor.map(|successor| successor.number),
            proposals: proposals.into_iter().map(open).collect(),
        }
    }
}

/// A step in a design's life.
#[derive(Deserialize, ToSchema)]
struct NewState {
    #[schema(value_type = word::DesignStates, inline)]
    state: String,
    /// For superseded: the number of the design that replaces it.
    successor: Option<i32>,
    /// Kept in the design's history. May be left out for implemented.
    #[serde(default)]
    reason: String,
}

/// A day.
#[derive(Deserialize, ToSchema)]
struct ReviewBy {
    /// `2027-01-31`, in the team's zone; null: it need not be looked at again.
    date: Option<String>,
}

/// Whether code that waits for a design may go on.
#[utoipa::path(
    get, path = "/teams/{slug}/designs/{number}/gate", tag = "designs",
    params(("slug" = String, Path, description = "The team's name in links"), ("number" = i32, Path, description = "D-12 is 12")),
    responses(
        (status = 200, description = "`passes` is the answer, the rest says why", body = DesignGate),
        OfReading,
    ),
)]
async fn design_gate(
    State(service): State<Service>,
    Bearer(caller): Bearer,
    Path((slug, number)): Path<(String, i32)>,
) -> Result<Json<DesignGate>, Problem> {
    Ok(Json(service.clearance(&caller, &slug, number).await?.into()))
}

/// Mark a design as implemented, superseded or withdrawn, or bring it back.
#[utoipa::path(
    post, path = "/teams/{slug}/designs/{number}/state", tag = "designs",
    params(("slug" = String, Path, description = "The team's name in links"), ("number" = i32, Path, description = "D-12 is 12")),
    request_body = NewState,
    responses(
        (status = 204, description = "Done"),
        (status = 409, description = "`no-such-step`: a design in its state cannot become that; `archived`",
            body = ProblemDetails, content_type = "application/problem+json"),
        OfChanging,
    ),
)]
async fn change_state(
    State(service): State<Service>,
    Bearer(caller): Bearer,
    Path((slug, number)): Path<(String, i32)>,
    Json(new): Json<NewState>,
) -> Result<StatusCode, Problem> {
    let to: DesignState = new.state.parse().map_err(|reason: String| AppError::invalid("state", reason))?;
    service.change_state(&caller, &slug, number, Step { to, successor: new.successor, reason: new.reason }).await?;
    Ok(StatusCode::NO_CONTENT)
}

/// Say by when a design is to be looked at again.
#[utoipa::path(
    post, path = "/teams/{slug}/designs/{number}/review-by", tag = "designs",
    params(("slug" = String, Path, description = "The team's name in links"), ("number" = i32, Path, description = "D-12 is 12")),
    request_body = ReviewBy,
    responses(
        (status = 204, description = "Done"),
        (status = 409, description = "`not-accepted`: only an accepted or implemented design is looked at again; `archived`",
            body = ProblemDetails, content_type = "application/problem+json"),
        OfChanging,
    ),
)]
async fn set_review_by(
    State(service): State<Service>,
    Bearer(caller): Bearer,
    Path((slug, number)): Path<(String, i32)>,
    Json(new): Json<ReviewBy>,
) -> Result<StatusCode, Problem> {
    service.set_review_by(&caller, &slug, number, new.date.as_deref().unwrap_or_default()).await?;
    Ok(StatusCode::NO_CONTENT)
}
