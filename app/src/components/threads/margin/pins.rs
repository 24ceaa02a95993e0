//! The numbers in the text's gutter, which tie the passages to the cards of the list.

use leptos::html::Div;
use leptos::prelude::*;
use model::ids::ThreadId;
use model::rail::stack::{Card, stack};
use model::thread::{Outcome, PointState};

use super::layout::text_top;
use super::state::MarginState;
use crate::components::Icon;
use crate::editor;

/// With the gap between cards, this keeps pins of 20 px apart.
const PIN_HEIGHT: i32 = 12;

/// For the pointer only: the keys `[` and `]` and the cards lead to the same threads.
#[component]
pub(super) fn Pins() -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let (gutter, above) = (NodeRef::<Div>::new(), RwSignal::new(0));
    Effect::new(move || {
        margin.relayout.track();
        margin.tops.track();
        request_animation_frame(move || {
            if let Some((gutter, top)) = gutter.try_get_untracked().flatten().zip(text_top()) {
                above.set(top - editor::top_of(&gutter));
            }
        });
    });
    let pins = Memo::new(move |_| {
        let (listed, tops) = (margin.listed.get(), margin.tops.get());
        let pins: Vec<_> =
            listed.iter().zip(1..).filter_map(|(one, number)| Some((one.id, one.state, number, *tops.get(&one.id)?))).collect();
        let cards: Vec<Card> = pins.iter().map(|&(.., preferred_top)| Card { preferred_top, height: PIN_HEIGHT }).collect();
        pins.into_iter().zip(stack(&cards, None)).map(|((id, state, number, _), top)| (id, state, number, top)).collect::<Vec<_>>()
    });
    let pin = move |(id, state, number, top): (ThreadId, PointState, usize, i32)| {
        view! {
            <span
                style:translate=move || format!("0 {}px", top + above.get())
                data-active=move || margin.active.get() == Some(id)
                on:click=move |_| margin.show_card(id)
            >
                {point_mark(state, number)}
            </span>
        }
    };
    view! { <div class="pins" aria-hidden="true" node_ref=gutter>{move || pins.get().into_iter().map(pin).collect_view()}</div> }.into_any()
}

/// Renders a point's number, or a sign once the user has dealt with it.
pub fn point_mark(state: PointState, number: usize) -> AnyView {
    match state {
        PointState::Drafted(Outcome::NotYet) => view! { <span class="pin reopened"><Icon name="undo-2"/></span> }.into_any(),
        PointState::Settled | PointState::Drafted(_) => view! { <span class="pin done"><Icon name="check"/></span> }.into_any(),
        _ => view! { <span class="pin">{number}</span> }.into_any(),
    }
}
