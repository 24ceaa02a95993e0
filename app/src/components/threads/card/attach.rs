//! "Attach here", which anchors a detached thread to the selected passage.

use api::threads::AttachThread;
use leptos::prelude::*;
use model::thread::Thread;

use super::state::Card;
use crate::components::{Call, CallError, MarginState};

/// Shown on threads whose passage is gone.
#[component]
pub fn AttachHere(thread: Memo<Thread>) -> impl IntoView {
    let card = expect_context::<Card>();
    let detached = move || {
        // A detached suggestion cannot be applied elsewhere, and a detached draft is simply written again.
        let lost = card.read().passage.is_lost && thread.with(|thread| thread.suggestion.is_none() && !thread.draft);
        lost && !thread.with(Thread::is_provisional) && card.read().user.may_discuss
    };
    view! { <Show when=detached><AttachButton thread/></Show> }.into_any()
}

/// The button, enabled while text is selected.
#[component]
fn AttachButton(thread: Memo<Thread>) -> impl IntoView {
    let (margin, card) = (expect_context::<MarginState>(), expect_context::<Card>());
    let attach = Call::<AttachThread>::new();
    Effect::new(move |_| {
        if matches!(attach.value().get(), Some(Ok(()))) {
            margin.threads.refetch();
        }
    });
    let attach_here = move |_| {
        if let Some(selection) = margin.selection.get_untracked() {
            attach.send(&AttachThread {
                thread: thread.with_untracked(|thread| thread.id),
                place: selection.place,
                quote: selection.quote,
            });
        }
    };
    view! {
        <button
            type="button"
            class="button compact attach"
            title="Select a passage first"
            disabled=move || !card.read().passage.can_move || attach.pending().get()
            on:mousedown=|event| event.prevent_default()
            on:click=attach_here
        >
            "Attach here"
        </button>
        <CallError of=attach.value()/>
    }
    .into_any()
}
