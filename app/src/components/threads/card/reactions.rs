//! A comment's reactions, each a button that adds or removes the user's own.

use api::threads::React;
use leptos::ev::KeyboardEvent;
use leptos::html::Div;
use leptos::prelude::*;
use leptos::web_sys::Element;
use model::ids::CommentId;
use model::reaction::{Reaction, ReactionSummary};

use super::state::Card;
use crate::components::threads::margin::MarginState;
use crate::components::{Call, CallError};
use crate::editor::focus_element;

/// Shows the reactions in use, or all reactions while `choosing`.
#[component]
pub fn ReactionList(id: CommentId, summaries: Memo<Vec<ReactionSummary>>, choosing: RwSignal<bool>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let react = Call::<React>::new();
    let (container, pressed) = (NodeRef::<Div>::new(), StoredValue::new(false));
    Effect::new(move |_| match react.value().get() {
        Some(Ok(())) => margin.threads.refetch(),
        Some(Err(_)) => pressed.set_value(false),
        None => {}
    });
    // Closes the picker once the user's reaction arrives. Removing a reaction may have removed the focused button.
    Effect::watch(
        move || summaries.get(),
        move |_, _, _| {
            if pressed.get_value() {
                pressed.set_value(false);
                choosing.set(false);
                focus_next_frame(container, None);
            }
        },
        false,
    );
    Effect::new(move |_| {
        if choosing.get() {
            focus_next_frame(container, Some(".sign"));
        }
    });
    let press = move |reaction, on| {
        if react.pending().get_untracked() {
            return;
        }
        pressed.set_value(true);
        react.send(&React { comment: id, reaction, on });
    };
    let leave = move |event: KeyboardEvent| {
        if event.key() == "Escape" && choosing.get_untracked() {
            event.stop_propagation();
            // Moves the focus before the focused button is removed.
            focus_element(picker_button(container));
            choosing.set(false);
        }
    };
    view! {
        <div class="signs-list" role="group" aria-label="Reactions" node_ref=container on:keydown=leave>
            {Reaction::ALL.map(|reaction| view! { <ReactionButton reaction summaries choosing press/> }).collect_view()}
            <CallError of=react.value()/>
        </div>
    }
    .into_any()
}

/// A reaction with its count. The accessible name lists who reacted.
#[component]
fn ReactionButton(
    reaction: Reaction,
    summaries: Memo<Vec<ReactionSummary>>,
    choosing: RwSignal<bool>,
    press: impl Fn(Reaction, bool) + Copy + Send + Sync + 'static,
) -> impl IntoView {
    let card = expect_context::<Card>();
    let reacted = Memo::new(move |_| summaries.with(|summaries| summaries.iter().find(|summary| summary.reaction == reaction).cloned()));
    let mine = move || reacted.with(|reacted| reacted.as_ref().is_some_and(|reacted| reacted.mine));
    let count = move || reacted.with(|reacted| reacted.as_ref().map(|reacted| reacted.count));
    let who = move || {
        reacted.with(|reacted| {
            reacted.as_ref().map_or_else(|| reaction.name().to_owned(), |reacted| format!("{}: {}", reaction.name(), reacted.who))
        })
    };
    let click = move |_| {
        if card.read_untracked().user.may_discuss {
            press(reaction, !untrack(mine));
        }
    };
    view! {
        <Show when=move || choosing.get() || reacted.with(Option::is_some)>
            <button
                type="button"
                class="sign"
                aria-label=move || count().map_or_else(who, |count| format!("{}, {count} in all", who()))
                title=who
                aria-pressed=move || mine().to_string()
                // Not `disabled`, so that users who may not react can still focus and read it.
                aria-disabled=move || (!card.read().user.may_discuss).to_string()
                on:click=click
            >
                <span aria-hidden="true">{reaction.emoji()}</span>
                {move || count().map(|count| view! { <span class="sign-count">{count}</span> })}
            </button>
        </Show>
    }
    .into_any()
}

/// Returns the button that opens the reaction picker.
fn picker_button(container: NodeRef<Div>) -> Option<Element> {
    container.try_get_untracked().flatten()?.parent_element()?.query_selector(".sign-choice").ok().flatten()
}

/// Focuses the first match of `wanted` in the list. Without a selector, focuses the picker button if the focus was lost.
fn focus_next_frame(container: NodeRef<Div>, selector: Option<&'static str>) {
    request_animation_frame(move || {
        let lost = document().active_element().is_none_or(|active| active.tag_name() == "BODY");
        match selector {
            Some(selector) => {
                focus_element(
                    container.try_get_untracked().flatten().and_then(|container| container.query_selector(selector).ok().flatten()),
                );
            }
            None if lost => focus_element(picker_button(container)),
            None => {}
        }
    });
}
