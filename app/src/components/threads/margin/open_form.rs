//! Follows the card that the user is writing in.

use leptos::ev;
use leptos::prelude::*;
use model::ids::ThreadId;

use super::state::MarginState;

/// Listens while the rail is mounted.
pub fn track_writing() {
    let margin = expect_context::<MarginState>();
    let listener = window_event_listener(ev::focusin, move |_| {
        let card = document().query_selector("article.thread:has(.thread-form:focus-within textarea)").ok().flatten();
        let thread = card.and_then(|card| card.id().strip_prefix("thread-")?.parse().ok()).map(ThreadId);
        if margin.writing_in.get_untracked() != thread {
            margin.writing_in.set(thread);
        }
    });
    on_cleanup(move || listener.remove());
}
