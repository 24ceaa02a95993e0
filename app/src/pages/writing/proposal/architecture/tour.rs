//! Highlighting a flow in the diagram, and walking it step by step.

use leptos::prelude::*;
use model::architecture::{ArchitectureLink, FlowTour};

use super::entries::link_view;
use crate::components::{focus_first, reveal_first};

/// A link for each flow.
#[component]
pub(super) fn FlowChips(flows: Vec<ArchitectureLink>, stepped: StoredValue<bool>) -> impl IntoView {
    (!flows.is_empty())
        .then(|| {
            view! {
                <div class="chips" role="group" aria-label="Highlight a flow" on:click=move |_| stepped.set_value(true)>
                    <span class="muted small">"Follow a flow:"</span>
                    {flows.into_iter().map(|flow| link_view(flow, "chip")).collect_view()}
                </div>
            }
        })
        .into_any()
}

/// Explains the flow or its current step. It stays at the bottom of the window while the diagram scrolls.
#[component]
pub(super) fn TourBar(tour: FlowTour, stepped: StoredValue<bool>) -> impl IntoView {
    let FlowTour { title, lines, previous, next } = tour;
    Effect::new(move |_| {
        if stepped.get_value() {
            stepped.set_value(false);
            reveal_first(".architecture-picture a:has([data-current])".into());
            focus_first(".architecture-tour .primary");
        }
    });
    view! {
        <section class="architecture-tour card" aria-label="Flow">
            <div role="status">
                <strong>{title}</strong>
                {lines.into_iter().map(|line| view! { <p class="small">{line}</p> }).collect_view()}
            </div>
            <div class="line" on:click=move |_| stepped.set_value(true)>
                {previous.map(|link| link_view(link, "button compact"))}
                {next.map(|link| link_view(link, "button compact primary"))}
            </div>
        </section>
    }
    .into_any()
}
