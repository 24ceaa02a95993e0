//! The route of a design and its proposals. Until the first merge the design's address shows its first proposal, and then its accepted text.
//!
//! The address says what is shown. All parts of the page share one context (`context.rs`), which hints refresh in place, so the editor
//! stays mounted. When the shown text changes, the server carries the reader's position into the next text and places the threads there.
//!
//! Hydration cannot wait for a chunk of WebAssembly. So a page for reading names its chunks in `data-chunks`, and they load first. In the
//! editor they load after hydration, so that typing does not wait for them.

use api::accounts::GetMe;
use api::archives::FindNamedDesign;
use api::proposals::GetProposal;
use futures::future::join;
use leptos::prelude::*;
use leptos::task::spawn_local;
use leptos_router::hooks::use_location;
use leptos_router::params::ParamsMap;
use model::error::{AppError, Result};
use model::proposal::FIRST_PROPOSAL;
use serde::{Deserialize, Serialize};

use super::ProposalContent;
use super::address::{Request, Routing, name_accepted};
use super::data::{ProposalData, load_proposal_data};
use super::place::Place;
use crate::backend;
use crate::components::{AsyncView, ErrorView, or_error, page_resource};
use crate::pages::library::design::PackedDesign;
use crate::pages::library::file::redirect;
use crate::routes::lazy::add_preload_headers;
use crate::routes::proposal_parts::{accepted_data, accepted_page, preload_review};

#[derive(Clone, Serialize, Deserialize)]
enum Document {
    Proposal(Box<ProposalData>),
    Accepted(PackedDesign),
    /// The team and number of the design that a name such as `KEP-3866` means.
    Named(String, i32),
}

/// Loads once per text. Switches and hints update the page in place, so that the editor stays mounted.
#[component]
pub fn DocumentRoute() -> impl IntoView {
    let routing = Routing::new();
    // The old page goes at once. A transition would keep showing it after its state is disposed.
    move || {
        let request = routing.request.get();
        untrack(|| document_view(request, routing))
    }
}

fn document_view(request: Request, routing: Routing) -> AnyView {
    let query = use_location().query.get_untracked();
    // Tells the style sheet to keep the frame's sidebar away while the page loads.
    let marker = request.follows_another().then(|| view! { <div class="next-design" hidden></div> });
    let first = page_resource(|| (), move |()| load(request.clone(), query.clone()));
    let changed = Callback::new(move |()| first.refetch());
    let show = move || async move {
        Ok(match first.await {
            Ok(Document::Proposal(first)) => view! { <ProposalContent first=*first routing/> }.into_any(),
            Ok(Document::Accepted(design)) => {
                let chunks = design.chunks();
                let page = or_error(accepted_page(design, changed).await);
                name_accepted(routing);
                view! { <main class="page design" data-chunks=chunks>{page}</main> }.into_any()
            }
            Ok(Document::Named(team, number)) => redirect(&team, number),
            Err(error) => view! { <main class="page"><ErrorView error page=true/></main> }.into_any(),
        })
    };
    view! { <AsyncView show/> {marker} }.into_any()
}

async fn load(Request { place, wanted, .. }: Request, query: ParamsMap) -> Result<Document> {
    let is_architecture = place.is_architecture();
    let Place { team, design: name, view, .. } = place;
    if name.starts_with(|first: char| first.is_ascii_alphabetic()) {
        return Ok(Document::Named(team.clone(), backend::call(FindNamedDesign { team, name }).await?));
    }
    let design = name.parse().unwrap_or(0);
    if cfg!(target_arch = "wasm32") {
        // Compiled while the server answers. A failure is reported when a part is shown.
        spawn_local(async { drop(preload_review().await) });
    }
    let page = backend::call(GetProposal { team: team.clone(), design, number: wanted.unwrap_or(FIRST_PROPOSAL) });
    let (page, me) = join(page, backend::call(GetMe {})).await;
    let page = page?;
    if wanted.is_some() || page.is_design() {
        let me = me?.ok_or(AppError::SignedOut)?.in_team(&team);
        return Ok(Document::Proposal(Box::new(load_proposal_data(team, me, page, &view, query).await?)));
    }
    add_preload_headers("library");
    let loading = accepted_data(team, design, is_architecture.then_some(query)).await?;
    Ok(Document::Accepted(loading.await?))
}
