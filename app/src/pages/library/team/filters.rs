//! The search field and the filters. Without scripts they are a form and links; with scripts the list updates as the user types.

use std::time::Duration;

use leptos::ev::{KeyboardEvent, SubmitEvent};
use leptos::html;
use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::hooks::use_navigate;
use model::design::{DesignFilter, DesignState};
use model::proposal::ProposalState;

use super::filter::{EXACT, to_query};
use crate::components::{Icon, focus_first};

/// Short enough to feel immediate, long enough that a word typed in one go is one request.
const SEARCH_DEBOUNCE: Duration = Duration::from_millis(180);

#[component]
pub fn Filters(slug: Memo<String>, filter: Memo<DesignFilter>, exact: Memo<bool>) -> impl IntoView {
    view! {
        <search class="filters">
            <SearchField slug filter/>
            <FilterChips filter exact/>
        </search>
    }
}

#[component]
fn SearchField(slug: Memo<String>, filter: Memo<DesignFilter>) -> impl IntoView {
    let input = NodeRef::<html::Input>::new();
    let navigate = use_navigate();
    let apply = move || {
        let Some(input) = input.get_untracked() else { return };
        let new_filter = DesignFilter { search: input.value(), ..filter.get_untracked() };
        let address = format!("/teams/{}{}", slug.get_untracked(), to_query(&new_filter));
        // Replaces the history entry, so that Back leaves the search instead of removing a letter.
        navigate(&address, NavigateOptions { replace: true, scroll: false, ..NavigateOptions::default() });
    };
    let pending = StoredValue::new(None::<TimeoutHandle>);
    let on_input = {
        let apply = apply.clone();
        move |_| {
            if let Some(earlier) = pending.get_value() {
                earlier.clear();
            }
            pending.set_value(set_timeout_with_handle(apply.clone(), SEARCH_DEBOUNCE).ok());
        }
    };
    on_cleanup(move || {
        if let Some(Some(earlier)) = pending.try_get_value() {
            earlier.clear();
        }
    });
    // Follows the URL (links, Back), except while the user is typing.
    Effect::new(move || {
        let search = filter.with(|filter| filter.search.clone());
        if let Some(input) = input.get()
            && document().active_element().as_ref() != Some(input.as_ref())
        {
            input.set_value(&search);
        }
    });
    let on_submit = move |event: SubmitEvent| {
        event.prevent_default();
        apply();
    };
    view! {
        <form class="search" method="get" on:submit=on_submit>
            <label for="search" class="aside">"Search designs"</label>
            <Icon name="search"/>
            <input
                class="input"
                id="search"
                name="q"
                type="search"
                placeholder="Search designs, decisions and comments"
                autocomplete="off"
                maxlength="200"
                value=filter.get_untracked().search
                node_ref=input
                on:input=on_input
                on:keydown=move |event| step_to_list(&event)
            />
            {move || hidden_filter_fields(&filter.get())}
        </form>
    }
}

fn step_to_list(event: &KeyboardEvent) {
    if event.key() == "ArrowDown" && !event.is_composing() {
        event.prevent_default();
        focus_first("main .rows .open");
    }
}

/// Renders the other filters as hidden fields, for the form without scripts.
fn hidden_filter_fields(filter: &DesignFilter) -> impl IntoView + use<> {
    let hidden =
        |name: &'static str, value: Option<&str>| value.map(|value| view! { <input type="hidden" name=name value=value.to_owned()/> });
    (
        hidden("state", filter.state.map(DesignState::as_str)),
        hidden("proposal", filter.proposal.map(ProposalState::as_str)),
        hidden("label", filter.label.as_deref()),
        hidden("mine", filter.mine.then_some("1")),
        hidden("overdue", filter.overdue.then_some("1")),
        hidden("archived", filter.archived.then_some("1")),
    )
}

#[component]
fn FilterChips(filter: Memo<DesignFilter>, exact: Memo<bool>) -> impl IntoView {
    let address = move |filter: &DesignFilter| to_query(filter) + if exact.get() { EXACT } else { "" };
    let chip = move |caption: &'static str, toggled: fn(&mut DesignFilter) -> bool| {
        // `toggled` both toggles the filter and returns whether it was set.
        let (on, href) = {
            let mut other = filter.get();
            (toggled(&mut other), address(&other))
        };
        view! {
            <a class="chip" href=href aria-current=on.then_some("true")>
                {on.then(|| view! { <Icon name="check"/> })}
                {caption}
            </a>
        }
    };
    // A label filter is added from a design's label, and can only be removed here.
    let labelled = move || {
        let DesignFilter { label, .. } = filter.get();
        let without = address(&DesignFilter { label: None, ..filter.get() });
        label.map(|label| view! { <a class="chip" href=without aria-current="true"><Icon name="check"/>{format!("#{label}")}</a> })
    };
    view! {
        <div class="chips" role="group" aria-label="Filters">
            {move || chip("Mine", |filter| flip(&mut filter.mine))}
            {move || chip("In review", |filter| toggle(&mut filter.proposal, ProposalState::InReview))}
            {move || chip("Draft", |filter| toggle(&mut filter.proposal, ProposalState::Draft))}
            {move || chip("Not merged", |filter| toggle(&mut filter.state, DesignState::Proposed))}
            {move || chip("Accepted", |filter| toggle(&mut filter.state, DesignState::Accepted))}
            {move || chip("Re-check overdue", |filter| flip(&mut filter.overdue))}
            {move || chip("Archived", |filter| flip(&mut filter.archived))}
            {labelled}
        </div>
    }
}

/// Sets a choice, or clears it if it is already set. Returns whether it was set.
fn toggle<T: PartialEq>(choice: &mut Option<T>, to: T) -> bool {
    let was = choice.as_ref() == Some(&to);
    *choice = (!was).then_some(to);
    was
}

/// Inverts a flag and returns its previous value.
fn flip(on: &mut bool) -> bool {
    std::mem::replace(on, !*on)
}
