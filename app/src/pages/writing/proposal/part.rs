//! The parts of the page that load after the bar and the editor.

use leptos::prelude::*;

use super::context::ProposalPageContext;
use crate::components::LazyView;
use crate::routes::proposal_parts;

#[derive(Clone, Copy)]
pub(crate) enum PagePart {
    RenderedText,
    Side,
    Rail,
    TextItems,
    ChangesSwitch,
    ActionItems,
}

/// On a page that opens with the editor it waits for hydration, which cannot wait for a chunk.
#[component]
pub(super) fn LazyPart(part: PagePart) -> impl IntoView {
    let has_parts = expect_context::<ProposalPageContext>().has_parts;
    (move || has_parts.get().then(|| view! { <LazyView view=move || proposal_parts::part(part)/> })).into_any()
}
