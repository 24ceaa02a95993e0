//! A document's outline, with the current heading marked.

mod row;

use std::collections::{BTreeMap, BTreeSet};

use leptos::ev::MouseEvent;
use leptos::prelude::*;
use model::section::{Heading, NestedHeading, nest_headings};

use self::row::{OutlineRow, RowState};
pub use self::row::{SectionMarks, Tick};
use crate::components::Resting;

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
    /// Returns what stands beside a heading, given its index and whether its subheadings are hidden.
    #[prop(optional)]
    marks: Option<Callback<(usize, bool), SectionMarks>>,
    /// Called with a heading's index when its tick is clicked.
    #[prop(optional)]
    on_tick: Option<Callback<usize>>,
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
            entries.iter().find(|entry| entry.heading.anchor == current).map_or_default(|entry| entry.ancestors.clone())
        });
        folded.with(|folded| above.into_iter().find(|anchor| folded.contains(anchor))).or(Some(current))
    });
    let count = entries.with_value(Vec::len);
    let visible_count = Memo::new(move |_| if show_all.get() { count } else { count.min(INITIAL_HEADINGS) });
    let state_of = move |index: usize, entry: &NestedHeading| {
        let is_folded = |anchor| folded.with(|folded| folded.contains(anchor));
        let (is_hidden, is_folded) = (entry.ancestors.iter().any(is_folded), is_folded(&entry.heading.anchor));
        let is_current = marked.with(|marked| marked.as_ref() == Some(&entry.heading.anchor));
        RowState { is_hidden, is_folded, is_current, marks: marks.map_or_default(|marks| marks.run((index, is_folded))) }
    };
    let list = move || {
        let row = |(index, entry): (usize, &NestedHeading)| {
            let (first, entry) = (untrack(|| state_of(index, entry)), entry.clone());
            Resting::new(first, move |state| view! { <OutlineRow index entry state chosen on_choose on_tick/> }.into_any())
        };
        let (rows, views): (Vec<_>, Vec<_>) = entries.with_value(|all| all.iter().take(visible_count.get()).enumerate().map(row).unzip());
        Effect::new(move || {
            entries.with_value(|all| rows.iter().enumerate().for_each(|(index, row)| row.update(|_| state_of(index, &all[index]))));
        });
        views
    };
    (count > 0).then(|| {
        view! {
            <nav class="outline" aria-label="Outline">
                <ol class="plain">{list}</ol>
            </nav>
        }
    })
}
