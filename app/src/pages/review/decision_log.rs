//! Decisions: the log across one's teams, which opens with a chart.

mod chart;
mod entry;

use api::decision_log::{GetDecisionChart, GetDecisionLog};
use leptos::prelude::*;
use leptos_meta::Title;
use leptos_router::hooks::use_query_map;
use model::decision_log::{DecisionChart, LogEntry};
use model::page::Page;

use self::chart::WeeklyChart;
use self::entry::LogRow;
use crate::backend;
use crate::components::{EmptyState, ResourceView, page_resource};

/// Older pages have addresses of their own, so that they can be read without scripts.
#[component]
pub fn DecisionLog() -> impl IntoView {
    let query = use_query_map();
    let from = page_resource(
        move || query.with(|query| query.get("after")),
        |after: Option<String>| async move {
            let chart = if after.is_none() { Some(backend::call(GetDecisionChart {}).await?) } else { None };
            Ok((chart, backend::call(GetDecisionLog { after }).await?))
        },
    );
    view! {
        <Title text="Decisions"/>
        <main class="page narrow stack decision-log">
            <header class="head"><h1>"Decisions"</h1></header>
            <ResourceView from render=log/>
        </main>
    }
}

fn log((chart, page): (Option<DecisionChart>, Page<LogEntry>)) -> AnyView {
    let is_first = chart.is_some();
    if is_first && page.items.is_empty() {
        let text = "When one of your teams accepts, rejects or defers a design, the decision and its reason appear here.";
        return view! { <EmptyState icon="scale" title="No decisions yet" text/> }.into_any();
    }
    view! {
        {chart.map(|chart| view! { <WeeklyChart chart/> })}
        <ul class="rows linked card" aria-label="Decisions">{page.items.into_iter().map(|entry| view! { <LogRow entry/> }).collect_view()}</ul>
        <div class="line more">
            {(!is_first).then(|| view! { <a class="button" href="/decisions">"Newest decisions"</a> })}
            {page.next.map(|next| view! { <a class="button" href=format!("/decisions?after={next}")>"Older decisions"</a> })}
        </div>
    }
    .into_any()
}
