//! Decisions: a team's tab, and the same list across all of one's teams.

mod chart;
mod row;

use api::decision_log::ListDecisionRows;
use leptos::prelude::*;
use leptos_router::hooks::use_query_map;
use model::decision_log::{DecisionFilter, DecisionList};

use self::chart::weekly_chart;
use self::row::decision_row;
use crate::backend;
use crate::components::{
    EmptyState, IncompleteNotice, Pagination, QueryLink, ResourceView, Rows, SearchField, ShowMore, page_resource, with_param,
};
use crate::pages::frame::{PageFrame, TeamFrame, TeamTab};
use crate::pages::links;
use crate::pages::params::text_param;

#[component]
pub fn DecisionLog() -> impl IntoView {
    view! { <PageFrame title="Decisions"><Decisions team=None/></PageFrame> }.into_any()
}

#[component]
pub fn TeamDecisions() -> impl IntoView {
    let team = Some(text_param("team"));
    view! { <TeamFrame tab=TeamTab::Decisions><Decisions team/></TeamFrame> }.into_any()
}

/// The team's slug, the words, the status and the cursor.
type Request = (Option<String>, String, Option<DecisionFilter>, Option<String>);

#[component]
fn Decisions(team: Option<Memo<String>>) -> impl IntoView {
    let query = use_query_map();
    let request = move || -> Request {
        let query = query.get();
        let status = DecisionFilter::ALL.into_iter().find(|status| query.get_str("status") == Some(status.as_str()));
        (team.map(|team| team.get()), query.get("q").unwrap_or_default(), status, query.get("after").filter(|after| !after.is_empty()))
    };
    let from = page_resource(request, |request: Request| async move {
        let (team, search, status, after) = request.clone();
        Ok((request, backend::call(ListDecisionRows { team, search, status, after }).await?))
    });
    // It outlives the list, so that the table stays open during a search.
    let is_table_open = RwSignal::new(false);
    let render = move |(request, list): (Request, DecisionList)| {
        let notice = list.incomplete.clone().map(|incomplete| view! { <IncompleteNotice incomplete/> });
        view! { {notice} <Listing request list is_table_open/> }.into_any()
    };
    view! {
        <div class="decision-log">
            <search class="finder">
                <SearchField label="Search the decisions" placeholder="Search the decisions"/>
                <nav class="segments" aria-label="Status">
                    <QueryLink name="status" value="">"All"</QueryLink>
                    <QueryLink name="status" value="accepted">"Accepted"</QueryLink>
                    <QueryLink name="status" value="rejected">"Rejected"</QueryLink>
                    <QueryLink name="status" value="superseded">"Superseded"</QueryLink>
                </nav>
            </search>
            <ResourceView from render/>
        </div>
    }
    .into_any()
}

#[component]
fn Listing(request: Request, list: DecisionList, is_table_open: RwSignal<bool>) -> impl IntoView {
    let DecisionList { page, total, chart, .. } = list;
    if total == 0 {
        return nothing(request);
    }
    let query = use_query_map().get_untracked();
    let newest = request.3.is_some().then(|| view! { <a class="end" href=with_param(&query, "after", "")>"Back to the newest"</a> });
    // Without scripts, older decisions have a page of their own.
    let older = page
        .next
        .as_ref()
        .map(|next| view! { <p class="older"><a class="button" href=with_param(&query, "after", next)>"Older decisions"</a></p> });
    let (pages, request) = (Pagination::after(page.next), StoredValue::new(request));
    let fetch = move |after: String| {
        let (team, search, status, _) = request.get_value();
        Box::pin(async move { backend::call(ListDecisionRows { team, search, status, after: Some(after) }).await.map(|list| list.page) })
            as _
    };
    view! {
        <div class="tally">
            <b role="status">{if total == 1 { "1 decision".to_owned() } else { format!("{total} decisions") }}</b>
            {newest}
            {chart.map(|chart| weekly_chart(chart, is_table_open))}
        </div>
        <Rows label="Decisions" class="tall">
            {page.items.into_iter().map(decision_row).collect_view()}
            {move || pages.more.get().into_iter().map(decision_row).collect_view()}
        </Rows>
        <ShowMore pages fetch/>
        {older}
    }
    .into_any()
}

fn nothing((team, search, status, _): Request) -> AnyView {
    let search = search.trim();
    if search.is_empty() && status.is_none() {
        let text = "Decisions appear here after a merge or a rejection.";
        return view! { <EmptyState icon="scale" title="No decisions yet" text/> }.into_any();
    }
    let title = match status {
        Some(status) if search.is_empty() => format!("No {} decisions", status.as_str()),
        _ => format!("Nothing found for “{search}”"),
    };
    let text = if search.is_empty() { "Try another status." } else { "This list searches titles, summaries, numbers and authors." };
    let texts = team.filter(|_| !search.is_empty()).map(|team| links::search(&team, search));
    let cleared = status.map(|_| with_param(&use_query_map().get_untracked(), "status", ""));
    view! {
        <EmptyState icon="search" title text>
            <div class="line">
                {cleared.map(|href| view! { <a class="button" href=href>"Clear filters"</a> })}
                {texts.map(|href| view! { <a class="button" href=href>"Search the whole texts"</a> })}
            </div>
        </EmptyState>
    }
    .into_any()
}
