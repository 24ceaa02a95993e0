//! A diff of two texts, with navigation from change to change.

use leptos::ev;
use leptos::html::Div;
use leptos::prelude::*;
use model::diff::{Comparison, DiffMode};

use crate::components::ui::keys::shortcut_key;

/// Above this many changes, content far from the viewport is not laid out.
const LONG_DIFF_CHANGES: u32 = 200;

#[component]
pub fn DiffView(
    comparison: Comparison,
    view: DiffMode,
    /// The element that contains the diff.
    #[prop(default = NodeRef::new())]
    body: NodeRef<Div>,
) -> impl IntoView {
    let Comparison { html, places, titles, sections, .. } = comparison;
    let same = if sections.is_empty() { "The texts are the same." } else { "The texts look the same. Only their source differs." };
    let class = match view {
        DiffMode::Source => "diff diff-source",
        DiffMode::Rendered if places > LONG_DIFF_CHANGES => "diff prose long",
        DiffMode::Rendered => "diff prose",
    };
    view! {
        <div class="diff-head">
            {titles.map(|(from, to)| view! { <p>"Title: " <del>{from}</del> " " <ins>{to}</ins></p> })}
            <ChangeNavigation places body/>
        </div>
        {(places == 0).then(|| view! { <p class="diff-same muted">{same}</p> })}
        <div class=class tabindex="0" role="group" aria-label="What changed" node_ref=body inner_html=html.inner()></div>
    }
    .into_any()
}

/// "3 of 12", with buttons and the keys n and p.
#[component]
fn ChangeNavigation(places: u32, body: NodeRef<Div>) -> impl IntoView {
    let at = RwSignal::new(0_u32);
    let go_to = move |to: u32| {
        if (1..=places).contains(&to) {
            highlight_change(body, at.get_untracked(), to);
            at.set(to);
        }
    };
    let next = move || go_to(at.get_untracked() + 1);
    let previous = move || go_to(at.get_untracked().saturating_sub(1));
    let listener = window_event_listener(ev::keydown, move |event| match shortcut_key(&event).as_deref() {
        Some("n") => next(),
        Some("p") => previous(),
        _ => {}
    });
    on_cleanup(move || listener.remove());
    let label = move || match (at.get(), places) {
        (0, 1) => "1 change".to_owned(),
        (0, places) => format!("{places} changes"),
        (at, places) => format!("{at} of {places}"),
    };
    (places > 0).then(|| {
        view! {
            <div class="diff-steps" role="group" aria-label="Changes">
                <span role="status">{label}</span>
                <button type="button" class="button compact" disabled=move || at.get() < 2 aria-keyshortcuts="p" on:click=move |_| previous()>
                    "Previous" <kbd aria-hidden="true">"p"</kbd>
                </button>
                <button type="button" class="button compact" disabled=move || at.get() == places aria-keyshortcuts="n" on:click=move |_| next()>
                    "Next" <kbd aria-hidden="true">"n"</kbd>
                </button>
            </div>
        }
    })
}

/// Highlights a change and scrolls to it. The server gives each change an `id`; the class `current` is set only here.
fn highlight_change(body: NodeRef<Div>, from: u32, to: u32) {
    let find = |number: u32| body.get_untracked()?.query_selector(&format!("#change-{number}")).ok()?;
    if let Some(old) = find(from) {
        let _ = old.class_list().remove_1("current");
    }
    if let Some(new) = find(to) {
        let _ = new.class_list().add_1("current");
        // The server opens what holds a change, but the reader may have closed it since.
        while let Ok(Some(closed)) = new.closest("details:not([open])")
            && closed.set_attribute("open", "").is_ok()
        {}
        new.scroll_into_view();
    }
}
