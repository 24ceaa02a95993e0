//! A document's outline, with the current heading marked.

use std::collections::{BTreeMap, BTreeSet};

use leptos::ev::MouseEvent;
use leptos::prelude::*;
use model::invisible::spell_out;
use model::section::{Heading, NestedHeading, nest_headings};

use crate::components::Icon;

/// Only this many headings are rendered before hydration, because the browser must parse them all before it reaches the text.
const INITIAL_HEADINGS: usize = 100;

/// The outline state that survives a re-render of the text.
#[derive(Clone, Copy, Debug, Default)]
pub struct OutlineState {
    /// For each anchor that the user has folded or unfolded, whether its subheadings are hidden.
    chosen: RwSignal<BTreeMap<String, bool>>,
    /// Whether all headings are rendered.
    show_all: RwSignal<bool>,
}

/// A row of the outline, for what stands beside its heading.
#[derive(Clone, Copy)]
pub struct OutlineRowState {
    /// The heading's index.
    pub index: usize,
    /// Whether its subheadings are hidden.
    pub is_folded: Memo<bool>,
    /// Whether it is being read, or one of its hidden subheadings.
    pub is_current: Memo<bool>,
}

/// Links to the headings of a rendered text.
#[component]
pub fn Outline(
    /// In document order.
    headings: Vec<Heading>,
    /// The `id` of the heading being read.
    #[prop(into)]
    current: Signal<Option<String>>,
    folds: OutlineState,
    /// The anchors of the headings that are folded until the user unfolds them.
    #[prop(optional, into)]
    folded_at_first: Signal<BTreeSet<String>>,
    /// Renders what stands beside a heading.
    #[prop(optional)]
    marks: Option<Callback<OutlineRowState, AnyView>>,
    /// Called with a heading's index when its link is clicked.
    #[prop(optional)]
    on_choose: Option<Callback<(usize, MouseEvent)>>,
) -> impl IntoView {
    let entries = StoredValue::new(nest_headings(headings));
    let OutlineState { chosen, show_all } = folds;
    let folded = Memo::new(move |_| {
        let mut folded = folded_at_first.get();
        for (anchor, is_folded) in chosen.get() {
            if is_folded {
                folded.insert(anchor)
            } else {
                folded.remove(&anchor)
            };
        }
        folded
    });
    Effect::new(move |_| show_all.set(true));
    // Inside a collapsed section, marks the visible ancestor.
    let marked = Memo::new(move |_| {
        let current = current.get()?;
        let above = entries.with_value(|entries| {
            entries.iter().find(|entry| entry.heading.anchor == current).map(|entry| entry.ancestors.clone()).unwrap_or_default()
        });
        folded.with(|folded| above.into_iter().find(|anchor| folded.contains(anchor))).or(Some(current))
    });
    let count = entries.with_value(Vec::len);
    let visible_count = Memo::new(move |_| if show_all.get() { count } else { count.min(INITIAL_HEADINGS) });
    let list = move || {
        let entries = entries.with_value(|entries| entries[..visible_count.get()].to_vec());
        let row = |(index, entry): (usize, NestedHeading)| {
            let anchor = StoredValue::new(entry.heading.anchor.clone());
            let is_folded = Memo::new(move |_| folded.with(|folded| anchor.with_value(|anchor| folded.contains(anchor))));
            let is_current = Memo::new(move |_| marked.with(|marked| anchor.with_value(|anchor| marked.as_ref() == Some(anchor))));
            let state = OutlineRowState { index, is_folded, is_current };
            let on_click = move |event| on_choose.map_or((), |on_choose| on_choose.run((index, event)));
            view! { <OutlineRow entry state folded chosen on_click>{marks.map(|marks| marks.run(state))}</OutlineRow> }
        };
        untrack(|| entries.into_iter().enumerate().map(row).collect_view())
    };
    (count > 0).then(|| {
        view! {
            <nav class="outline" aria-label="Outline">
                <ol class="plain">{list}</ol>
            </nav>
        }
    })
}

/// A heading's link and the button that collapses its subheadings.
#[component]
fn OutlineRow(
    entry: NestedHeading,
    state: OutlineRowState,
    folded: Memo<BTreeSet<String>>,
    chosen: RwSignal<BTreeMap<String, bool>>,
    on_click: impl Fn(MouseEvent) + 'static,
    children: Children,
) -> impl IntoView {
    let NestedHeading { heading: Heading { text, anchor, .. }, depth, ancestors: above, has_children: parent } = entry;
    let (text, link) = (spell_out(&text), format!("#{anchor}"));
    let (closed, is_current) = (state.is_folded, move || state.is_current.get().then_some("location"));
    let hidden = move || folded.with(|folded| above.iter().any(|anchor| folded.contains(anchor)));
    let toggle = move |_| {
        let is_folded = !closed.get_untracked();
        chosen.update(|chosen| chosen.extend([(anchor.clone(), is_folded)]));
    };
    let fold = parent.then(|| {
        let name = format!("Subsections of “{text}”");
        view! {
            <button type="button" class="outline-fold" aria-label=name aria-expanded=move || (!closed.get()).to_string() on:click=toggle>
                <Icon name=Signal::derive(move || if closed.get() { "chevron-right" } else { "chevron-down" })/>
            </button>
        }
    });
    view! {
        <li data-depth=depth.to_string() hidden=hidden>
            <a href=link aria-current=is_current on:click=on_click>{text}</a>
            {fold}
            {children()}
        </li>
    }
}
