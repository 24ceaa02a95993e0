//! The faces in the text's gutter, which tie the passages to the cards of the list.

use leptos::prelude::*;
use model::rail::ListedThread;
use model::thread::{Outcome, PointState, Thread};

use super::state::MarginState;
use crate::components::{Avatar, Icon};

/// For the pointer only: the keys `[` and `]` and the cards lead to the same threads.
#[component]
pub(super) fn Pins() -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let pin = move |ListedThread { id, state, .. }| {
        let mark = margin.threads.with_untracked(|all| all.iter().find(|thread| thread.id == id).map(|thread| point_mark(thread, state)));
        view! { <span data-pin=id.to_string() on:click=move |_| margin.show_card(id)>{mark}</span> }
    };
    view! {
        <div class="pins" aria-hidden="true">
            <For each=move || margin.listed.get() key=|one| (one.id, sign_of(one.state)) children=pin/>
        </div>
    }
    .into_any()
}

/// Renders the face of a thread's starter, or a sign once the user has dealt with the comment.
pub fn point_mark(thread: &Thread, state: PointState) -> AnyView {
    match sign_of(state).filter(|_| !thread.is_note()) {
        Some((class, name)) => view! { <span class=class><Icon name/></span> }.into_any(),
        None => thread.started_by().map(|by| view! { <Avatar person=by.clone() size="small"/> }).into_any(),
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
