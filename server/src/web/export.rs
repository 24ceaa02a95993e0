//! Markdown downloads: `…/export` uses LF, and `?as=imported` restores the imported file's line endings and byte order mark.

use std::sync::Arc;

use api::designs::GetDesign;
use api::proposals::GetProposal;
use axum::extract::{Path, Query, State};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use axum::{Extension, Router};
use http::header::{CONTENT_DISPOSITION, CONTENT_TYPE};
use model::sample::Topic;
use serde::Deserialize;
use service::Service;

use super::error::Problem;
use super::request_context::BrowserRequest;
use super::state::AppState;

mod events;
mod zip;

pub fn routes() -> Router<AppState> {
    Router::new()
        .route("/operator/events.csv", get(events::download))
        .route("/teams/{team}/export.zip", get(zip::download))
        .route("/teams/{team}/designs/{number}/export", get(export_design))
        .route("/teams/{team}/designs/{number}/proposals/{proposal}/export", get(export_live))
}

#[derive(Deserialize)]
struct ExportQuery {
    /// `imported`, or absent.
    r#as: Option<String>,
}

impl ExportQuery {
    fn as_imported(&self) -> bool {
        self.r#as.as_deref() == Some("imported")
    }
}

/// Until the first merge, a design's text is its first proposal's.
async fn export_design(
    State(service): State<Service>,
    Extension(context): Extension<Arc<BrowserRequest>>,
    Path((team, number)): Path<(String, i32)>,
    Query(query): Query<ExportQuery>,
) -> Result<Response, Problem> {
    let caller = &context.caller_for(Some(Topic::Team(team.clone()))).await?;
    let design = service.call(caller, GetDesign { team: team.clone(), number }).await?;
    let draft = design.proposals.first().filter(|_| design.version == 0).map(|first| first.id);
    let text = service.download_text(caller, (&team, number), draft, query.as_imported()).await?;
    Ok(download(&format!("D-{number}.md"), text))
}

async fn export_live(
    State(service): State<Service>,
    Extension(context): Extension<Arc<BrowserRequest>>,
    Path((team, number, proposal)): Path<(String, i32, i32)>,
    Query(query): Query<ExportQuery>,
) -> Result<Response, Problem> {
    let caller = &context.caller_for(Some(Topic::Team(team.clone()))).await?;
    let page = service.call(caller, GetProposal { team: team.clone(), design: number, number: proposal }).await?;
    let text = service.download_text(caller, (&team, number), Some(page.id), query.as_imported()).await?;
    let name = if proposal == 1 { format!("D-{number}.md") } else { format!("D-{number} P-{proposal}.md") };
    Ok(download(&name, text))
}

/// Builds a download. The name is built from numbers only, so it needs no escaping.
fn download(name: &str, text: String) -> Response {
    let headers =
        [(CONTENT_TYPE, "text/markdown; charset=utf-8".to_owned()), (CONTENT_DISPOSITION, format!("attachment; filename=\"{name}\""))];
    (headers, text).into_response()
}
