//! Answers a program that fetches a page's address with its text.

use api::designs::GetDesign;
use axum::extract::{Request, State};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use http::Method;
use http::header::ACCEPT;
use model::proposal::FIRST_PROPOSAL;
use service::Service;

use super::files::{read_accepted, read_live};
use super::problem::Problem;
use crate::web::credential::{bearer, token_caller};

/// Middleware for the pages of designs and proposals, asked for with a token and `Accept: text/markdown`.
pub async fn markdown(State(service): State<Service>, request: Request, next: Next) -> Result<Response, Problem> {
    let accept = request.headers().get(ACCEPT).and_then(|accept| accept.to_str().ok());
    let wants_markdown = request.method() == Method::GET && accept.is_some_and(|accept| accept.contains("text/markdown"));
    let secret = bearer(request.headers()).filter(|_| wants_markdown).map(str::to_owned);
    let Some((secret, (team, design, proposal))) = secret.zip(parse_path(request.uri().path())) else { return Ok(next.run(request).await) };
    let caller = token_caller(&service, &secret).await?;
    let _turn = service.admit_request(caller.account).await?;
    // The design's bare address never answers with a text that nobody has approved.
    let is_view = matches!(request.uri().path().rsplit('/').next(), Some("write" | "read"));
    let is_unmerged =
        proposal.is_none() && is_view && service.call(&caller, GetDesign { team: team.clone(), number: design }).await?.version == 0;
    Ok(match proposal.or(is_unmerged.then_some(FIRST_PROPOSAL)) {
        Some(number) => read_live(&service, &caller, team, design, number).await?,
        None => read_accepted(&service, &caller, team, design).await?,
    }
    .into_response())
}

fn parse_path(path: &str) -> Option<(String, i32, Option<i32>)> {
    match path.split('/').collect::<Vec<_>>()[..] {
        ["", "teams", team, "designs", design] | ["", "teams", team, "designs", design, "write" | "read"] => {
            Some((team.into(), design.parse().ok()?, None))
        }
        ["", "teams", team, "designs", design, "review" | "architecture" | "timeline"] => {
            Some((team.into(), design.parse().ok()?, Some(FIRST_PROPOSAL)))
        }
        ["", "teams", team, "designs", design, "proposals", proposal]
        | ["", "teams", team, "designs", design, "proposals", proposal, _] => {
            Some((team.into(), design.parse().ok()?, Some(proposal.parse().ok()?)))
        }
        _ => None,
    }
}
