//! Deep links to a thread or comment: `?thread=…` (from Home), `#thread-…` and `#comment-…`.

use leptos::prelude::*;
use leptos_router::hooks::use_location;
use model::thread::Thread;

use super::state::MarginState;
use crate::components::Toasts;
use crate::editor;
use crate::editor::margin::Visit;

/// Shows the thread or comment that the URL names, now and whenever it changes.
pub fn follow_links() {
    let (margin, toasts, location) = (expect_context::<MarginState>(), use_context::<Toasts>(), use_location());
    let named = Memo::new(move |_| {
        let fragment = location.hash.with(|hash| hash.trim_start_matches('#').to_owned());
        if fragment.starts_with("thread-") || fragment.starts_with("comment-") {
            return Some(fragment);
        }
        location.query.with(|query| query.get("thread")).map(|thread| format!("thread-{thread}"))
    });
    Effect::new(move |_| {
        let Some(named) = named.get() else { return };
        let is_target = |thread: &&Thread| format!("thread-{}", thread.id) == named || has_comment(thread, &named);
        if let Some(thread) = margin.threads.with_untracked(|threads| threads.iter().find(is_target).map(|thread| thread.id)) {
            margin.opening.set(None);
            margin.show_card(thread);
            margin.scroll_target.set(Some((thread, Visit::Link)));
            editor::focus_in_place(&named);
        } else if let Some(toasts) = toasts {
            toasts.show("The linked comment no longer exists.");
        }
    });
}

fn has_comment(thread: &Thread, named: &str) -> bool {
    thread.comments.iter().any(|comment| format!("comment-{}", comment.id) == named)
}
