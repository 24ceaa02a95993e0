//! The initial data of the view that the page opens with. Other views and texts are fetched when they are opened.
//!
//! It is loaded with the page, not by resources in the views. The server renders a suspended view several times, creating its nested
//! resources each time, so the browser would look up their values under the wrong ids.

use api::proposals::{GetOutline, ReadProposal};
use api::reviews::GetReviewBoard;
use futures::future::join;
use leptos_router::params::ParamsMap;
use model::diff::DiffMode;
use model::error::Result;
use model::ids::ProposalId;
use model::proposal::RenderedText;
use model::proposal::view::{PageView, Reading};
use model::revision::ComparisonSide;
use serde::{Deserialize, Serialize, Serializer};

use super::board::Surroundings;
use super::initial_comparison::InitialComparison;
use crate::backend;
use crate::routes::proposal_parts;

/// From this many bytes of HTML on, the outline is fetched later, so that the text does not wait for it.
const LONG_HTML: usize = 300_000;

/// The initial data of at most one view.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct InitialData {
    #[serde(serialize_with = "beside_its_html")]
    pub text: Option<(ComparisonSide, Result<RenderedText>)>,
    pub comparison: Option<InitialComparison>,
    /// Whether the text or comparison to read has loaded.
    pub has_text: bool,
    /// The view's other data, as JSON, so that only its chunk needs the types.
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
    pub async fn load(view: PageView, query: ParamsMap, proposal: ProposalId) -> Self {
        let loading = match view {
            PageView::Read(reading) => proposal_parts::reading_initial_data(proposal, reading).await,
            PageView::Architecture => proposal_parts::architecture_initial_data(proposal, query).await,
            PageView::History => proposal_parts::history_initial_data(proposal, query).await,
            PageView::Edit | PageView::Unknown => return Self::default(),
        };
        // A chunk that fails to load is reported when the view is shown.
        let Ok(loading) = loading else { return Self::default() };
        loading.await
    }
}

/// Loads a rendered text with what stands around it. The browser fetches what fails here.
pub(crate) async fn load_reading(proposal: ProposalId, Reading { from, to, view }: Reading) -> InitialData {
    let mut initial = InitialData::default();
    let text = async {
        if let Some(from) = from {
            initial.comparison.insert(InitialComparison::fetch(proposal, (from, to, view)).await).html_length()
        } else {
            let (_, text) = initial.text.insert((to, backend::call(ReadProposal { proposal, side: to }).await));
            text.as_ref().ok().map(|text| text.html.len())
        }
    };
    let (length, board) = join(text, backend::call(GetReviewBoard { proposal })).await;
    initial.has_text = length.is_some();
    // In the browser, the outline would cost the text another round trip.
    let has_outline = cfg!(feature = "ssr") && length.is_some_and(|length| length < LONG_HTML);
    let outline = if has_outline { backend::call(GetOutline { proposal, from, to }).await.ok() } else { None };
    let surroundings: Surroundings = (board.ok(), outline);
    initial.beside = serde_json::to_string(&surroundings).ok();
    initial
}

/// Returns the diff view: source for `?view=source`, otherwise rendered.
pub(super) fn diff_view_param(query: &ParamsMap) -> DiffMode {
    if query.get("view").as_deref() == Some("source") { DiffMode::Source } else { DiffMode::Rendered }
}

/// Returns the text that an address names: `?text=` with `live`, `accepted` or a revision number.
pub(super) fn text_side_param(query: &ParamsMap) -> ComparisonSide {
    query.get("text").and_then(|word| word.parse().ok()).unwrap_or(ComparisonSide::Live)
}
