//! The rail beside the text. It shows the threads as a margin, each card next to its passage, or as a list.
//!
//! The server owns the threads and their places in each text. This module owns the cards' state and markup, and measures no element.
//! `app/editor/src/features/margin/` owns positions, hover and scrolling. The reader or the editor owns the highlights and the selection,
//! and tells the margin how high each passage is. `app/editor/src/base/contract/contract.ts` declares the calls in both directions.
//!
//! The lines beside an accepted text are the exception: that page gets the heights of the passages and stacks its lines itself.

mod accept_all;
mod announcer;
mod batches;
mod bridge;
mod cards;
mod change_rows;
mod composer;
mod deep_links;
mod footer;
mod head;
mod keys;
mod offers;
mod open_form;
mod opening;
mod pins;
mod places;
mod replacement;
mod shape;
mod state;
mod stored_draft;
mod unseen;

use leptos::prelude::*;
use model::rail::Group;
use model::thread::Thread;

use self::accept_all::AcceptAll;
use self::announcer::CommentAnnouncer;
use self::cards::ThreadCards;
use self::change_rows::{ChangeRows, use_change_rows};
use self::composer::Composer;
use self::footer::RailFooter;
use self::head::RailHead;
use self::pins::Pins;
pub use self::pins::point_mark;
pub use self::places::{load_initial_diffs, load_places};
pub use self::state::{MarginState, Permissions, ReadingAt, ThreadedText};
use super::conflicts::ConflictCards;
use super::outbox::FailedCards;

/// Expects a [`MarginState`] in the context.
#[component]
pub fn ThreadRail(
    /// Stays in view below the threads.
    #[prop(into)]
    foot: ViewFnOnce,
    /// The cards of the passages that have a history.
    #[prop(into)]
    histories: ViewFnOnce,
    /// Ends the list.
    #[prop(into)]
    verdict: ViewFnOnce,
    /// Shown above the threads.
    children: Children,
) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    keys::listen_for_keys();
    shape::follow_window();
    deep_links::follow_links();
    opening::open_first_point();
    places::track_places();
    offers::track_choices();
    open_form::track_writing();
    bridge::report_state();
    let rows = use_change_rows();
    // On a phone the sheet shows one card, until it is pulled up.
    let is_single =
        move || !margin.shape.sheet_expanded.get() && (margin.active.get().is_some() || margin.composer.draft.with(Option::is_some));
    view! {
        // Outside the drawer, because screen readers ignore hidden content.
        <CommentAnnouncer/>
        <Show when=move || !margin.is_beside()><Pins/></Show>
        <section
            class=move || if margin.is_beside() { "rail margin" } else { "rail list" }
            id="threads"
            aria-label="Comments"
            tabindex="-1"
            data-open=move || margin.shape.drawer_open.get().to_string()
            data-single=is_single
            on:keydown=move |event| {
                if event.key() == "Escape" && margin.shape.is_drawer.get_untracked() {
                    margin.close_drawer();
                }
            }
        >
            <RailHead rows/>
            <div class="rail-body">
                <ThreadCards group=Group::Note/>
                {children()}
                <AcceptAll/>
                <ThreadCards group=Group::Summary/>
                <ThreadCards group=Group::Blocking/>
                <ThreadGroup name="Detached" group=Group::Detached/>
                <ThreadGroup name="On the whole text" group=Group::Whole/>
                <div class="margin-cards">
                    <Composer/>
                    <FailedCards/>
                    <Show when=move || margin.conflicts.get() != 0><ConflictCards/></Show>
                    <ThreadCards group=Group::Passage/>
                    {histories.run()}
                </div>
                <ChangeRows rows/>
                {verdict.run()}
                <EmptyRail/>
            </div>
            <RailFooter>{foot.run()}</RailFooter>
        </section>
    }
    .into_any()
}

/// Threads without a position in the text, under a heading. Renders nothing if there are none.
#[component]
fn ThreadGroup(name: &'static str, group: Group) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    view! {
        <Show when=move || margin.listed.with(|listed| listed.iter().any(|one| one.group == group))>
            <section class="margin-group" aria-label=name>
                <h2>{name}</h2>
                <ThreadCards group/>
            </section>
        </Show>
    }
    .into_any()
}

/// Says how to start the first thread.
#[component]
fn EmptyRail() -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let is_empty = move || {
        margin.threads.with(|all| all.iter().all(Thread::is_note))
            && margin.composer.draft.with(Option::is_none)
            && margin.conflicts.get() == 0
    };
    view! {
        <Show when=move || is_empty() && !margin.is_checking() && margin.outbox.with(Vec::is_empty) && margin.user.may_discuss.get()>
            <p class="margin-empty muted">"Select a passage to comment on it."</p>
        </Show>
    }
    .into_any()
}
