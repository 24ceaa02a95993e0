//! Opens a list of points at the first one, with its passage on the screen.

use leptos::prelude::*;
use model::revision::ComparisonSide;

use super::state::{MarginState, Opening};
use crate::editor::margin::Visit;

/// Waits for the threads' places, because a point whose passage was rewritten is listed first until then.
pub fn open_first_point() {
    let margin = expect_context::<MarginState>();
    Effect::new(move || {
        let Some(Opening { point, is_asked }) = margin.opening.get() else { return };
        let shown = margin.shown.get();
        let is_newest = shown.to == ComparisonSide::Live || margin.newest_revision.get().map(ComparisonSide::Revision) == Some(shown.to);
        if !is_newest || margin.places.with(|(text, _)| *text != Some(shown)) {
            return;
        }
        margin.opening.set(None);
        if margin.active.get_untracked() != Some(point) || margin.composer.draft.with_untracked(Option::is_some) {
            return;
        }
        margin.active.set(margin.first_pending());
        margin.scroll_target.set(margin.first_pending().map(|first| (first, if is_asked { Visit::List } else { Visit::Opening })));
    });
}
