//! A thread's header: its kind, its status and the button that resolves or reopens it.

use api::threads::ResolveThread;
use leptos::prelude::*;
use model::thread::{PointState, Thread};

use super::kind::ThreadKind;
use crate::components::threads::margin::{AttachHere, MarginState};
use crate::components::{Call, CallError, CallForm};

#[component]
pub(super) fn ThreadHead(thread: Memo<Thread>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let resolve = Call::<ResolveThread>::new();
    Effect::new(move |_| {
        if matches!(resolve.value().get(), Some(Ok(()))) {
            margin.threads.refetch();
        }
    });
    let resolved = move || thread.with(|thread| thread.resolved.is_some());
    // Suggestions are accepted or rejected instead of resolved, and drafts cannot be resolved.
    let undecided = move || thread.with(|thread| thread.draft || thread.resolved.is_none() && thread.suggestion.is_some());
    let status = move || {
        thread.with(|thread| match thread {
            Thread { resolved: Some(resolved), .. } => format!("resolved by {}", resolved.by.name),
            Thread { answered: Some(by), .. } => format!("answered by {}", by.name),
            Thread { assignee: Some(to), .. } => format!("assigned to {}", to.name),
            _ => String::new(),
        })
    };
    // The card's own buttons, Satisfied and Not yet, take the place of this one.
    let to_check = move || thread.with(|thread| thread.point_state(margin.round.get()) == PointState::ToCheck);
    view! {
        <header class="thread-head">
            <ThreadKind thread/>
            <span class="muted small grow">{status}</span>
            <AttachHere thread/>
            <Show when=move || margin.may_discuss.get() && !undecided() && !to_check()>
                <CallForm to=resolve>
                    <input type="hidden" name="thread" value=move || thread.with(|thread| thread.id.to_string())/>
                    <input type="hidden" name="resolved" value=move || (!resolved()).to_string()/>
                    <button class="button quiet compact" disabled=move || resolve.pending().get()>
                        {move || if resolved() { "Reopen" } else { "Resolve" }}
                    </button>
                </CallForm>
            </Show>
        </header>
        <CallError of=resolve.value()/>
    }
    .into_any()
}
