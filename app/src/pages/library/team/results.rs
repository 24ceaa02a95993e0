//! All results of a search in a team, best first.

use api::search::SearchDesigns;
use leptos::prelude::*;
use model::design::DesignFilter;
use model::error::Result;
use model::page::Page;
use model::search::{Correction, SearchResult, SearchResults};
use serde::{Deserialize, Serialize};

use super::filter::{EXACT, to_query};
use super::on_designs_changed;
use super::result_row::{ResultRow, row_key};
use crate::backend;
use crate::components::{EmptyState, LiveList, Refetchable, ShowMore};

/// What the address asks for.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct Search {
    pub team: String,
    pub filter: DesignFilter,
    /// Whether the user has undone a correction.
    pub exact: bool,
}

impl Search {
    pub async fn run(self, after: Option<String>) -> Result<SearchResults> {
        backend::call(SearchDesigns { team: self.team, filter: DesignFilter { after, ..self.filter }, exact: self.exact }).await
    }
}

fn to_page(results: SearchResults) -> Page<SearchResult> {
    Page { items: results.items, next: results.next }
}

/// Rows keep their elements across updates, so that they lose neither the focus nor a click.
#[component]
pub(super) fn Results(
    slug: Memo<String>,
    search: Search,
    first: SearchResults,
    /// Receives what screen readers should hear.
    spoken: RwSignal<String>,
) -> impl IntoView {
    let same = |a: &SearchResult, b: &SearchResult| (&a.link, &a.title_html) == (&b.link, &b.title_html);
    let (search, rows) = (StoredValue::new(search), LiveList::default());
    rows.set_first_page("", to_page(first.clone()), same);
    let first = Refetchable::new(first, move || search.get_value().run(None));
    Effect::watch(move || first.get(), move |results, _, _| rows.set_first_page("", to_page(results.clone()), same), false);
    on_designs_changed(slug, move || first.refetch());
    let total = Memo::new(move |_| first.with(|results| results.total));
    let corrections = Memo::new(move |_| first.with(|results| results.corrections.clone()));
    let count = move || format!("{} result{}", total.get(), if total.get() == 1 { "" } else { "s" });
    Effect::new(move || {
        let used = corrections.with(|all| join(all, |one| &one.used));
        spoken.set(if used.is_empty() { count() } else { format!("{} for {used}", count()) });
    });
    let filter = move || search.with_value(|search| search.filter.clone());
    let fetch = move |after| {
        let answer = search.get_value().run(Some(after));
        Box::pin(async move { answer.await.map(to_page) }) as _
    };
    view! {
        <Show when=move || total.get() != 0 fallback=move || nothing_found(&filter())>
            <p class="tally"><b>{count}</b> " " {move || corrections.with(|all| correction_note(all, &filter()))}</p>
            <ul class="rows linked results" aria-label="Results">
                <For each=move || rows.get() key=row_key let(result)><ResultRow result/></For>
            </ul>
        </Show>
        <ShowMore pages=rows.pages fetch/>
    }
    .into_any()
}

fn join(corrections: &[Correction], word: fn(&Correction) -> &String) -> String {
    corrections.iter().map(|one| word(one).as_str()).collect::<Vec<_>>().join(", ")
}

/// Names the corrected words, with a link that undoes the correction.
fn correction_note(corrections: &[Correction], filter: &DesignFilter) -> AnyView {
    if corrections.is_empty() {
        return ().into_any();
    }
    let (used, undo) = (join(corrections, |one| &one.used), format!("Search for “{}”", join(corrections, |one| &one.typed)));
    let href = format!("{}{EXACT}", to_query(filter));
    view! { <span>"Showing results for " <b>{used}</b> ". " <a href=href>{undo}</a></span> }.into_any()
}

fn nothing_found(filter: &DesignFilter) -> AnyView {
    let unfiltered = DesignFilter { search: filter.search.clone(), ..DesignFilter::default() };
    let title = format!("Nothing found for “{}”", filter.search.trim());
    if *filter == unfiltered {
        return view! { <EmptyState icon="search" title text="Try other words, or look among the archived designs."/> }.into_any();
    }
    let href = to_query(&unfiltered);
    view! {
        <EmptyState icon="search" title text="Try other words, or search without the filters.">
            <a class="button" href=href>"Clear filters"</a>
        </EmptyState>
    }
    .into_any()
}
