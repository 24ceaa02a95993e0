//! The proposal page: a shared header above the Write, Read, Review, Architecture and History tabs.

mod architecture;
mod author_notice;
mod close_dialog;
mod conflict_notice;
mod context;
mod dialogs;
mod header;
mod header_actions;
mod history;
mod initial_comparison;
mod initial_data;
pub(crate) mod lazy;
mod merge_dialog;
mod mode;
mod notices;
mod options;
mod read;
mod reading;
mod recovery;
mod review;
mod reviewer_picker;
mod send_dialog;
mod unsaved;
mod write;

use leptos::prelude::*;
use leptos_router::hooks::use_query_map;
use model::error::AppError;

use self::context::{ProposalData, ProposalPageContext, load_proposal_data};
use self::header::ProposalHeader;
use self::options::editor_options;
use self::write::WriteTab;
use super::params::{number_param, text_param};
use crate::components::{ErrorView, LazyView, ResourceView, page_resource};
use crate::editor;

/// Loads once per proposal. Tabs and hints update the page in place, so that the editor stays mounted.
#[component]
pub fn ProposalRoute() -> impl IntoView {
    let (team, design, number) = (text_param("team"), number_param("number"), number_param("proposal"));
    let (tab, query) = (text_param("tab"), use_query_map());
    let first = page_resource(
        move || (team.get(), design.get(), number.get()),
        move |(team, design, number)| load_proposal_data(team, design, number, tab.get_untracked(), query.get_untracked()),
    );
    view! {
        <main class="page proposal">
            <ResourceView page=true from=first render=move |first: ProposalData| view! { <ProposalContent first tab/> }.into_any()/>
        </main>
    }
    .into_any()
}

#[component]
fn ProposalContent(first: ProposalData, tab: Memo<String>) -> impl IntoView {
    let ctx = ProposalPageContext::new(first, &use_query_map().get_untracked());
    provide_context(ctx);
    provide_context(ctx.margin);
    ctx.refetch_on_hints();
    let restricted = Memo::new(move |_| ctx.page.with(|page| page.restricted));
    // The editor stores its own offline copy, but a restriction removes the copy on any tab.
    Effect::new(move || {
        if restricted.get() || tab.get() != "write" {
            editor::see(&untrack(|| editor_options(&ctx)));
        }
    });
    let chosen = move || {
        // A newly opened tab fetches its own data.
        ctx.reviews_stale.update_untracked(|judged| *judged = false);
        tab.get()
    };
    let body = move || match chosen().as_str() {
        "write" => view! { <WriteTab/> }.into_any(),
        // Links without a tab open Read, which most people come for.
        "read" | "" => view! { <LazyView view=lazy::read/> }.into_any(),
        "review" => view! { <LazyView view=lazy::review/> }.into_any(),
        "architecture" => view! { <LazyView view=lazy::architecture/> }.into_any(),
        "history" => view! { <LazyView view=lazy::history_tab/> }.into_any(),
        _ => view! { <ErrorView error=AppError::not_found("page")/> }.into_any(),
    };
    view! {
        <ProposalHeader/>
        {body}
    }
    .into_any()
}
