//! An author's answer to a point. Done and Won't do wait for the next revision; Discuss is posted at once.

use api::threads::{AnswerPoint, Reply};
use leptos::ev::MouseEvent;
use leptos::prelude::*;
use model::thread::{Outcome, Thread};

use super::{Sending, key_if_active, send_answer};
use crate::backend;
use crate::components::threads::margin::MarginState;
use crate::components::{CallError, FieldDraft, Icon, focus_id};

#[component]
pub(super) fn AnswerForm(thread: Memo<Thread>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let id = thread.with_untracked(|thread| thread.id);
    let (note, lacks_words) = (FieldDraft::new(format!("answer {id}"), String::new()), RwSignal::new(false));
    let (busy, failure) = (RwSignal::new(false), RwSignal::new(None));
    let send = move |event: MouseEvent, outcome: Option<Outcome>| {
        event.stop_propagation();
        let body = note.text.get_untracked();
        lacks_words.set(body.trim().is_empty() && outcome != Some(Outcome::Done));
        if lacks_words.get_untracked() {
            return focus_id(format!("answer-{id}"));
        }
        let answer = async move {
            match outcome {
                Some(outcome) => backend::call(AnswerPoint { thread: id, outcome, body }).await,
                None => backend::call(Reply { thread: id, body }).await,
            }
        };
        send_answer(&margin, id, Sending { field: format!("answer {id}"), text: note.text, busy, failure }, answer);
    };
    view! {
        <div class="thread-form point-answer">
            <textarea
                class="input"
                id=format!("answer-{id}")
                rows="1"
                aria-label="Your answer"
                placeholder="Answer"
                data-key=key_if_active(&margin, id, "r")
                prop:value=note.text
                on:click=move |_| focus_id(format!("answer-{id}"))
                on:input=move |event| note.on_input(event)
            ></textarea>
            <Show when=move || lacks_words.get()><p class="thread-note" role="alert">"Write your reason first."</p></Show>
            <CallError of=failure.read_only()/>
            <div class="line">
                <button
                    type="button"
                    class="button soft compact"
                    data-key=key_if_active(&margin, id, "e")
                    disabled=busy
                    on:click=move |event| send(event, Some(Outcome::Done))
                >
                    <Icon name="check"/> "Done"
                </button>
                <button type="button" class="button compact" disabled=busy on:click=move |event| send(event, Some(Outcome::WontDo))>"Won’t do"</button>
                <button type="button" class="button compact" disabled=busy on:click=move |event| send(event, None)>"Discuss"</button>
            </div>
        </div>
    }
    .into_any()
}
