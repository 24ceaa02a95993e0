//! A thread's passage on its card: what became of it, or else its quote.

use leptos::prelude::*;
use model::invisible::spell_out;
use model::revision::ComparisonSide;
use model::thread::{Anchor, PointState, Thread};

use crate::components::threads::margin::{MarginState, is_lost};

#[component]
pub(super) fn ThreadPassage(thread: Memo<Thread>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let id = thread.with_untracked(|thread| thread.id);
    let diff = Memo::new(move |_| {
        let is_settled = thread.with(|thread| thread.point_state(margin.round.get()) == PointState::Settled);
        margin.diffs.with(|diffs| diffs.iter().find(|diff| diff.thread == id && diff.changed && !is_settled).map(|diff| diff.html.clone()))
    });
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
    let margin = expect_context::<MarginState>();
    let note = move || {
        // The anchor's "changed" speaks of the live text.
        let is_live = margin.shown.get().to == ComparisonSide::Live;
        thread.with(|thread| match &thread.anchor {
            anchor if is_lost(anchor) => Some(if is_live { "no longer in the text" } else { "not in this text" }),
            Anchor::At { changed: true, .. } if is_live => Some("text changed since"),
            _ => None,
        })
    };
    move || {
        let Thread { id, quote, anchor, revision, .. } = thread.get();
        let revision = revision.filter(|_| !is_lost(&anchor));
        (!quote.is_empty()).then(|| {
            view! {
                <button
                    type="button"
                    class="thread-quote"
                    class:same=note().is_none()
                    aria-label=format!("Show in the text: {quote}")
                    disabled=!matches!(anchor, Anchor::At { .. })
                    on:click=move |_| margin.scroll_target.set(Some(id))
                >
                    <span class="quote">{spell_out(&quote)}</span>
                </button>
                {note().map(|note| view! { <p class="thread-note">{note}{revision.map(|number| format!(" revision {number}"))}</p> })}
            }
        })
    }
}
