//! Reports the rail's state to the script that positions the cards. Without scripts the cards form a list.

use leptos::prelude::*;
use model::ids::ThreadId;

use super::state::MarginState;
use crate::components::document::marks::marks_json;
use crate::editor::margin::{self as positions, Visit};

/// Call after whatever else chooses the first open card, because a card that the user has opened before hydration wins.
pub fn report_state() {
    let margin = expect_context::<MarginState>();
    Effect::new(move || {
        if let Some(thread) = positions::take_over().and_then(|id| id.parse().ok()) {
            margin.opening.set(None);
            margin.scroll_target.set(None);
            margin.show_card(ThreadId(thread));
        }
    });
    Effect::new(move || {
        if let Some((shown, texts)) = margin.mounted.get() {
            positions::mark(&marks_json(&margin, shown, texts));
        }
    });
    Effect::new(move || {
        let draft_top = margin.composer.draft.with(|draft| Some(draft.as_ref()?.on.as_ref()?.top));
        positions::open(margin.active.get().map(|id| id.to_string()), draft_top);
    });
    Effect::new(move || {
        margin.outbox.track();
        margin.conflict_marks.track();
        positions::arrange();
    });
    // The offered changes arrive after the card has opened, and make the card taller.
    let offered = Memo::new(move |_| margin.active.get().map(|thread| margin.offers.list(thread).len()));
    Effect::new(move || {
        margin.listed.with(|_| margin.diffs.track());
        offered.with(|_| ());
        positions::arrange();
        if !margin.is_beside() && margin.active.get().is_some() {
            positions::level();
        }
    });
    Effect::new(move || {
        // The address may name a thread before there is a text to scroll.
        let Some((thread, why)) = margin.scroll_target.get().filter(|_| margin.mounted.with(Option::is_some)) else { return };
        margin.scroll_target.set(None);
        if why != Visit::Opening {
            margin.position.forget();
        }
        positions::visit(&thread.to_string(), why);
    });
}
