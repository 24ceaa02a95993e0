//! A team's list of designs, which turns into results while there are search words. The search, filters and order are in the URL.

mod empty;
mod filter;
mod list;
mod row;
mod tally;

use api::designs::BrowseDesigns;
use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::hooks::{use_navigate, use_query_map};
use model::error::Result;
use model::listing::Listing;

pub use self::filter::from_query;
use self::list::DesignList;
use self::tally::status_links;
use super::new_design::NewDesign;
use crate::backend;
use crate::components::{ResourceView, SearchField, page_resource};
use crate::live::{PageHint, on_hint};
use crate::pages::frame::{TeamFrame, TeamTab};
use crate::pages::links;
use crate::pages::params::text_param;

#[component]
pub fn TeamRoute() -> impl IntoView {
    view! { <TeamFrame tab=TeamTab::Designs class="team-designs"><Designs/></TeamFrame> }
}

/// The list with "New design" open. Closing the dialog leads to the list's own address.
#[component]
pub fn NewDesignRoute() -> impl IntoView {
    view! { <TeamFrame tab=TeamTab::Designs class="team-designs"><OpenNewDesign/><Designs/></TeamFrame> }
}

#[component]
fn OpenNewDesign() -> impl IntoView {
    let (slug, query, dialog, navigate) = (text_param("team"), use_query_map(), expect_context::<NewDesign>(), use_navigate());
    Effect::new(move || dialog.show(slug.get(), query.with(|query| query.get_str("from") == Some("file"))));
    Effect::new(move |was_open: Option<bool>| {
        let is_open = dialog.open.get();
        if was_open == Some(true) && !is_open {
            navigate(&links::designs(&slug.get_untracked()), NavigateOptions { replace: true, ..NavigateOptions::default() });
        }
        is_open
    });
}

/// The request comes back with its answer, so that the list refetches what it shows.
async fn load(request: BrowseDesigns) -> Result<(BrowseDesigns, Listing)> {
    Ok((request.clone(), backend::call(request).await?))
}

#[component]
fn Designs() -> impl IntoView {
    let (slug, query) = (text_param("team"), use_query_map());
    let first = page_resource(move || (slug.get(), query.with(from_query)), |(team, query)| load(BrowseDesigns { team, query }));
    // Retries a failed load when the connection is back.
    on_hint(move |hint| {
        if matches!(hint, PageHint::All) && matches!(first.get_untracked(), Some(Err(_))) {
            first.refetch();
        }
    });
    let spoken = RwSignal::new(String::new());
    let render = move |(request, first): (BrowseDesigns, Listing)| view! { <DesignList request first spoken/> }.into_any();
    view! {
        <search class="finder">
            <SearchField label="Search designs" placeholder="Search designs, decisions and comments"/>
            <nav class="segments" aria-label="Status">{status_links()}</nav>
        </search>
        <p class="aside" aria-live="polite">{spoken}</p>
        <ResourceView from=first render/>
    }
    .into_any()
}
