//! The notice that a search may have missed something.

use leptos::prelude::*;
use model::search::Incomplete;

use crate::components::Notice;

#[component]
pub fn IncompleteNotice(incomplete: Incomplete) -> impl IntoView {
    view! { <div class="incomplete"><Notice>{incomplete.message}</Notice></div> }.into_any()
}
