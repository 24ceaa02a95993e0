//! The accepted text with its margin.

use leptos::html::Div;
use leptos::prelude::*;
use model::bridge::events::TextEvent;
use model::ids::ProposalId;
use model::proposal::RenderedText;
use model::revision::ComparisonSide;

use super::margin::{DesignMargin, Margin};
use crate::components::MountPoint;
use crate::editor;
use crate::pages::links;

#[component]
pub(super) fn DesignText(
    text: RenderedText,
    /// Where the reader can ask for this text again.
    source: Option<(ProposalId, ComparisonSide)>,
    margin: Margin,
    /// Set to the `id` of the heading being read.
    reading: RwSignal<Option<String>>,
) -> impl IntoView {
    let (container, mount_point) = (NodeRef::<Div>::new(), MountPoint::new());
    let handle_event = move |event| match event {
        TextEvent::Heading { anchor } => reading.set(Some(anchor)),
        event => margin.apply(event),
    };
    Effect::new(move |_| {
        if let Some(container) = container.get() {
            mount_point.mount(|on_event| editor::mount_reader(&container, "{}", on_event), handle_event);
        }
    });
    let (long, may_ask, may_propose) = (text.is_long(), margin.may_ask, margin.proposing.allowed);
    view! {
        <div class="design-text">
            <article
                class="desk-text"
                aria-label="Accepted text"
                data-accepted=true
                data-architecture=margin.team.with_value(|team| links::architecture(team, margin.number))
                data-may-comment=may_ask
                data-may-suggest=move || may_propose.get()
                data-proposal=source.map(|(proposal, _)| proposal.to_string())
                data-text=source.and_then(|(_, side)| serde_json::to_string(&side).ok())
            >
                <div class="prose translate" class:long=long node_ref=container inner_html=text.html.inner()></div>
            </article>
            <DesignMargin margin mount_point/>
        </div>
    }
    .into_any()
}
