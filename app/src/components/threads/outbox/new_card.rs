//! The place and the focus of a new thread's card, until the server has placed the thread.

use leptos::prelude::*;
use model::ids::ThreadId;
use model::selection::Selection;
use model::thread::{Anchor, ThreadPlace, ThreadTarget};

use crate::components::MarginState;
use crate::editor;

/// Opens the card where the composer was.
pub(super) fn open(margin: &MarginState, thread: ThreadId, on: Option<&Selection>) {
    // An earlier attempt may have been on another passage.
    margin.places.update(|(_, places)| places.retain(|other| other.thread != thread));
    if let Some(Selection { place, range, .. }) = on {
        let old = matches!(place, ThreadTarget::Frozen { .. }).then_some(*range);
        let new = Some(old.map_or(*range, |(from, _)| (from, from)));
        // No places were fetched for a text without passages.
        if margin.threads.with_untracked(|all| all.iter().all(|one| one.id == thread || one.anchor == Anchor::Whole)) {
            margin.places.set((Some(margin.shown.get_untracked()), Vec::new()));
        }
        margin.places.update(|(_, places)| {
            places.insert(places.partition_point(|other| other.thread < thread), ThreadPlace { thread, old, new, positions: None });
        });
    }
    margin.show_card(thread);
    focus(thread);
}

/// The card of the failure takes the thread's place, and its focus.
pub(super) fn remove(margin: &MarginState, thread: ThreadId) {
    margin.threads.update(|all| all.retain(|one| one.id != thread));
    if has_focus(thread) {
        focus(thread);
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
    // Until the page is drawn again, the card that is being replaced has the same id.
    request_animation_frame(move || {
        if document().active_element().is_some_and(|element| element.id() == "threads") {
            editor::focus_in_place(&format!("thread-{thread}"));
        }
    });
}
