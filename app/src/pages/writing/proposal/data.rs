//! The data that a proposal's page is first rendered with.

use api::threads::ListThreads;
use futures::future::join3;
use leptos_router::params::ParamsMap;
use model::account::Me;
use model::error::Result;
use model::proposal::ProposalPage;
use model::proposal::landing::{landing, round};
use model::proposal::view::Reading;
use model::revision::ComparisonSide;
use model::thread::{PointDiff, Thread, ThreadPlace};
use serde::{Deserialize, Serialize};

use super::initial_data::InitialData;
use super::view::{view_chunks, view_from_url};
use crate::backend;
use crate::components::{ThreadedText, load_initial_diffs, load_places};
use crate::routes::lazy::add_preload_headers;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct ProposalData {
    pub team: String,
    pub me: Me,
    pub page: ProposalPage,
    pub threads: Vec<Thread>,
    pub diffs: Vec<PointDiff>,
    /// The threads' places in the revision that the page opens with. In the live text, their own anchors will do at first.
    pub places: Option<Vec<ThreadPlace>>,
    pub initial: InitialData,
}

/// Loads the data that all views need, and the initial data of the one that the address leads to.
pub(super) async fn load_proposal_data(team: String, me: Me, page: ProposalPage, state: &str, query: ParamsMap) -> Result<ProposalData> {
    let view = view_from_url(state, &query, &page).unwrap_or_else(|| landing(&page, me.account));
    for chunk in view_chunks(view) {
        add_preload_headers(chunk);
    }
    let revision = view.reading().filter(|reading| reading.revision().is_some());
    let threads = async {
        let threads = backend::call(ListThreads { proposal: page.id }).await?;
        let diffs = match revision.and(page.newest_revision()) {
            Some(newest) => load_initial_diffs(page.id, ComparisonSide::Revision(newest), &threads, round(&page, me.account)).await,
            None => Vec::new(),
        };
        Ok((threads, diffs))
    };
    let places = async {
        let Reading { from, to, .. } = revision?;
        load_places(page.id, ThreadedText { from, to }).await
    };
    let (initial, threads, places): (_, Result<_>, _) = join3(InitialData::load(view, query, page.id), threads, places).await;
    let (threads, diffs) = threads?;
    Ok(ProposalData { team, me, page, threads, diffs, places, initial })
}
