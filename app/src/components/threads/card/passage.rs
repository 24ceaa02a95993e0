//! A thread's passage on its card: what became of it, or else its quote.

use leptos::prelude::*;
use model::invisible::spell_out;
use model::outline::unseen::section_name;
use model::thread::{OtherChanges, Thread, text_to_compare};

use super::state::{Card, Passage};
use crate::components::threads::margin::MarginState;

/// Where a linked section comes to stand, in px from the window's top.
const SECTION_TOP: i32 = 96;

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

/// What changed apart from the passage, because a point is often answered elsewhere.
#[component]
pub(super) fn ChangesAround() -> impl IntoView {
    let (margin, card) = (expect_context::<MarginState>(), expect_context::<Card>());
    let others = Memo::new(move |_| card.read().others.clone());
    let link = move |(nth, (heading, from)): (usize, (String, u32))| {
        let show = move |_| {
            margin.position.show(
                text_to_compare(margin.shown.get_untracked().to, margin.newest_revision.get_untracked()),
                from,
                SECTION_TOP,
            );
        };
        match nth {
            OtherChanges::MAX_SECTIONS => " and more".into_any(),
            _ => view! { {if nth == 0 { ": " } else { ", " }} <button type="button" on:click=show>{section_name(&heading)}</button> }
                .into_any(),
        }
    };
    move || match others.get() {
        OtherChanges::Nearby(heading, blocks) => {
            let blocks = blocks.into_iter().map(|html| view! { <p inner_html=html></p> }).collect_view();
            view! { <div class="excerpt nearby-changes"><strong>{format!("Changed in {}", section_name(&heading))}</strong> {blocks}</div> }
                .into_any()
        }
        OtherChanges::Elsewhere(sections) => {
            view! { <p class="changed-elsewhere">"Changed elsewhere" {sections.into_iter().enumerate().map(link).collect_view()}</p> }
                .into_any()
        }
        OtherChanges::Unsaid | OtherChanges::Nothing => ().into_any(),
    }
}
