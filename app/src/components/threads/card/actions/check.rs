//! Checking one's own point after an answer or a new revision: Satisfied resolves it at once, and Not yet drafts a reply that reopens it.

use api::threads::{AnswerPoint, ResolveThread};
use leptos::ev::{MouseEvent, SubmitEvent};
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::ids::ThreadId;
use model::thread::{Outcome, Thread};

use super::{Sending, advance, key_if_active, send_answer};
use crate::backend;
use crate::components::threads::margin::MarginState;
use crate::components::{CallError, FieldDraft, Icon, Toasts, focus_id, submit_on_enter};

#[component]
pub(super) fn CheckButtons(thread: Memo<Thread>) -> impl IntoView {
    let (margin, toasts) = (expect_context::<MarginState>(), expect_context::<Toasts>());
    let id = thread.with_untracked(|thread| thread.id);
    let (reason, asked) = (FieldDraft::new(format!("not yet {id}"), String::new()), RwSignal::new(false));
    // Goes on without waiting, so that the next key press is for the next point.
    let satisfied = move |event: MouseEvent| {
        event.stop_propagation();
        advance(&margin, id);
        spawn_local(async move {
            if let Err(error) = backend::call(ResolveThread { thread: id, resolved: true }).await {
                toasts.show(error.to_string());
            }
            margin.threads.refetch();
        });
    };
    let not_yet = move |_| {
        asked.set(true);
        focus_id(format!("reason-{id}"));
    };
    // Without an answer, neither button is the likelier one.
    let is_likely = move || margin.active.get() == Some(id) && thread.with(|thread| thread.answered.is_some() || thread.resolved.is_some());
    let buttons = move || {
        view! {
            <div class="line">
                <button type="button" class="button compact" class:soft=is_likely data-key=key_if_active(&margin, id, "e") on:click=satisfied>
                    <Icon name="check"/> "Satisfied"
                </button>
                <button type="button" class="button compact" data-key=key_if_active(&margin, id, "r") on:click=not_yet>"Not yet"</button>
            </div>
        }
    };
    let is_writing = move || asked.get() || !reason.text.with(String::is_empty);
    view! { <div class="point-check"><Show when=is_writing fallback=buttons><NotYetForm id reason asked/></Show></div> }.into_any()
}

#[component]
fn NotYetForm(id: ThreadId, reason: FieldDraft, asked: RwSignal<bool>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let (busy, failure) = (RwSignal::new(false), RwSignal::new(None));
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        let answer = backend::call(AnswerPoint { thread: id, outcome: Outcome::NotYet, body: reason.text.get_untracked() });
        send_answer(&margin, id, Sending { field: format!("not yet {id}"), text: reason.text, busy, failure }, answer);
    };
    let cancel = move |_| {
        reason.discard();
        asked.set(false);
        focus_id(format!("thread-{id}"));
    };
    view! {
        <form class="thread-form" on:submit=submit>
            <textarea
                class="input"
                id=format!("reason-{id}")
                aria-label="What is missing?"
                placeholder="What is missing?"
                prop:value=reason.text
                on:focus=move |_| asked.set(true)
                on:input=move |event| reason.on_input(event)
                on:keydown=submit_on_enter
            ></textarea>
            <CallError of=failure.read_only()/>
            <div class="line">
                <button class="button soft compact" disabled=busy>"Add to my review"</button>
                <button type="button" class="button quiet compact" on:click=cancel>"Cancel"</button>
            </div>
        </form>
    }
    .into_any()
}
