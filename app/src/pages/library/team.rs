//! A team's list of designs. The search and filters are in the URL.

mod filter;
mod filters;
mod result_row;
mod results;
mod row;

use api::designs::ListDesigns;
use leptos::prelude::*;
use leptos_meta::Title;
use leptos_router::NavigateOptions;
use leptos_router::hooks::{use_navigate, use_query_map};
use model::account::{Me, Membership};
use model::design::{DesignFilter, DesignSummary};
use model::error::Result;
use model::page::Page;
use model::role::Permission;
use model::search::SearchResults;
use model::team_life::TeamState;
use serde::{Deserialize, Serialize};

use self::filter::{from_query, is_exact};
use self::filters::Filters;
use self::results::{Results, Search};
use self::row::DesignListItem;
use super::new_design::{NewDesign, NewDesignDialog};
use crate::backend;
use crate::components::{Badge, EmptyState, Icon, LiveList, Refetchable, ResourceView, ShowMore, Tone, page_resource};
use crate::live::{PageHint, on_hint};
use crate::pages::frame::Session;
use crate::pages::links;
use crate::pages::params::text_param;

#[component]
pub fn TeamRoute() -> impl IntoView {
    team_page(NewDesign::default())
}

/// The list with "New design" open. Closing the dialog leads to the list's own address.
#[component]
pub fn NewDesignRoute() -> impl IntoView {
    let (slug, query, dialog, navigate) = (text_param("team"), use_query_map(), NewDesign::default(), use_navigate());
    Effect::new(move || dialog.show(slug.get(), query.with(|query| query.get_str("from") == Some("file"))));
    Effect::new(move |was_open: Option<bool>| {
        let is_open = dialog.open.get();
        if was_open == Some(true) && !is_open {
            navigate(&links::designs(&slug.get_untracked()), NavigateOptions { replace: true, ..NavigateOptions::default() });
        }
        is_open
    });
    team_page(dialog)
}

/// The designs by their last change or, if there are words to find, by how well they match.
#[derive(Clone, Serialize, Deserialize)]
enum Listing {
    Designs(DesignFilter, Page<DesignSummary>),
    Results(Search, SearchResults),
}

async fn load(search: Search) -> Result<Listing> {
    if search.filter.search.trim().is_empty() {
        let filter = DesignFilter { search: String::new(), ..search.filter };
        return Ok(Listing::Designs(filter.clone(), backend::call(ListDesigns { team: search.team, filter }).await?));
    }
    Ok(Listing::Results(search.clone(), search.run(None).await?))
}

fn team_page(dialog: NewDesign) -> AnyView {
    provide_context(dialog);
    let slug = text_param("team");
    let query = use_query_map();
    let filter = Memo::new(move |_| query.with(from_query));
    let exact = Memo::new(move |_| query.with(is_exact));
    let first = page_resource(move || Search { team: slug.get(), filter: filter.get(), exact: exact.get() }, load);
    // Retries a failed load when the connection is back.
    on_hint(move |hint| {
        if matches!(hint, PageHint::All) && matches!(first.get_untracked(), Some(Err(_))) {
            first.refetch();
        }
    });
    let spoken = RwSignal::new(String::new());
    let render = move |listing| match listing {
        Listing::Designs(filter, page) => view! { <TeamDesigns slug filter page/> }.into_any(),
        Listing::Results(search, first) => view! { <Results slug search first spoken/> }.into_any(),
    };
    Effect::watch(move || filter.track(), move |(), _, _| spoken.set(String::new()), false);
    view! {
        <Title text="Designs"/>
        <main class="page">
            <header class="head">
                <TeamHeader slug/>
            </header>
            <Filters slug filter exact/>
            <p class="aside" aria-live="polite">{spoken}</p>
            <ResourceView from=first render/>
        </main>
        <NewDesignDialog dialog/>
    }
    .into_any()
}

/// Returns the user's membership of a team.
fn find_membership(me: Me, slug: &str) -> Option<Membership> {
    me.teams.into_iter().find(|team| team.slug == slug)
}

/// Calls `refetch` whenever one of the team's designs may have changed.
fn on_designs_changed(slug: Memo<String>, refetch: impl Fn() + Clone + 'static) {
    let session = expect_context::<Session>();
    on_hint(move |hint| {
        let me = session.me.get_untracked().and_then(Result::ok).flatten();
        let ours = |id| me.and_then(|me| find_membership(me, &slug.get_untracked())).is_some_and(|membership| membership.team.0 == id);
        if matches!(hint, PageHint::All) || matches!(hint, PageHint::Designs { team } if ours(team)) {
            refetch();
        }
    });
}

/// The two ways to create a first design, for users who may write.
#[component]
fn FirstDesignLinks(slug: Memo<String>) -> impl IntoView {
    let (session, dialog) = (expect_context::<Session>(), expect_context::<NewDesign>());
    let show = move || {
        let slug = slug.get();
        Suspend::new(async move {
            let writes = session
                .me()
                .await
                .ok()
                .and_then(|me| find_membership(me, &slug))
                .is_some_and(|membership| membership.role.may(Permission::Write));
            let link = |query: &str, words: &'static str| {
                let (href, open) = (format!("{}{query}", links::new_design(&slug)), dialog.on_click(slug.clone(), !query.is_empty()));
                view! { <a class="button" href=href on:click=open>{words}</a> }.into_any()
            };
            let archive = view! { <a class="button" href=links::import(&slug)>"Import an archive"</a> };
            writes.then(
                || view! { <div class="line">{link("", "Start from a template")} {link("?from=file", "Import Markdown")} {archive}</div> },
            )
        })
    };
    view! { <Transition>{show}</Transition> }
}

/// The title, the links to the team's other pages and, for users who may write, the "New design" button.
#[component]
fn TeamHeader(slug: Memo<String>) -> impl IntoView {
    let (session, dialog) = (expect_context::<Session>(), expect_context::<NewDesign>());
    let show = move || {
        let slug = slug.get();
        Suspend::new(async move {
            let Some(membership) = session.me().await.ok().and_then(|me| find_membership(me, &slug)) else {
                return view! { <h1>"Designs"</h1> }.into_any();
            };
            let button = view! {
                <a class="button primary" href=links::new_design(&slug) on:click=dialog.on_click(slug.clone(), false)>
                    <Icon name="plus"/>
                    "New design"
                </a>
            };
            let state = match membership.state {
                TeamState::Active => None,
                TeamState::Archived => Some("Archived and read-only"),
                TeamState::Deleted => Some("Deleted"),
            };
            let title = format!("Designs in {}", membership.name);
            view! {
                <Title text=title.clone()/>
                <h1>{title}</h1>
                <div class="line">
                    {state.map(|text| view! { <a href=links::team_settings(&slug, "general")><Badge tone=Tone::Warning text/></a> })}
                    {(!membership.is_member).then(|| view! { <span class="small muted">"You are visiting this open team."</span> })}
                    <a class="button" href=links::map(&slug)>"Map"</a>
                    {membership.is_member.then(|| view! {
                        <a class="button" href=links::people(&slug)>"People"</a>
                        <a class="button" href=links::team_settings(&slug, "merging")>"Team settings"</a>
                    })}
                    {membership.role.may(Permission::Write).then_some(button)}
                </div>
            }
            .into_any()
        })
    };
    view! { <Transition>{show}</Transition> }
}

/// The designs that match a filter. Rows keep their elements across updates, so that they lose neither the focus nor a click.
#[component]
fn TeamDesigns(slug: Memo<String>, filter: DesignFilter, page: Page<DesignSummary>) -> impl IntoView {
    let same = |a: &DesignSummary, b: &DesignSummary| a.id == b.id;
    let rows = LiveList::default();
    rows.set_first_page("", page.clone(), same);
    let filter = StoredValue::new(filter);
    let list = move |after| backend::call(ListDesigns { team: slug.get_untracked(), filter: DesignFilter { after, ..filter.get_value() } });
    let first = Refetchable::new(page, move || list(None));
    Effect::watch(move || first.get(), move |page, _, _| rows.set_first_page("", page.clone(), same), false);
    on_designs_changed(slug, move || first.refetch());
    let designs = Memo::new(move |_| rows.get());
    let row = move |initial: DesignSummary| {
        let design =
            Memo::new(move |_| designs.with(|designs| designs.iter().find(|design| same(design, &initial)).unwrap_or(&initial).clone()));
        move || view! { <DesignListItem team=slug.get_untracked() line=design.get()/> }
    };
    let fetch = move |after| Box::pin(list(Some(after))) as _;
    view! {
        <Show when=move || designs.with(|designs| !designs.is_empty()) fallback=move || view! { <NoDesigns slug filter=filter.get_value()/> }>
            <ul class="rows linked card designs">
                <For each=move || designs.get() key=|design| design.id children=row/>
            </ul>
        </Show>
        <ShowMore pages=rows.pages fetch/>
    }
}

#[component]
fn NoDesigns(slug: Memo<String>, filter: DesignFilter) -> impl IntoView {
    if filter == DesignFilter::default() {
        return view! {
            <EmptyState
                icon="layers"
                title="No designs yet"
                text="A design is a document that your team writes, reviews and decides on before the code."
            >
                <FirstDesignLinks slug/>
            </EmptyState>
        }
        .into_any();
    }
    let text = if filter == (DesignFilter { archived: true, ..DesignFilter::default() }) {
        "Nothing is archived."
    } else {
        "No design matches these filters."
    };
    view! {
        <EmptyState icon="search" title="No designs found" text>
            <a class="button" href="?">"Clear filters"</a>
        </EmptyState>
    }
    .into_any()
}
