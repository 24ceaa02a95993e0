//! The rows that an address asks for, kept current.

use api::designs::BrowseDesigns;
use leptos::prelude::*;
use leptos_router::hooks::use_query_map;
use model::error::Result;
use model::listing::{ListedRow, Listing};
use model::search::{Incomplete, IncompleteReason};

use super::empty::nothing_listed;
use super::filter::is_filtered;
use super::row::listed_row;
use super::tally::{Tally, count, join};
use crate::backend;
use crate::components::{IncompleteNotice, LiveList, LiveRows, Refetchable, ShowMore, with_param};
use crate::live::{PageHint, on_hint};
use crate::pages::frame::Session;

#[component]
pub(super) fn DesignList(
    request: BrowseDesigns,
    first: Listing,
    /// Receives what screen readers should hear.
    spoken: RwSignal<String>,
) -> impl IntoView {
    let (team, query, address) = (request.team.clone(), request.query.clone(), use_query_map());
    let (same, list) = (|a: &ListedRow, b: &ListedRow| a.key == b.key, LiveList::default());
    list.set_first_page("", first.page.clone(), same);
    let next = first.page.next.as_ref().map(|next| address.with_untracked(|address| with_param(address, "after", next)));
    let said = if query.has_words() || is_filtered(&query) { say(&first, query.has_words()) } else { String::new() };
    Effect::new(move || spoken.set(said.clone()));
    let request = StoredValue::new(request);
    let listing = Refetchable::new(first, move || backend::call(request.get_value()));
    Effect::watch(
        move || listing.with(|listing| listing.page.clone()),
        move |page, _, _| list.set_first_page("", page.clone(), same),
        false,
    );
    on_designs_changed(team.clone(), move || listing.refetch());
    // A later page can stop at a limit that the first did not reach.
    let later = RwSignal::new(None::<Incomplete>);
    let fetch = move |after| {
        let mut request = request.get_value();
        request.query.filter.after = Some(after);
        Box::pin(async move {
            backend::call(request).await.map(|listing| {
                later.try_set(listing.incomplete.filter(|incomplete| incomplete.reason == IncompleteReason::Limit));
                listing.page
            })
        }) as _
    };
    let incomplete = Memo::new(move |_| listing.with(|listing| listing.incomplete.clone()));
    let rows = Memo::new(move |_| list.get());
    let is_empty = Memo::new(move |_| rows.with(Vec::is_empty).then(|| listing.with(|listing| listing.has_designs)));
    let (label, class) = if query.has_words() { ("Results", "results") } else { ("Designs", "designs") };
    let key: fn(&ListedRow) -> String = |row| row.key.clone();
    let asked = query.clone();
    let body = move || match is_empty.get() {
        Some(has_designs) => nothing_listed(&team, &asked, has_designs),
        None => view! { <LiveRows label class rows key row=listed_row/> }.into_any(),
    };
    view! {
        <Tally query listing/>
        {move || incomplete.get().map(|incomplete| view! { <IncompleteNotice incomplete/> })}
        {body}
        {move || later.get().filter(|later| incomplete.get().as_ref() != Some(later)).map(|incomplete| view! { <IncompleteNotice incomplete/> })}
        <ShowMore pages=list.pages fetch/>
        {next.map(|href| view! { <p class="more unscripted"><a class="button" href=href>"Next page"</a></p> })}
    }
    .into_any()
}

fn say(listing: &Listing, is_search: bool) -> String {
    let (count, used) = (count(listing.total, is_search), join(&listing.corrections, |one| &one.used));
    let found = if used.is_empty() { count } else { format!("{count} for {used}") };
    match &listing.incomplete {
        Some(incomplete) => format!("{found}. {}", incomplete.message),
        None => found,
    }
}

/// Calls `refetch` whenever one of the team's designs may have changed.
fn on_designs_changed(slug: String, refetch: impl Fn() + Clone + 'static) {
    let session = expect_context::<Session>();
    on_hint(move |hint| {
        let me = session.me.get_untracked().and_then(Result::ok).flatten();
        let is_ours = |id| me.is_some_and(|me| me.teams.iter().any(|team| team.slug == slug && team.team.0 == id));
        if matches!(hint, PageHint::All | PageHint::Access) || matches!(hint, PageHint::Designs { team } if is_ours(team)) {
            refetch();
        }
    });
}
