//! Renders many cards over several frames, so that neither the text nor a key waits for all of them.

use std::time::Duration;

use leptos::prelude::*;

use super::state::MarginState;
use crate::components::is_hydrating;
use crate::editor;

/// The server renders only this many cards of a group, because the text waits for them.
const SERVED_CARDS: usize = 100;
/// More than a window shows.
const BATCH: usize = 12;

/// Returns how many cards to render. The number only grows, and always takes in the active card.
pub fn use_card_limit() -> Memo<usize> {
    let margin = expect_context::<MarginState>();
    let reached = RwSignal::new(if cfg!(feature = "ssr") || is_hydrating() { SERVED_CARDS } else { BATCH });
    let limit = Memo::new(move |before: Option<&usize>| {
        if before == Some(&usize::MAX) {
            return usize::MAX;
        }
        let active = margin.active.get().and_then(|active| margin.number_of(active));
        reached.get().max(active.max(before.copied()).unwrap_or_default())
    });
    Effect::new(move || {
        let rendered = limit.get();
        editor::margin::arrange();
        if rendered < margin.listed.with_untracked(Vec::len) {
            raise_after_typing(reached, rendered + BATCH);
        } else if rendered != usize::MAX {
            // Under a limit, a new thread would push out the last card and what is typed in that card.
            reached.set(usize::MAX);
        }
    });
    limit
}

/// Waits for a pause in typing, because a batch takes several frames' time.
fn raise_after_typing(reached: RwSignal<usize>, count: usize) {
    let raise = move || if editor::is_typing() { raise_after_typing(reached, count) } else { _ = reached.try_set(count) };
    // Just after a frame, so that the next frame places the new cards before it paints them.
    request_animation_frame(move || set_timeout(raise, Duration::ZERO));
}
