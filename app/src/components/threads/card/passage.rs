//! A thread's passage on its card: what became of it, or else its quote.

use leptos::prelude::*;
use model::invisible::spell_out;
use model::thread::Thread;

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
        let (id, quote, revision) = thread.with(|thread| (thread.id, thread.quote.clone(), thread.revision.filter(|_| !is_lost)));
        (!quote.is_empty()).then(|| {
            view! {
                <button
                    type="button"
                    class="thread-quote"
                    class:same=note.is_none()
                    aria-label=format!("Show in the text: {quote}")
                    disabled=!has_place
                    on:click=move |_| margin.show_passage(id)
                >
                    <span class="quote">{spell_out(&quote)}</span>
                </button>
                {note.map(|note| view! { <p class="thread-note">{note}{revision.map(|number| format!(" revision {number}"))}</p> })}
            }
        })
    }
}
