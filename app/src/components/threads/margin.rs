//! The thread margin: each card next to its passage, or in a drawer on narrow screens.

mod accept_all;
mod announcer;
mod attach;
mod button;
mod composer;
mod deep_links;
mod filter;
mod keys;
mod layout;
mod places;
mod replacement;
mod stack;
mod state;
mod stored_draft;

use leptos::html::Div;
use leptos::prelude::*;
use model::thread::{Anchor, Thread};

use self::accept_all::AcceptAll;
pub(super) use self::accept_all::AcceptAllForm;
pub(super) use self::announcer::CommentAnnouncer;
use self::announcer::LazyAnnouncer;
pub(super) use self::attach::AttachButton;
pub use self::attach::{AttachHere, is_lost};
pub use self::button::ThreadsButton;
pub use self::composer::Composer;
pub(super) use self::composer::ComposerForm;
pub use self::filter::ThreadFilter;
use self::filter::ThreadFilterBar;
use self::keys::listen_for_keys;
use self::layout::place_cards;
pub use self::state::{MarginState, Selection, ThreadedText};
pub use self::stored_draft::restore;
use super::card::ThreadCard;
use crate::components::{Icon, LazyView, use_hydrated};

/// The margin. Expects a [`MarginState`] in the context.
#[component]
pub fn ThreadMargin(
    /// Lists the cards one after the other at any width, instead of beside their passages.
    #[prop(optional)]
    as_list: bool,
) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let cards = NodeRef::<Div>::new();
    listen_for_keys();
    if !as_list {
        place_cards(cards);
    }
    let nudge = move || margin.relayout.notify();
    let step = move |forward| {
        let (icon, label) = if forward { ("arrow-down", "Next thread (])") } else { ("arrow-up", "Previous thread ([)") };
        view! {
            <button type="button" class="button quiet square compact" title=label on:click=move |_| margin.step(forward)>
                <Icon name=icon/>
            </button>
        }
    };
    view! {
        // Outside the drawer, because screen readers ignore hidden content.
        <LazyAnnouncer/>
        <section
            class=if as_list { "margin-list" } else { "margin" }
            id="threads"
            aria-label="Threads"
            tabindex="-1"
            data-open=move || margin.drawer_open.get().to_string()
            on:click=move |_| nudge()
            on:input=move |_| nudge()
            on:keydown=move |event| {
                if event.key() == "Escape" {
                    margin.close_drawer();
                }
            }
        >
            <div class="margin-head">
                <Show when=move || !margin.threads.with(Vec::is_empty)><ThreadFilterBar/></Show>
                <button type="button" class="button quiet compact drawer-only" on:click=move |_| margin.close_drawer()>"Close"</button>
            </div>
            <AcceptAll/>
            <ThreadGroup name="On the whole proposal" filter=|anchor| matches!(anchor, Anchor::Whole)/>
            <div class="margin-acts">
                <Show when=move || margin.may_discuss.get()>
                    <button type="button" class="button quiet compact whole" on:click=move |_| margin.compose(None, false)>
                        <Icon name="plus"/>
                        "Comment on the whole proposal"
                    </button>
                </Show>
                <Show when=move || !margin.listed(|_| true).is_empty()>{step(false)} {step(true)}</Show>
            </div>
            <div class="margin-cards" node_ref=cards>
                <Composer/>
                <LazyConflicts/>
                <ThreadCards filter=|anchor| matches!(anchor, Anchor::At { .. })/>
            </div>
            <EmptyMargin/>
            <ThreadGroup name="Detached" filter=|anchor| matches!(anchor, Anchor::Detached)/>
        </section>
    }
    .into_any()
}

/// Waits for hydration, which would fail on a view whose chunk is not loaded yet.
#[component]
fn LazyConflicts() -> impl IntoView {
    let (margin, ready) = (expect_context::<MarginState>(), use_hydrated());
    view! { <Show when=move || ready.get() && margin.conflicts.get() != 0><LazyView view=super::lazy::conflicts/></Show> }.into_any()
}

type AnchorFilter = fn(&Anchor) -> bool;

/// The listed threads whose anchor matches the filter.
#[component]
fn ThreadCards(filter: AnchorFilter) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    view! {
        <For each=move || margin.listed(filter) key=|thread| thread.id let(first)>
            <ThreadCard first/>
        </For>
    }
    .into_any()
}

/// Threads without a position in the text, under a heading. Renders nothing if there are none.
#[component]
fn ThreadGroup(name: &'static str, filter: AnchorFilter) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let count = Memo::new(move |_| margin.listed(filter).len());
    view! {
        <Show when=move || count.get() != 0>
            <section class="margin-group" aria-label=name>
                <h2>{name} " " <span class="muted">{count}</span></h2>
                <ThreadCards filter/>
            </section>
        </Show>
    }
    .into_any()
}

/// Explains why the margin is empty.
#[component]
fn EmptyMargin() -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let none = move |threads: Vec<Thread>| threads.is_empty() && margin.draft.with(Option::is_none) && margin.conflicts.get() == 0;
    view! {
        <Show when=move || none(margin.listed(|_| true))>
            <p class="margin-empty muted">
                {move || match margin.threads.with(Vec::is_empty) {
                    true if margin.may_discuss.get() => "No threads yet. Select a passage to comment on it.",
                    true => "No threads.",
                    false => margin.filter.get().empty_message(),
                }}
            </p>
        </Show>
    }
    .into_any()
}
