//! The rest of a short row of the checks.

use leptos::prelude::*;

use crate::components::Icon;

/// A ⋯ at the end of its row that unfolds below the row, also without scripts.
#[component]
pub fn RowMore(
    /// What the row is about.
    #[prop(into)]
    about: Signal<String>,
    children: Children,
) -> impl IntoView {
    view! {
        <details class="row-more">
            <summary aria-label=move || format!("More about “{}”", about.get()) title="More"><Icon name="ellipsis"/></summary>
            <div class="stack tight">{children()}</div>
        </details>
    }
    .into_any()
}
