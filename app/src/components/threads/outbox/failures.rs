//! The acts that failed. Each stays in its thread's card, with its words, until the user sends it again or discards it.

use leptos::ev::{Event, SubmitEvent};
use leptos::prelude::*;
use model::ids::ThreadId;
use model::outgoing::{Act, Outgoing};
use uuid::Uuid;

use super::stored;
use crate::components::{
    CallError, CommentField, MarginState, Toasts, comment_words, field_text, first_words, lacks_picture, submit_on_enter,
};
use crate::editor;

/// The cards for failed acts whose thread has no card.
#[component]
pub fn FailedCards() -> impl IntoView {
    let margin = expect_context::<MarginState>();
    view! {
        <For each=move || margin.unlisted_failures() key=|thread| *thread let(thread)>
            <div
                class="thread failed"
                id=format!("thread-{thread}")
                tabindex="-1"
                data-active=move || (margin.active.get() == Some(thread)).to_string()
                on:focusin=move |_| margin.active.set(Some(thread))
            >
                {untrack(|| about(&margin, thread)).map(|about| view! { <blockquote class="quote">{about}</blockquote> })}
                <FailedActs thread/>
            </div>
        </For>
    }
    .into_any()
}

#[component]
pub fn FailedActs(thread: ThreadId) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let own = move || margin.failed_acts().into_iter().filter(|one| one.thread() == thread).collect::<Vec<_>>();
    view! { <For each=own key=|one| one.id let(outgoing)><FailedAct outgoing/></For> }.into_any()
}

#[component]
fn FailedAct(outgoing: Outgoing) -> impl IntoView {
    let (margin, toasts) = (expect_context::<MarginState>(), expect_context::<Toasts>());
    let (title, thread, needs_passage) = (untrack(|| title(&margin, &outgoing)), outgoing.thread(), outgoing.needs_passage());
    let Outgoing { id, body, failure, is_reworded, .. } = outgoing;
    let lacks_passage = move || needs_passage && margin.selection.with(Option::is_none);
    let (has_words, failure) = (is_reworded || !body.is_empty(), RwSignal::new(failure.map(Err::<(), _>)));
    let close = move || {
        editor::focus_in_place("threads");
        margin.forget_outgoing(id, None);
        if untrack(|| margin.active.get() == Some(thread) && margin.number_of(thread).is_none()) {
            margin.active.set(None);
        }
    };
    let retry = move |event: SubmitEvent| {
        event.prevent_default();
        let Some(mut again) = untrack(|| margin.failed_acts()).into_iter().find(|one| one.id == id) else { return };
        if let Act::Start { on, .. } = &mut again.act {
            if event.submitter().is_some_and(|button| button.has_attribute("data-whole")) {
                *on = None;
            } else if let Some(selected) = margin.selection.get_untracked().filter(|_| needs_passage) {
                *on = Some(selected);
            }
        }
        close();
        margin.send(Outgoing { failure: None, ..again }, toasts);
    };
    view! {
        <form class="failed-act" aria-label=title tabindex="-1" on:submit=retry on:keydown=submit_on_enter>
            <strong>{title}</strong>
            {has_words.then(|| view! { <FailedWords id body/> })}
            <CallError of=failure.read_only()/>
            // A press must neither clear the selection nor open the card, which would move the button.
            <div class="line" on:mousedown=|event| event.prevent_default()>
                <button class="button soft compact" disabled=lacks_passage>
                    {if needs_passage { "Try again on the selected text" } else { "Try again" }}
                </button>
                {needs_passage.then(|| view! { <button class="button quiet compact" data-whole="">"Use the whole text"</button> })}
                <button type="button" class="button quiet compact" on:click=move |_| close()>"Discard"</button>
            </div>
        </form>
    }
    .into_any()
}

#[component]
fn FailedWords(id: Uuid, body: String) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let text = RwSignal::new(body);
    let on_input = move |event: Event| {
        text.set(field_text(&event));
        margin.change_outgoing(id, |outgoing| {
            (outgoing.body, outgoing.is_reworded) = (text.get_untracked(), true);
            stored::keep(margin.proposal, outgoing);
        });
    };
    // A new list of threads could move this field to another card while the user is typing.
    let (threads, is_held) = (margin.threads, StoredValue::new(false));
    let hold = move |wanted: bool| match (is_held.try_update_value(|held| std::mem::replace(held, wanted)), wanted) {
        (Some(false), true) => threads.hold(),
        (Some(true), false) => threads.release(),
        _ => {}
    };
    on_cleanup(move || hold(false));
    view! {
        <CommentField text>
            <textarea
                class="input"
                aria-label="What you wrote"
                data-comment=""
                required=move || lacks_picture(text)
                prop:value=move || comment_words(text)
                on:input=on_input
                on:focus=move |_| hold(true)
                on:blur=move |_| hold(false)
            ></textarea>
        </CommentField>
    }
    .into_any()
}

pub(super) fn title(margin: &MarginState, outgoing: &Outgoing) -> &'static str {
    match outgoing.act {
        _ if margin.threads.with(|all| outgoing.stored_comment(all).is_some()) => "Your new words were not saved",
        Act::Start { .. } => "Your comment was not saved",
        Act::Reply { .. } => "Your reply was not saved",
        Act::Answer { .. } => "Your answer was not saved",
        Act::Resolve { resolved: true, .. } => "This comment was not resolved",
        Act::Resolve { resolved: false, .. } => "This comment was not reopened",
    }
}

fn about(margin: &MarginState, thread: ThreadId) -> Option<String> {
    match margin.failed_acts().into_iter().find(|one| one.thread() == thread)?.act {
        Act::Start { on, .. } => on.map(|on| on.quote),
        _ => margin.threads.with(|all| all.iter().find(|one| one.id == thread).map(first_words)),
    }
}
