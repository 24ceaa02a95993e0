//! The parts of the page that load after the bar and the editor.

use leptos::prelude::*;

use super::context::ProposalPageContext;
use super::lazy;
use crate::components::LazyView;

#[derive(Clone, Copy)]
pub(super) enum Part {
    RenderedText,
    Side,
    Rail,
    TextItems,
    ChangesSwitch,
    ActionItems,
}

/// On a page that opens with the editor it waits for hydration, which cannot wait for a chunk.
#[component]
pub(super) fn LazyPart(part: Part) -> impl IntoView {
    let has_parts = expect_context::<ProposalPageContext>().has_parts;
    (move || has_parts.get().then(|| view! { <LazyView view=move || lazy::part(part)/> })).into_any()
}
