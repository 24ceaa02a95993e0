//! A team's map: the combined architecture of its accepted designs, centred on the component named in the URL.

use api::maps::GetMap;
use leptos::ev::SubmitEvent;
use leptos::html;
use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::hooks::{use_navigate, use_query_map};
use leptos_router::location::Url;
use model::architecture::ArchitectureLink;
use model::map;
use model::map::MapQuery;
use model::name_list::NameList;

use crate::backend;
use crate::components::{EmptyState, Icon, Notice, ResourceView, Tone, page_resource};
use crate::pages::frame::{TeamFrame, TeamTab};
use crate::pages::links;
use crate::pages::params::text_param;

/// The example shown to teams without a map.
const EXAMPLE: &str = "```architecture
service orders \"Orders API\" owner @payments
database ledger postgres
orders -> ledger sql timeout 500ms
```";

#[component]
pub fn MapRoute() -> impl IntoView {
    let (team, query) = (text_param("team"), use_query_map());
    let param = move |name: &'static str| Memo::new(move |_| query.with(|query| query.get(name)).unwrap_or_default());
    let (component, without, join) = (param("component"), param("without"), param("join"));
    let found = page_resource(
        move || (team.get(), component.get(), without.get().into(), join.get().into()),
        |(team, component, without, join): (_, _, NameList, NameList)| {
            backend::call(GetMap { team, query: MapQuery { component, without, join } })
        },
    );
    let render = move |found: Option<map::MapView>| match found {
        Some(map) => view! { <MapContent team=team.get_untracked() map/> }.into_any(),
        None => view! { <EmptyMap/> }.into_any(),
    };
    view! {
        <TeamFrame tab=TeamTab::Map class="map-page">
            <ComponentSearch team component/>
            <ResourceView from=found render/>
        </TeamFrame>
    }
    .into_any()
}

/// A form, so that it works without scripts.
#[component]
fn ComponentSearch(team: Memo<String>, component: Memo<String>) -> impl IntoView {
    let (input, navigate, query) = (NodeRef::<html::Input>::new(), use_navigate(), use_query_map());
    // What is switched off or joined stays so.
    let kept = move || -> Vec<_> { ["without", "join"].into_iter().filter_map(|name| Some((name, query.read().get(name)?))).collect() };
    let on_submit = move |event: SubmitEvent| {
        event.prevent_default();
        if let Some(input) = input.get_untracked() {
            let address = format!("{}?component={}", links::map(&team.get_untracked()), Url::escape(&input.value()));
            let address =
                untrack(kept).into_iter().fold(address, |address, (name, value)| format!("{address}&{name}={}", Url::escape(&value)));
            navigate(&address, NavigateOptions::default());
        }
    };
    view! {
        <search class="finder">
            <form class="search" method="get" on:submit=on_submit>
                <label for="component" class="aside">"Find a component"</label>
                <Icon name="search"/>
                <input
                    class="input"
                    id="component"
                    name="component"
                    type="search"
                    placeholder="Find a component"
                    autocomplete="off"
                    maxlength="200"
                    value=component.get_untracked()
                    prop:value=move || component.get()
                    node_ref=input
                />
                {move || kept().into_iter().map(|(name, value)| view! { <input type="hidden" name=name value=value/> }).collect_view()}
            </form>
        </search>
    }
    .into_any()
}

#[component]
fn MapContent(team: String, map: map::MapView) -> impl IntoView {
    let map::MapView { heading, says, differences, switches, pictures, lists } = map;
    let switch = |ArchitectureLink { words, href, current }: ArchitectureLink| {
        view! { <a class="chip" href=href data-noscroll="" aria-current=current.then_some("true")>{words}</a> }
    };
    // Focusable, so that keyboard users can enlarge it.
    let picture = |svg: String| view! { <div class="map-picture" role="group" aria-label="Diagram" tabindex="0" inner_html=svg></div> };
    let differences = differences.into_iter().map(|says| view! { <Notice tone=Tone::Warning>{says}</Notice> }).collect_view();
    view! {
        <section class="stack map" aria-labelledby="found">
            <h2 id="found">{heading}</h2>
            {says.into_iter().map(|says| view! { <p>{says}</p> }).collect_view()}
            {differences}
            {(!switches.is_empty())
                .then(|| view! { <div class="chips" role="group" aria-label="Try out">{switches.into_iter().map(switch).collect_view()}</div> })}
            {(!pictures.is_empty()).then(|| view! { <div class="map-pictures wide">{pictures.into_iter().map(picture).collect_view()}</div> })}
            {(!lists.is_empty()).then(|| view! { <div class="pair">{lists.into_iter().map(|found| map_list(&team, found)).collect_view()}</div> })}
        </section>
    }
    .into_any()
}

fn map_list(team: &str, map::MapList { title, rows, others }: map::MapList) -> AnyView {
    let row = |map::MapRow { name, link, says, designs }: map::MapRow| {
        let design = |number: i32| view! { " " <a href=links::design(team, number)>{format!("D-{number}")}</a> };
        view! {
            <li>
                <div class="grow">
                    <a href=link>{name}</a>
                    <p class="muted small">{says} {designs.into_iter().map(design).collect_view()}</p>
                </div>
            </li>
        }
    };
    view! {
        <section class="stack tight" aria-label=title>
            <h3>{title.clone()}</h3>
            <ul class="rows map-list">{rows.into_iter().map(row).collect_view()}</ul>
            {(others > 0).then(|| view! { <p class="muted small">{format!("and {others} more")}</p> })}
        </section>
    }
    .into_any()
}

#[component]
fn EmptyMap() -> impl IntoView {
    view! {
        <EmptyState
            icon="network"
            title="No accepted architecture yet"
            text="Describe components and their dependencies in a block like this. The map combines them from all accepted designs."
        >
            <pre class="map-example card padded">{EXAMPLE}</pre>
            <div class="line">
                <a class="button" href="/help/architecture">"Read the guide"</a>
                <a class="button" href="/help/architecture-sample">"See a full example"</a>
            </div>
        </EmptyState>
    }
    .into_any()
}
