//! The accepted text with its outline, or the open proposal's text if nothing is accepted yet.

use leptos::html::Div;
use leptos::prelude::*;
use model::proposal::RenderedText;

use crate::components::{EmptyState, MountPoint, Notice, Outline, OutlineState, ReadingTime, TextEvent};
use crate::editor;

#[component]
pub(super) fn AcceptedColumn(
    text: Option<RenderedText>,
    /// The address of the proposal, if the text is only proposed.
    proposal: Option<String>,
) -> impl IntoView {
    match text {
        Some(text) => view! { <DesignText text proposal/> }.into_any(),
        None => view! { <NothingAccepted/> }.into_any(),
    }
}

#[component]
fn DesignText(text: RenderedText, proposal: Option<String>) -> impl IntoView {
    let container = NodeRef::<Div>::new();
    let current = RwSignal::new(None::<String>);
    let mount_point = MountPoint::new();
    Effect::new(move |_| {
        if let Some(container) = container.get() {
            let handle_event = move |event| {
                if let TextEvent::Heading { anchor } = event {
                    current.set(Some(anchor));
                }
            };
            mount_point.mount(|on_event| editor::mount_reader(&container, "{}", on_event), handle_event);
        }
    });
    let (long, words, minutes) = (text.is_long(), text.words, text.reading_minutes());
    let name = if proposal.is_some() { "Proposed text" } else { "Accepted text" };
    let notice = proposal
        .map(|link| view! { <Notice>"Nothing is accepted yet. This is the proposed text. " <a href=link>"Open the proposal"</a></Notice> });
    view! {
        <div class="desk-side"><Outline headings=text.headings current folds=OutlineState::default()/></div>
        <div class="desk-column">
            {notice}
            <ReadingTime words minutes/>
            <article class="desk-text" aria-label=name>
                <div class="prose" class:long=long node_ref=container inner_html=text.html.inner()></div>
            </article>
        </div>
    }
    .into_any()
}

#[component]
fn NothingAccepted() -> impl IntoView {
    view! {
        <div class="desk-side"></div>
        <div class="desk-text">
            <EmptyState icon="git-pull-request" title="Nothing is accepted yet" text="Its proposals are closed. An editor can reopen one or start a new one."/>
        </div>
    }
    .into_any()
}
