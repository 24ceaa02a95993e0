//! The inbox, with the lists Your turn, Waiting for others, Watching and Done, each at its own URL.

mod action;
mod item;

use api::inboxes::GetInbox;
use leptos::prelude::*;
use leptos_meta::Title;
use leptos_router::hooks::use_query_map;
use model::inbox::{InboxItem, InboxList};
use model::page::Page;

use self::item::InboxItemRow;
use crate::backend;
use crate::components::{EmptyState, LiveList, Refetchable, ResourceView, ShowMore, Tabs, page_resource};
use crate::live::{PageHint, on_hint};

#[component]
pub fn Inbox() -> impl IntoView {
    let query = use_query_map();
    let list = Memo::new(move |_| query.with(|query| query.get("list")).and_then(|word| word.parse().ok()).unwrap_or_default());
    let first = page_resource(
        move || list.get(),
        |list: InboxList| async move { backend::call(GetInbox { list, after: None }).await.map(|page| (list, page)) },
    );
    let tab = move |other: InboxList| {
        view! { <a href=list_url(other) aria-current=move || (list.get() == other).then_some("page")>{other.name()}</a> }
    };
    view! {
        <Title text="Inbox"/>
        <main class="page narrow inbox">
            <header class="head"><h1>"Inbox"</h1></header>
            <Tabs label="Lists">{InboxList::ALL.map(tab).into_iter().collect_view()}</Tabs>
            <ResourceView from=first render=move |(list, page)| view! { <InboxItems list page/> }.into_any()/>
        </main>
    }
}

/// Returns a list's URL. "Your turn" is the home page.
fn list_url(list: InboxList) -> String {
    match list {
        InboxList::Turn => "/".into(),
        list => format!("/?list={}", list.as_str()),
    }
}

/// A list that updates live.
#[component]
fn InboxItems(list: InboxList, page: Page<InboxItem>) -> impl IntoView {
    let rows = LiveList::default();
    rows.set_first_page("", page.clone(), is_same_item);
    let first = Refetchable::new(page, move || backend::call(GetInbox { list, after: None }));
    on_hint(move |hint| {
        // Changes to the Waiting list arrive as proposal hints, which go to the whole team.
        if matches!(hint, PageHint::Inbox | PageHint::All) || (list == InboxList::Waiting && matches!(hint, PageHint::Proposal { .. })) {
            first.refetch();
        }
    });
    Effect::watch(move || first.get(), move |page, _, _| rows.set_first_page("", page.clone(), is_same_item), false);
    let moved = Callback::new(move |id| rows.remove(|row: &InboxItem| row.id == Some(id)));
    // Includes the list's name, so that rows are never reused across lists.
    let key = move |item: &InboxItem| {
        let id = item.id.map(|id| id.to_string()).unwrap_or_default();
        format!("{} {id} {} {}", list.as_str(), item.link, item.at.unix_timestamp_nanos())
    };
    let fetch = move |after| Box::pin(backend::call(GetInbox { list, after: Some(after) })) as _;
    let none = Memo::new(move |_| rows.get().is_empty());
    view! {
        {move || none.get().then(|| view! { <EmptyInbox list/> })}
        <ul class="rows linked card" hidden=move || none.get() aria-label=list.name()>
            <For each=move || rows.get() key=key let(item)>
                <InboxItemRow item list moved/>
            </For>
        </ul>
        <ShowMore pages=rows.pages fetch/>
    }
    .into_any()
}

fn is_same_item(a: &InboxItem, b: &InboxItem) -> bool {
    (a.id, &a.link) == (b.id, &b.link)
}

#[component]
fn EmptyInbox(list: InboxList) -> impl IntoView {
    let (icon, title, text) = match list {
        InboxList::Turn => {
            ("inbox", "Nothing needs you right now", "Review requests, replies, mentions and reviews of your proposals appear here.")
        }
        InboxList::Waiting => (
            "clock",
            "You are not waiting for anyone",
            "Your proposals in review appear here until every requested reviewer has reviewed the newest revision.",
        ),
        InboxList::Watching => (
            "eye",
            "You are not watching anything",
            "Choose Watch in a proposal’s checks or on its design’s page to see its latest activity here.",
        ),
        InboxList::Done => ("circle-check", "Nothing done yet", "Items you finish or mark as done appear here. You can restore them."),
    };
    view! { <EmptyState icon title text/> }
}
