//! A design's history: everything that happened to it, newest first.

use api::designs::GetHistory;
use leptos::prelude::*;
use leptos_meta::Title;
use model::design::HistoryEntry;
use model::page::Page;
use model::sentence::list_names;

use crate::backend;
use crate::components::{PageResource, Pagination, ResourceView, ShowMore, Timestamp, author_mark, page_resource};
use crate::pages::frame::{DesignName, TeamCrumb};
use crate::pages::links;
use crate::pages::params::{number_param, text_param};

type HistoryData = (String, i32, Page<HistoryEntry>);

#[component]
pub fn DesignHistory() -> impl IntoView {
    let (team, number) = (text_param("team"), number_param("number"));
    let first: PageResource<HistoryData> = page_resource(
        move || (team.get(), number.get()),
        |(team, number)| async move {
            let page = backend::call(GetHistory { team: team.clone(), number, after: None }).await?;
            Ok((team, number, page))
        },
    );
    view! {
        <main class="page framed sheet">
            <ResourceView page=true from=first render=|(team, number, page): HistoryData| view! { <HistoryList team number page/> }.into_any()/>
        </main>
    }
    .into_any()
}

#[component]
fn HistoryList(team: String, number: i32, page: Page<HistoryEntry>) -> impl IntoView {
    let pages = Pagination::after(page.next);
    let (slug, back) = (team.clone(), links::design(&team, number));
    let team = StoredValue::new(team);
    let fetch = move |after: String| {
        let team = team.get_value();
        Box::pin(backend::call(GetHistory { team, number, after: Some(after) })) as _
    };
    view! {
        <Title text=format!("History of D-{number}")/>
        <header class="head">
            <h1>"History of " <DesignName team=team.get_value() number/></h1>
            <nav class="crumbs" aria-label="Breadcrumb">
                <TeamCrumb slug=slug/>
                <a href=back><DesignName team=team.get_value() number/></a>
                <span>"History"</span>
            </nav>
        </header>
        <ol class="history">
            {page.items.into_iter().map(entry).collect_view()}
            {move || pages.more.get().into_iter().map(entry).collect_view()}
        </ol>
        <ShowMore pages fetch/>
    }
    .into_any()
}

fn entry(HistoryEntry { who, what, link, timeline, at }: HistoryEntry) -> impl IntoView {
    let mark = author_mark(who.clone());
    let who = who.map_or_else(|| "Quorum".to_owned(), |who| list_names([&who]));
    let what = match link {
        Some(link) => view! { <a href=link>{what}</a> }.into_any(),
        None => view! { <span>{what}</span> }.into_any(),
    };
    view! {
        <li>
            <span class="row-mark">{mark}</span>
            <p><strong>{who}</strong> " " {what}</p>
            <span class="muted small">{timeline.map(|link| view! { <a href=link>"Timeline"</a> })} " " <Timestamp at/></span>
        </li>
    }
}
