//! A diff of two texts, with navigation from change to change.

use leptos::ev;
use leptos::html::Div;
use leptos::prelude::*;
use model::diff::{Comparison, DiffMode};
use model::invisible::spell_out;

use crate::components::ui::keys::shortcut_key;

/// Above this many changes, content far from the viewport is not laid out.
const LONG_DIFF_CHANGES: u32 = 200;

/// A diff under its own controls.
#[component]
pub fn DiffView(comparison: Comparison, view: DiffMode) -> impl IntoView {
    let changes: Vec<u32> = (1..=comparison.places).collect();
    view! {
        <div class="diff-head"><ChangeNavigation changes only_keys=false/></div>
        <DiffBody comparison view body=NodeRef::new()/>
    }
    .into_any()
}

#[component]
pub fn DiffBody(
    comparison: Comparison,
    view: DiffMode,
    /// The element that contains the diff.
    body: NodeRef<Div>,
    /// Whether the unchanged sections before the first change start unfolded.
    #[prop(optional)]
    shows_start: bool,
) -> impl IntoView {
    let Comparison { html, places, titles, sections, .. } = comparison;
    let same = if sections.is_empty() { "The texts are the same." } else { "The texts look the same. Only their source differs." };
    let html = if shows_start { unfold_start(&html.inner()).into() } else { html.inner() };
    let class = match view {
        DiffMode::Source => "diff diff-source",
        DiffMode::Rendered if places > LONG_DIFF_CHANGES => "diff prose long translate",
        DiffMode::Rendered => "diff prose translate",
    };
    view! {
        {titles.map(|(from, to)| view! { <p class="diff-title">"Title: " <del>{spell_out(&from)}</del> " " <ins>{spell_out(&to)}</ins></p> })}
        {(places == 0).then(|| view! { <p class="diff-same muted">{same}</p> })}
        <div class=class tabindex="0" role="group" aria-label="What changed" node_ref=body inner_html=html></div>
    }
    .into_any()
}

fn unfold_start(html: &str) -> String {
    const FOLD: &str = "<details class=\"same\">";
    let leading = html.split_inclusive("</details>\n").take_while(|part| part.starts_with(FOLD)).count();
    html.replacen(FOLD, "<details class=\"same\" open>", leading)
}

/// "3 of 12", with buttons and the keys n and p.
#[component]
pub fn ChangeNavigation(
    /// The numbers of the changes to go through.
    #[prop(into)]
    changes: Signal<Vec<u32>>,
    /// Whether a list counts the changes, so that no buttons are needed.
    #[prop(into)]
    only_keys: Signal<bool>,
    /// Set to the number of a change that was shown in another way, to go on from there.
    #[prop(optional)]
    shown: RwSignal<Option<u32>>,
) -> impl IntoView {
    let (at, count) = (RwSignal::new(0_usize), Memo::new(move |_| changes.with(Vec::len)));
    Effect::watch(move || changes.get(), move |_, _, _| at.set(0), false);
    let go_to = move |to: usize| {
        if let Some(change) = changes.with_untracked(|changes| changes.get(to.checked_sub(1)?).copied()) {
            crate::editor::show_changes(&[change]);
            at.set(to);
        }
    };
    Effect::new(move || {
        let Some(change) = shown.get() else { return };
        shown.set(None);
        if let Some(index) = changes.with_untracked(|changes| changes.iter().position(|one| *one == change)) {
            at.set(index + 1);
        }
    });
    let next = move || go_to(at.get_untracked() + 1);
    let previous = move || go_to(at.get_untracked().saturating_sub(1));
    let listener = window_event_listener(ev::keydown, move |event| match shortcut_key(&event).as_deref() {
        Some("n") => next(),
        Some("p") => previous(),
        _ => {}
    });
    on_cleanup(move || listener.remove());
    let label = move || match (at.get(), count.get()) {
        (0, 1) => "1 change".to_owned(),
        (0, count) => format!("{count} changes"),
        (at, count) => format!("{at} of {count}"),
    };
    view! {
        <Show when=move || count.get() != 0 && !only_keys.get()>
            <div class="diff-steps" role="group" aria-label="Changes">
                <span role="status">{label}</span>
                <button type="button" class="button quiet compact" disabled=move || at.get() < 2 aria-keyshortcuts="p" on:click=move |_| previous()>
                    "Previous" <kbd aria-hidden="true">"P"</kbd>
                </button>
                <button type="button" class="button quiet compact" disabled=move || at.get() == count.get() aria-keyshortcuts="n" on:click=move |_| next()>
                    "Next" <kbd aria-hidden="true">"N"</kbd>
                </button>
            </div>
        </Show>
    }
    .into_any()
}
