//! The line above the list: its count, the filters that are set, and the menus that filter and sort. Every choice is a link.

use leptos::prelude::*;
use leptos_router::hooks::use_query_map;
use model::design::DesignFilter;
use model::listing::{ListQuery, Listing, Sort, StatusFilter};
use model::proposal::ProposalState;
use model::search::Correction;

use crate::components::{Icon, QueryLink, Refetchable, with_param};

#[component]
pub(super) fn Tally(query: ListQuery, listing: Refetchable<Listing>) -> impl IntoView {
    let is_search = query.has_words();
    let corrections = Memo::new(move |_| listing.with(|listing| listing.corrections.clone()));
    view! {
        <div class="tally">
            <div class="counted">
                <b>{move || count(listing.with(|listing| listing.total), is_search)}</b>
                {move || corrections.with(|all| correction_note(all))}
                {set_filters(&query)}
            </div>
            <div class="end">{filter_menu(&query.filter, listing)} {sort_menu(query.sort, is_search)}</div>
        </div>
    }
    .into_any()
}

pub(super) fn count(total: u32, is_search: bool) -> String {
    let thousands = if total < 1000 { total.to_string() } else { format!("{},{:03}", total / 1000, total % 1000) };
    format!("{thousands} {}{}", if is_search { "result" } else { "design" }, if total == 1 { "" } else { "s" })
}

pub(super) fn join(corrections: &[Correction], word: fn(&Correction) -> &String) -> String {
    corrections.iter().map(|one| word(one).as_str()).collect::<Vec<_>>().join(", ")
}

pub(super) fn status_links() -> AnyView {
    let all = [("", "All")].into_iter().chain(StatusFilter::ALL.map(|status| (status.as_str(), status.label())));
    all.map(|(value, label)| view! { <QueryLink name="status" value>{label}</QueryLink> }).collect_view().into_any()
}

/// Returns the address with one parameter changed.
fn address_with(name: &'static str, value: String) -> impl Fn() -> String + Send + 'static {
    let address = use_query_map();
    move || address.with(|address| with_param(address, name, &value))
}

/// Names the corrected words, with a link that undoes the correction.
fn correction_note(corrections: &[Correction]) -> AnyView {
    if corrections.is_empty() {
        return ().into_any();
    }
    let (used, undo) = (join(corrections, |one| &one.used), format!("Search for “{}”", join(corrections, |one| &one.typed)));
    view! { <span>"Showing results for " <b>{used}</b> ". " <a href=address_with("exact", "1".into())>{undo}</a></span> }.into_any()
}

/// Shows what the closed menu would hide. A click removes the filter.
fn set_filters(ListQuery { filter, status, .. }: &ListQuery) -> AnyView {
    let proposal = |state| if state == ProposalState::Draft { "Newest proposal is a draft" } else { "Newest proposal in review" };
    let set = [
        ("status", status.map(|status| status.label().to_owned())),
        ("mine", filter.mine.then(|| "Mine".to_owned())),
        ("label", filter.label.as_ref().map(|label| format!("#{label}"))),
        ("overdue", filter.overdue.then(|| "Re-check overdue".to_owned())),
        ("archived", filter.archived.then(|| "Archived".to_owned())),
        ("state", filter.state.map(|state| format!("State: {}", state.as_str()))),
        ("proposal", filter.proposal.map(|state| proposal(state).to_owned())),
    ];
    let chip = |(name, label): (&'static str, Option<String>)| {
        let label = label?;
        let (class, spoken) = (format!("chip set-{name}"), format!("Remove the filter {label}"));
        Some(
            view! { <a class=class href=address_with(name, String::new()) aria-label=spoken data-noscroll="">{label} <Icon name="x"/></a> },
        )
    };
    set.into_iter().filter_map(chip).collect_view().into_any()
}

fn filter_menu(filter: &DesignFilter, listing: Refetchable<Listing>) -> AnyView {
    let toggle = |name, label: &str, is_set: bool| choice(name, if is_set { "" } else { "1" }, label.to_owned(), is_set);
    let (chosen, labels) = (filter.label.clone(), Memo::new(move |_| listing.with(|listing| listing.labels.clone())));
    let labels = move || {
        let label = |label: String| {
            let is_set = chosen.as_ref() == Some(&label);
            choice("label", if is_set { "" } else { &label }, format!("#{label}"), is_set)
        };
        let links: Vec<AnyView> = labels.get().into_iter().map(label).collect();
        (!links.is_empty()).then(|| view! { <hr/> {links} })
    };
    let (mine, overdue) = (toggle("mine", "Mine", filter.mine), toggle("overdue", "Re-check overdue", filter.overdue));
    let archived = toggle("archived", "Archived", filter.archived);
    view! {
        <button type="button" class="button quiet" popovertarget="filter-menu">"Filter" <Icon name="chevron-down"/></button>
        <div class="menu choices" id="filter-menu" popover="auto" role="group" aria-label="Filter">
            <div class="statuses">{status_links()} <hr/></div>
            {mine} {overdue} {archived} {labels}
        </div>
    }
    .into_any()
}

fn sort_menu(chosen: Option<Sort>, is_search: bool) -> AnyView {
    let usual = (!is_search).then(Sort::default);
    let (chosen, label) = (chosen.or(usual), |sort: Option<Sort>| sort.map_or("Best match", Sort::label));
    let offered = is_search.then_some(None).into_iter().chain(Sort::ALL.map(Some));
    let link = |sort: Option<Sort>| {
        choice("sort", sort.filter(|_| sort != usual).map_or("", Sort::as_str), label(sort).to_owned(), sort == chosen)
    };
    let (links, shown) = (offered.map(link).collect_view(), label(chosen));
    view! {
        <button type="button" class="button quiet" popovertarget="sort-menu">
            <span class="aside">"Sort by: "</span> {shown} <Icon name="chevron-down"/>
        </button>
        <div class="menu choices" id="sort-menu" popover="auto" role="group" aria-label="Sort by">{links}</div>
    }
    .into_any()
}

fn choice(name: &'static str, value: &str, label: String, is_set: bool) -> AnyView {
    let href = address_with(name, value.to_owned());
    view! { <a href=href aria-current=is_set.then_some("true") data-noscroll="">{label}</a> }.into_any()
}
