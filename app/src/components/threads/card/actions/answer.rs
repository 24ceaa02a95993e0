//! An author's answer to a point. Done and Won't do wait for the next revision; Discuss is posted at once.

use leptos::ev::MouseEvent;
use leptos::prelude::*;
use model::outgoing::Act;
use model::thread::{ChangeChoice, Outcome, Thread};

use super::super::picker::ChangePicker;
use super::{advance, key_if_active};
use crate::components::threads::margin::MarginState;
use crate::components::{CommentField, FieldDraft, Icon, Toasts, comment_words, focus_id};

#[component]
pub(super) fn AnswerForm(thread: Memo<Thread>) -> impl IntoView {
    let (margin, toasts) = (expect_context::<MarginState>(), expect_context::<Toasts>());
    let id = thread.with_untracked(|thread| thread.id);
    let (note, lacks_words) = (FieldDraft::new(format!("answer {id}"), String::new()), RwSignal::new(false));
    let send = move |event: MouseEvent, outcome: Option<Outcome>| {
        event.stop_propagation();
        // The second click of a double click would answer the next point.
        if event.detail() > 1 {
            return;
        }
        let body = note.text.get_untracked();
        lacks_words.set(body.trim().is_empty() && outcome != Some(Outcome::Done));
        if lacks_words.get_untracked() {
            return focus_id(format!("answer-{id}"));
        }
        // After Discuss the comment still needs its answer, for which the ticks stay.
        let choice = outcome.map_or_default(|_| margin.take_choice(id));
        let changes = if outcome == Some(Outcome::Done) { choice } else { ChangeChoice::default() };
        let act = outcome.map_or(Act::Reply { thread: id, draft: false }, |outcome| Act::Answer { thread: id, outcome, changes });
        advance(&margin, id);
        margin.post(act, body, toasts);
        note.discard();
    };
    view! {
        <div class="thread-form point-answer">
            <ChangePicker thread=id/>
            <CommentField text=note.text>
                <textarea
                    class="input"
                    id=format!("answer-{id}")
                    rows="1"
                    aria-label="Your answer"
                    data-comment=""
                    placeholder="Answer"
                    data-key=key_if_active("r")
                    prop:value=move || comment_words(note.text)
                    on:click=move |_| focus_id(format!("answer-{id}"))
                    on:input=move |event| note.on_input(event)
                ></textarea>
            </CommentField>
            <Show when=move || lacks_words.get() && note.text.read().trim().is_empty()><p class="thread-note" role="alert">"Write your reason first."</p></Show>
            <div class="line" data-posts="">
                <button
                    type="button"
                    class="button soft compact"
                    data-key=key_if_active("e")
                    on:click=move |event| send(event, Some(Outcome::Done))
                >
                    <Icon name="check"/> "Done"
                </button>
                <button type="button" class="button compact" on:click=move |event| send(event, Some(Outcome::WontDo))>"Won’t do"</button>
                <button type="button" class="button compact" on:click=move |event| send(event, None)>"Discuss"</button>
            </div>
        </div>
    }
    .into_any()
}
