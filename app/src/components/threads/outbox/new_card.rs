//! The place and the focus of a new thread's card, until the server has named and placed the thread.

use leptos::prelude::*;
use model::ids::ThreadId;
use model::selection::Selection;
use model::thread::{Anchor, ThreadPlace, ThreadTarget};

use crate::components::MarginState;
use crate::editor;

/// Opens the card where the composer was.
pub(super) fn open(margin: &MarginState, thread: ThreadId, on: Option<&Selection>) {
    if let Some(Selection { place, range, top, .. }) = on {
        let old = matches!(place, ThreadTarget::Frozen { .. }).then_some(*range);
        let new = Some(old.map_or(*range, |(from, _)| (from, from)));
        // No places were fetched for a text without passages.
        if margin.threads.with_untracked(|all| all.iter().all(|one| one.id == thread || one.anchor == Anchor::Whole)) {
            margin.places.set((Some(margin.shown.get_untracked()), Vec::new()));
        }
        add_place(margin, ThreadPlace { thread, old, new, positions: None }, Some(*top));
    }
    margin.show_card(thread);
    focus(thread);
}

/// Gives the thread its real id, which mounts its card again.
pub(super) fn rename(margin: &MarginState, provisional: ThreadId, thread: ThreadId) {
    if let Some(place) = untrack(|| margin.place_of(provisional)) {
        add_place(margin, ThreadPlace { thread, ..place }, margin.tops.with_untracked(|tops| tops.get(&provisional).copied()));
    }
    margin.threads.update(|all| all.iter_mut().filter(|one| one.id == provisional).for_each(|one| one.id = thread));
    hand_over(margin, provisional, Some(thread));
    if has_focus(provisional) {
        focus(thread);
    }
}

pub(super) fn remove(margin: &MarginState, thread: ThreadId) {
    margin.threads.update(|all| all.retain(|one| one.id != thread));
    hand_over(margin, thread, None);
    if has_focus(thread) {
        editor::focus_in_place("threads");
    }
}

fn add_place(margin: &MarginState, place: ThreadPlace, top: Option<i32>) {
    margin.tops.update(|tops| tops.extend(top.map(|top| (place.thread, top))));
    margin.places.update(|(_, places)| places.insert(places.partition_point(|other| other.thread < place.thread), place));
}

fn hand_over(margin: &MarginState, from: ThreadId, to: Option<ThreadId>) {
    for signal in [margin.active, margin.hovered] {
        if signal.get_untracked() == Some(from) {
            signal.set(to);
        }
    }
}

/// A quick answer comes while the focus still waits for the card.
fn has_focus(thread: ThreadId) -> bool {
    let selector = format!("[id='thread-{thread}'], [id='thread-{thread}'] *, #threads:has([id='thread-{thread}'][data-active=true])");
    document().active_element().is_some_and(|element| element.matches(&selector) == Ok(true))
}

fn focus(thread: ThreadId) {
    // The focus waits here for the new card, or it would go to the first and scroll there.
    editor::focus_in_place("threads");
    editor::focus_in_place(&format!("thread-{thread}"));
}
