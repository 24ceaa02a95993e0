//! A thread's passage on its card: what became of it, or else its quote, and the other changes that its answer carries.

use leptos::prelude::*;
use model::invisible::spell_out;
use model::thread::{CarriedChange, Comment, Outcome, Thread};

use super::picker::ChangePicker;
use super::state::{Card, Passage};
use crate::components::threads::margin::MarginState;

#[component]
pub(super) fn ThreadPassage(thread: Memo<Thread>) -> impl IntoView {
    let card = expect_context::<Card>();
    let diff = Memo::new(move |_| card.read().diff.clone());
    move || match diff.get() {
        Some(html) => {
            view! { <div class="excerpt point-diff" role="group" aria-label="What changed here" inner_html=html></div> }.into_any()
        }
        None => view! { <ThreadQuote thread/> }.into_any(),
    }
}

/// The passage as it was when the thread started. Clicking it scrolls the text to its current position.
#[component]
fn ThreadQuote(thread: Memo<Thread>) -> impl IntoView {
    let (margin, card) = (expect_context::<MarginState>(), expect_context::<Card>());
    let passage = Memo::new(move |_| card.read().passage);
    move || {
        let Passage { has_place, is_lost, note, .. } = passage.get();
        let (id, part, revision) = thread.with(|thread| (thread.id, thread.part.clone(), thread.revision.filter(|_| !is_lost)));
        let (is_drawn, quote) = (part.is_some(), part.unwrap_or_else(|| thread.read().quote.clone()));
        (!quote.is_empty()).then(|| {
            view! {
                <button
                    type="button"
                    class="thread-quote"
                    class:same=note.is_none() && !is_drawn
                    aria-label=format!("Show in the text: {quote}")
                    disabled=!has_place
                    on:click=move |_| margin.show_passage(id)
                >
                    <span class="quote" class:part-name=is_drawn>{spell_out(&quote)}</span>
                </button>
                {note.map(|note| view! { <p class="thread-note">{note}{revision.map(|number| format!(" revision {number}"))}</p> })}
            }
        })
    }
}

/// The changes that the answer carries. Until its writer has sent the answer, their open card lets them alter the choice.
#[component]
pub(super) fn CarriedChanges(thread: Memo<Thread>) -> impl IntoView {
    let card = expect_context::<Card>();
    let is_own_done = |answer: &Comment| answer.mine && !answer.is_provisional && answer.outcome == Some(Outcome::Done);
    let may_alter = Memo::new(move |_| card.read().is_active && thread.read().drafted_answer().is_some_and(is_own_done));
    let carried = Memo::new(move |_| card.read().carried.clone());
    move || {
        if may_alter.get() {
            return view! { <ChangePicker thread=thread.read_untracked().id/> }.into_any();
        }
        let (carried, mut above) = (carried.get(), String::new());
        let notes = [
            (CarriedChange::Undone, "undone since"),
            (CarriedChange::Later, "made after this revision"),
            (CarriedChange::Moved, "chosen in an earlier proposal"),
        ]
        .map(|(fate, words)| {
            let count = carried.iter().filter(|change| **change == fate).count();
            let subject =
                if count == 1 { "A change of this answer was".to_owned() } else { format!("{count} changes of this answer were") };
            (count > 0).then(|| view! { <p class="thread-note">{format!("{subject} {words}.")}</p> })
        });
        let shown = carried.iter().filter_map(|change| {
            let CarriedChange::Shown { section, html } = change else { return None };
            let heading = (*section != above).then(|| view! { <strong>{spell_out(section)}</strong> });
            above.clone_from(section);
            Some(view! { {heading} <p inner_html=html.clone()></p> })
        });
        let shown = shown.collect_view();
        (!carried.is_empty())
            .then(|| view! { <div class="excerpt carried-changes" role="group" aria-label="Changes of this answer">{shown} {notes}</div> })
            .into_any()
    }
}
