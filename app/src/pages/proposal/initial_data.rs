//! The initial data of the tab that the page opens with. Other tabs and texts are fetched when they are opened.
//!
//! It is loaded with the page, not by resources in the tabs. The server renders a suspended view several times, creating its nested
//! resources each time, so the browser would look up their values under the wrong ids.

use api::proposals::ReadProposal;
use leptos_router::params::ParamsMap;
use model::diff::DiffMode;
use model::error::Result;
use model::proposal::{ProposalPage, RenderedText};
use model::revision::ComparisonSide;
use serde::{Deserialize, Serialize, Serializer};

use super::initial_comparison::InitialComparison;
use super::lazy;
use crate::backend;

/// The initial data of at most one tab.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct InitialData {
    /// For Read and History: a rendered text.
    #[serde(serialize_with = "beside_its_html")]
    pub text: Option<(ComparisonSide, Result<RenderedText>)>,
    /// For Review and History: a comparison.
    pub comparison: Option<InitialComparison>,
    /// For Review, Architecture and History: the tab's other data, as JSON.
    pub beside: Option<String>,
}

#[expect(clippy::ref_option, reason = "the signature that serde requires")]
fn beside_its_html<S: Serializer>(
    text: &Option<(ComparisonSide, Result<RenderedText>)>,
    serializer: S,
) -> std::result::Result<S::Ok, S::Error> {
    text.as_ref().map(|(side, text)| (side, text.as_ref().map(RenderedText::without_html))).serialize(serializer)
}

impl InitialData {
    /// Loads the data that the URL shows.
    pub async fn load(tab: &str, query: &ParamsMap, page: &ProposalPage) -> Self {
        let loading = match tab {
            "read" | "" => {
                let side = text_side_param(query);
                return Self { text: Some((side, backend::call(ReadProposal { proposal: page.id, side }).await)), ..Self::default() };
            }
            "review" => lazy::review_initial_data(page.id, query.clone(), page.newest_revision(), page.last_reviewed).await,
            "architecture" => lazy::architecture_initial_data(page.id, query.clone()).await,
            "history" => lazy::history_initial_data(page.id, query.clone()).await,
            _ => return Self::default(),
        };
        // A chunk that fails to load is reported when the tab is shown.
        let Ok(loading) = loading else { return Self::default() };
        loading.await
    }
}

/// Returns the diff view: source for `?view=source`, otherwise rendered.
pub(super) fn diff_view_param(query: &ParamsMap) -> DiffMode {
    if query.get("view").as_deref() == Some("source") { DiffMode::Source } else { DiffMode::Rendered }
}

/// Returns the text that the Read tab shows: `?text=` with `live`, `accepted` or a revision number.
pub(super) fn text_side_param(query: &ParamsMap) -> ComparisonSide {
    query.get("text").and_then(|word| word.parse().ok()).unwrap_or(ComparisonSide::Live)
}
