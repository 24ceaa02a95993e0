//! Checking one's own point after an answer or a new revision: Satisfied resolves it at once, and Not yet drafts a reply that reopens it.
//! After Won't do, its starter can also disagree.

use leptos::ev::{MouseEvent, SubmitEvent};
use leptos::html::Textarea;
use leptos::prelude::*;
use model::ids::ThreadId;
use model::outgoing::Act;
use model::thread::{ChangeChoice, Outcome, Thread};

use super::disagree::DisagreeForm;
use super::{advance, key_if_active};
use crate::components::forms::field::has_words;
use crate::components::threads::margin::MarginState;
use crate::components::{CommentField, FieldDraft, Icon, Toasts, comment_words, focus_id, lacks_picture, submit_on_enter};

#[component]
pub(super) fn CheckButtons(thread: Memo<Thread>, is_active: Memo<bool>) -> impl IntoView {
    let (margin, toasts) = (expect_context::<MarginState>(), expect_context::<Toasts>());
    let id = thread.with_untracked(|thread| thread.id);
    let (reason, asked) = (FieldDraft::new(format!("not yet {id}"), String::new()), RwSignal::new(false));
    let disagree = DisagreeForm::new(id);
    let satisfied = move |event: MouseEvent| {
        event.stop_propagation();
        // The second click of a double click would resolve the next point.
        if event.detail() > 1 {
            return;
        }
        advance(&margin, id);
        margin.post(Act::Resolve { thread: id, resolved: true }, String::new(), toasts);
    };
    let not_yet = move |_| {
        asked.set(true);
        focus_id(format!("reason-{id}"));
    };
    // Without an answer, neither button is the likelier one.
    let is_likely = move || {
        is_active.get() && thread.with(|thread| !thread.waits_for_reply() && (thread.answered.is_some() || thread.resolved.is_some()))
    };
    let buttons = move || {
        view! {
            <div class="line">
                <button type="button" class="button compact" class:soft=is_likely data-key=key_if_active("e") on:click=satisfied>
                    <Icon name="check"/> "Satisfied"
                </button>
                <Show when=move || thread.with(Thread::may_disagree)>{disagree.button()}</Show>
                <Show when=move || !thread.read().waits_for_reply()>
                    <button type="button" class="button compact" data-key=key_if_active("r") on:click=not_yet>"Not yet"</button>
                </Show>
            </div>
        }
    };
    let is_writing = move || asked.get() || !reason.text.with(String::is_empty);
    let choices = move || {
        view! { <Show when=move || disagree.is_open() fallback=buttons>{disagree.on_card(Callback::new(move |()| advance(&margin, id)))}</Show> }
    };
    view! { <div class="point-check"><Show when=is_writing fallback=choices><NotYetForm id reason asked/></Show></div> }.into_any()
}

#[component]
fn NotYetForm(id: ThreadId, reason: FieldDraft, asked: RwSignal<bool>) -> impl IntoView {
    let (margin, toasts) = (expect_context::<MarginState>(), expect_context::<Toasts>());
    let text_input = NodeRef::<Textarea>::new();
    let submit = move |event: SubmitEvent| {
        event.prevent_default();
        if !has_words(text_input) {
            return;
        }
        advance(&margin, id);
        margin.post(
            Act::Answer { thread: id, outcome: Outcome::NotYet, changes: ChangeChoice::default() },
            reason.text.get_untracked(),
            toasts,
        );
        reason.discard();
    };
    let cancel = move |_| {
        reason.discard();
        asked.set(false);
        focus_id(format!("thread-{id}"));
    };
    view! {
        <form class="thread-form" on:submit=submit on:keydown=submit_on_enter>
            <CommentField text=reason.text>
                <textarea
                    class="input"
                    id=format!("reason-{id}")
                    aria-label="What is missing?"
                    data-comment=""
                    placeholder="What is missing?"
                    required=move || lacks_picture(reason.text)
                    node_ref=text_input
                    prop:value=move || comment_words(reason.text)
                    on:focus=move |_| asked.set(true)
                    on:input=move |event| reason.on_input(event)
                ></textarea>
            </CommentField>
            <div class="line">
                <button class="button soft compact">"Add to my review"</button>
                <button type="button" class="button quiet compact" on:click=cancel>"Cancel"</button>
            </div>
        </form>
    }
    .into_any()
}
