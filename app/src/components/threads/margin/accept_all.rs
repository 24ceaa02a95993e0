//! The button that accepts all suggestions.

use api::suggestions::AcceptAllSuggestions;
use leptos::prelude::*;
use model::suggestion::SuggestionState;
use model::thread::Thread;

use super::state::MarginState;
use crate::components::{Call, CallError, CallForm};

/// Shown when more than one suggestion still applies.
#[component]
pub fn AcceptAll() -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let count = Memo::new(move |_| margin.threads.with(|all| count_applicable(all)));
    view! { <Show when=move || { margin.user.may_write.get() && count.get() > 1 }><AcceptAllForm count/></Show> }.into_any()
}

/// Counts the published open suggestions that still apply.
fn count_applicable(threads: &[Thread]) -> usize {
    let others = threads.iter().filter(|thread| !thread.draft);
    let open = others.filter_map(|thread| thread.suggestion.as_ref()).filter(|suggestion| suggestion.state == SuggestionState::Open);
    open.filter(|suggestion| suggestion.still_applies()).count()
}

#[component]
fn AcceptAllForm(count: Memo<usize>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let accept = Call::<AcceptAllSuggestions>::new();
    Effect::new(move |_| {
        let Some(answer) = accept.value().get() else { return };
        margin.threads.refetch();
        if answer.is_ok_and(|count| count > 0) {
            margin.suggestion_accepted.notify();
        }
    });
    view! {
        <CallForm to=accept class="accept-all">
            <input type="hidden" name="proposal" value=margin.proposal.to_string()/>
            <button
                type=move || if margin.user.must_choose.get() { "button" } else { "submit" }
                class="button quiet compact"
                disabled=move || accept.pending().get()
                on:click=move |event| _ = margin.user.agrees_to_write(&event)
            >
                "Accept all " {count} " suggestions"
            </button>
        </CallForm>
        <CallError of=accept.value()/>
    }
    .into_any()
}
