//! The numbers in the text's gutter, which tie the passages to the cards of the list.

use leptos::prelude::*;
use model::thread::{Outcome, PointState};

use super::state::MarginState;
use crate::components::Icon;

/// For the pointer only: the keys `[` and `]` and the cards lead to the same threads.
#[component]
pub(super) fn Pins() -> impl IntoView {
    let margin = expect_context::<MarginState>();
    view! {
        <div class="pins" aria-hidden="true">
            <For each=move || margin.listed.get() key=|one| (one.id, one.number, sign_of(one.state)) let(one)>
                <span data-pin=one.id.to_string() on:click=move |_| margin.show_card(one.id)>{point_mark(one.state, one.number)}</span>
            </For>
        </div>
    }
    .into_any()
}

/// Renders a comment's number, or a sign once the user has dealt with the comment. A draft has no number yet.
pub fn point_mark(state: PointState, number: Option<i32>) -> AnyView {
    match sign_of(state) {
        Some((class, name)) => view! { <span class=class><Icon name/></span> }.into_any(),
        None => view! { <span class="pin" data-number=number></span> }.into_any(),
    }
}

/// Returns a class and an icon.
fn sign_of(state: PointState) -> Option<(&'static str, &'static str)> {
    match state {
        PointState::Drafted(Outcome::NotYet) => Some(("pin reopened", "undo-2")),
        PointState::Settled | PointState::Drafted(_) => Some(("pin done", "check")),
        _ => None,
    }
}
