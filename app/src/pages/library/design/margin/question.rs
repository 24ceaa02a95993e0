//! The form that asks about a passage of the accepted text.

use api::debates::AskAboutPassage;
use leptos::ev::KeyboardEvent;
use leptos::prelude::*;
use model::ids::ThreadId;
use model::selection::RawSelection;

use super::Margin;
use crate::components::{Call, CallError, CallForm, CommentField, FieldDraft, SubmitButton, comment_words, lacks_picture};
use crate::editor;
use crate::pages::signing_in::auth::on_success;

/// Only one such field is open at a time.
const FIELD_ID: &str = "question-field";

#[component]
pub(super) fn QuestionForm(margin: Margin, passage: RawSelection) -> impl IntoView {
    let done = Callback::new(move |thread: Option<ThreadId>| match thread {
        Some(thread) => margin.open(thread),
        None => margin.asking.set(None),
    });
    let RawSelection { from, to, quote, .. } = passage;
    let range = (from, to);
    // The reader keeps the passage highlighted while the element with this id has the focus.
    view! {
        <section
            class="debate"
            id="new-thread"
            aria-label="Ask about this passage"
            style=("--top", move || format!("{}px", margin.asking_top.get()))
            on:keydown=move |event: KeyboardEvent| if event.key() == "Escape" { margin.asking.set(None); }
        >
            <blockquote class="point-diff clamp">{quote}</blockquote>
            <AskForm margin range done/>
        </section>
    }
    .into_any()
}

/// `done` gets the new thread, or `None` if the user cancels.
#[component]
pub(super) fn AskForm(margin: Margin, range: (u32, u32), done: Callback<Option<ThreadId>>) -> impl IntoView {
    let (ask, typed) = (Call::<AskAboutPassage>::new(), FieldDraft::new(format!("ask {}", margin.number), String::new()));
    let finish = move |thread: Option<ThreadId>| {
        typed.discard();
        done.run(thread);
    };
    on_success(ask.value().into(), move |thread| {
        margin.refetch();
        finish(Some(thread));
    });
    let (from, to) = range;
    view! {
        <CallForm to=ask class="stack tight" has_shortcut=true>
            <input type="hidden" name="team" value=margin.team.get_value()/>
            <input type="hidden" name="number" value=margin.number.to_string()/>
            <input type="hidden" name="version" value=margin.version.to_string()/>
            <input type="hidden" name="from" value=from.to_string()/>
            <input type="hidden" name="to" value=to.to_string()/>
            <QuestionField typed label="Your comment" hint="The design’s owner and the authors of this text are notified."/>
            <CallError of=ask.value()/>
            <div class="line">
                <SubmitButton pending=ask.pending() class="soft compact">"Send"</SubmitButton>
                <button type="button" class="button quiet compact" on:click=move |_| finish(None)>"Cancel"</button>
            </div>
        </CallForm>
    }
    .into_any()
}

/// The text area of a question or a reply. It takes the focus.
#[component]
pub(super) fn QuestionField(typed: FieldDraft, label: &'static str, hint: &'static str) -> impl IntoView {
    Effect::new(|| editor::focus_in_place(FIELD_ID));
    view! {
        <CommentField text=typed.text>
            <textarea
                class="input"
                id=FIELD_ID
                name="body"
                aria-label=label
                data-comment=""
                required=move || lacks_picture(typed.text)
                prop:value=move || comment_words(typed.text)
                on:input=move |event| typed.on_input(event)
            ></textarea>
        </CommentField>
        <p class="muted small">{hint}</p>
    }
    .into_any()
}
