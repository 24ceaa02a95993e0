//! What the page was made with for the tab that is open at first. Other tabs, and other texts, are fetched when they are opened.
//!
//! Loaded with the page and not by resources of the tabs' own: what waits for a resource is made several times on the server, and with it
//! every resource inside, so that the browser would look for the values under other numbers than the server gave them.

use leptos_router::params::ParamsMap;
use serde::{Deserialize, Serialize, Serializer};

use super::compared::Compared;
use super::parts;
use crate::api::proposals::read_proposal;
use crate::error::Result;
use crate::model::account::Me;
use crate::model::diff::View;
use crate::model::proposal::{ProposalPage, Rendered};
use crate::model::revision::Side;

/// At most one tab's.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct Given {
    /// Of Read and History: which text, rendered.
    #[serde(serialize_with = "beside_its_html")]
    pub text: Option<(Side, Result<Rendered>)>,
    /// Of Review and History: which two texts, compared, and shown how.
    pub comparison: Option<Compared>,
    /// Of Review, Architecture and History: the rest, as the tab reads it.
    pub beside: Option<String>,
}

#[expect(clippy::ref_option, reason = "as serde calls it")]
fn beside_its_html<S: Serializer>(text: &Option<(Side, Result<Rendered>)>, serializer: S) -> std::result::Result<S::Ok, S::Error> {
    text.as_ref().map(|(side, text)| (side, text.as_ref().map(Rendered::beside_its_html))).serialize(serializer)
}

impl Given {
    /// Asks for what the address shows.
    pub async fn of(tab: &str, query: &ParamsMap, page: &ProposalPage, me: &Me) -> Self {
        let asked = match tab {
            "read" | "" => {
                let side = read_side(query);
                return Self { text: Some((side, read_proposal(page.id, side).await)), ..Self::default() };
            }
            "review" => parts::review_given(page.id, query.clone(), page.newest(), me.account).await,
            "architecture" => parts::architecture_given(page.id, query.clone()).await,
            "history" => parts::history_given(page.id, query.clone()).await,
            _ => return Self::default(),
        };
        // A part that cannot be loaded is met, and said, when the tab is shown.
        let Ok(asked) = asked else { return Self::default() };
        asked.await
    }
}

/// How a comparison is shown: `?view=source`, else rendered.
pub(super) fn view(query: &ParamsMap) -> View {
    if query.get("view").as_deref() == Some("source") { View::Source } else { View::Rendered }
}

/// Which text the tab Read shows: `?text=live`, a revision's number or `accepted`.
pub(super) fn read_side(query: &ParamsMap) -> Side {
    query.get("text").and_then(|word| word.parse().ok()).unwrap_or(Side::Live)
}
