//! "Disagree, but go ahead": the starter's third answer to a declined point, and withdrawing it.

use api::threads::WithdrawDisagreement;
use leptos::html::Textarea;
use leptos::prelude::*;
use model::decision::MAX_WORDS;
use model::ids::ThreadId;
use model::outgoing::Act;
use model::thread::{ChangeChoice, Outcome, Thread};

use crate::components::forms::field::has_words;
use crate::components::threads::margin::MarginState;
use crate::components::{Call, CallError, FieldDraft, Toasts, focus_field, focus_id, submit_on_enter};

/// A disagreement that is being written. Its words are stored as a draft until they are sent.
#[derive(Clone, Copy)]
pub struct DisagreeForm {
    thread: ThreadId,
    words: FieldDraft,
    asked: RwSignal<bool>,
}

impl DisagreeForm {
    pub fn new(thread: ThreadId) -> Self {
        let typed = expect_context::<MarginState>().typed_disagreement;
        let words = FieldDraft::new(format!("disagree {thread}"), String::new());
        Effect::new(move || {
            if let Some((_, text)) = typed.get().filter(|(of, text)| *of == thread && words.text.with_untracked(|own| own != text)) {
                words.text.set(text);
            }
        });
        Self { thread, words, asked: RwSignal::new(false) }
    }

    pub fn is_open(self) -> bool {
        self.asked.get() || !self.words.text.with(String::is_empty)
    }

    /// The button that opens it.
    pub fn button(self) -> AnyView {
        view! { <button type="button" class="button compact" on:click=move |_| self.asked.set(true)>{Outcome::Disagree.label()}</button> }
            .into_any()
    }

    /// The field and its buttons, without a `form`, because they also stand inside the review's form. `closed` is told whether it was sent.
    pub fn fields(self, closed: Callback<bool>) -> AnyView {
        let (margin, toasts) = (expect_context::<MarginState>(), expect_context::<Toasts>());
        let Self { thread, words, asked } = self;
        let input = NodeRef::<Textarea>::new();
        if asked.get_untracked() {
            input.on_load(move |_| focus_field(input));
        }
        let set_words = move |text: String| {
            words.set(text.clone());
            margin.typed_disagreement.set(Some((thread, text)));
        };
        let close = move |is_sent: bool| {
            let typed = words.text.get_untracked();
            closed.run(is_sent);
            set_words(String::new());
            asked.set(false);
            if is_sent {
                margin.post(Act::Answer { thread, outcome: Outcome::Disagree, changes: ChangeChoice::default() }, typed, toasts);
            }
        };
        let send = move |event: leptos::ev::MouseEvent| {
            event.stop_propagation();
            if has_words(input) {
                close(true);
            }
        };
        view! {
            <label class="field">
                <span class="label">"Why do you disagree?"</span>
                <textarea
                    class="input"
                    required=true
                    maxlength=MAX_WORDS.to_string()
                    node_ref=input
                    prop:value=words.text
                    on:focus=move |_| asked.set(true)
                    on:input=move |event| set_words(event_target_value(&event))
                ></textarea>
            </label>
            <p class="muted small">"Your comment will not block the merge. Your words stay on the design, with your name."</p>
            <div class="line">
                <button type="button" class="button soft compact" data-usual="" on:click=send>{Outcome::Disagree.label()}</button>
                <button type="button" class="button quiet compact" on:click=move |_| close(false)>"Cancel"</button>
            </div>
        }
        .into_any()
    }

    /// The form on a card. `sent` runs before the card changes.
    pub(super) fn on_card(self, sent: Callback<()>) -> AnyView {
        let closed = Callback::new(move |is_sent: bool| if is_sent { sent.run(()) } else { focus_id(format!("thread-{}", self.thread)) });
        view! { <form class="thread-form" on:keydown=submit_on_enter>{self.fields(closed)}</form> }.into_any()
    }
}

/// Lets the starter of a point that needs no check change their mind until the merge, in either direction.
#[component]
pub(super) fn DisagreementActions(thread: Memo<Thread>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let id = thread.with_untracked(|thread| thread.id);
    let (form, withdraw) = (DisagreeForm::new(id), Call::<WithdrawDisagreement>::new());
    let focus_card = move || focus_id(format!("thread-{id}"));
    Effect::new(move |_| {
        if withdraw.value().get().is_some() {
            margin.threads.refetch();
            focus_card();
        }
    });
    let stands = move || thread.with(|thread| thread.disagreement().is_some_and(|comment| comment.mine && !comment.is_provisional));
    let send = move |_| withdraw.send(&WithdrawDisagreement { thread: id });
    view! {
        <Show when=stands>
            <div class="line">
                <button type="button" class="button quiet compact" disabled=withdraw.pending() on:click=send>"Withdraw my disagreement"</button>
            </div>
        </Show>
        <CallError of=withdraw.value()/>
        <Show when=move || thread.with(Thread::may_disagree)>
            <Show when=move || form.is_open() fallback=move || view! { <div class="line">{form.button()}</div> }>
                {form.on_card(Callback::new(move |()| focus_card()))}
            </Show>
        </Show>
    }
    .into_any()
}
