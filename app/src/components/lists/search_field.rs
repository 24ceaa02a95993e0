//! The field that searches a list. Its words are `q` in the address; with scripts the list updates as the user types.

use std::time::Duration;

use leptos::ev::{KeyboardEvent, SubmitEvent};
use leptos::html;
use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::hooks::{use_location, use_navigate, use_query_map};
use leptos_router::params::ParamsMap;

use super::query::with_param;
use crate::components::{Icon, focus_first};

/// Short enough to feel immediate, long enough that a word typed in one go is one request.
const SEARCH_DEBOUNCE: Duration = Duration::from_millis(180);

#[component]
pub fn SearchField(
    /// The accessible name.
    label: &'static str,
    placeholder: &'static str,
) -> impl IntoView {
    let (input, query) = (NodeRef::<html::Input>::new(), use_query_map());
    let words = Memo::new(move |_| query.with(|query| query.get("q")).unwrap_or_default());
    let search = searcher(input, query);
    let (on_input, on_submit) = (search.clone(), search);
    // Follows the address (links, Back), except while the user is typing.
    Effect::new(move || {
        let words = words.get();
        if let Some(input) = input.get()
            && document().active_element().as_ref() != Some(input.as_ref())
        {
            input.set_value(&words);
        }
    });
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        on_submit(Duration::ZERO);
    };
    let hidden =
        |(name, value): (std::borrow::Cow<'static, str>, String)| view! { <input type="hidden" name=name.into_owned() value=value/> };
    view! {
        <form class="search" method="get" on:submit=submit>
            <label for="search" class="aside">{label}</label>
            <Icon name="search"/>
            <input
                class="input"
                id="search"
                name="q"
                type="search"
                placeholder=placeholder
                autocomplete="off"
                maxlength="200"
                value=words.get_untracked()
                node_ref=input
                on:input=move |_| on_input(SEARCH_DEBOUNCE)
                on:keydown=move |event| step_to_list(&event)
            />
            {move || without_words(query.get()).into_iter().map(hidden).collect_view()}
        </form>
    }
    .into_any()
}

/// Returns the function that puts the field's words into the address after a delay.
fn searcher(input: NodeRef<html::Input>, query: Memo<ParamsMap>) -> impl Fn(Duration) + Clone + 'static {
    let (navigate, path) = (use_navigate(), use_location().pathname);
    let pending = StoredValue::new(None::<TimeoutHandle>);
    let cancel = move || {
        if let Some(Some(earlier)) = pending.try_get_value() {
            earlier.clear();
        }
    };
    on_cleanup(cancel);
    let apply = move || {
        let Some(input) = input.get_untracked() else { return };
        let address = format!("{}{}", path.get_untracked(), with_param(&without_words(query.get_untracked()), "q", &input.value()));
        // Replaces the history entry, so that Back leaves the search instead of removing a letter.
        navigate(&address, NavigateOptions { replace: true, scroll: false, ..NavigateOptions::default() });
    };
    move |delay| {
        cancel();
        pending.set_value(set_timeout_with_handle(apply.clone(), delay).ok());
    }
}

/// New words start with their corrections, and with the best match.
fn without_words(mut query: ParamsMap) -> ParamsMap {
    for name in ["q", "exact", "sort", "after"] {
        query.remove(name);
    }
    query
}

fn step_to_list(event: &KeyboardEvent) {
    if event.key() == "ArrowDown" && !event.is_composing() {
        event.prevent_default();
        focus_first("main .rows .open");
    }
}
