//! Rows that follow other people's changes without moving under the pointer.
//! `app/editor/src/base/viewport/focus-recovery.ts` keeps their focus.

use std::collections::HashSet;

use leptos::prelude::*;
use model::page::in_places_of;

/// While the pointer is on the list, rows change their words but keep their places.
#[component]
pub fn LiveRows<T, F>(
    /// The accessible name.
    label: &'static str,
    /// As for [`crate::components::Rows`].
    #[prop(optional)]
    class: &'static str,
    rows: Memo<Vec<T>>,
    /// Identifies a row across updates.
    key: fn(&T) -> String,
    /// Draws a [`crate::components::Row`].
    row: F,
) -> impl IntoView
where
    T: Clone + PartialEq + Send + Sync + 'static,
    F: Fn(T) -> AnyView + Copy + Send + Sync + 'static,
{
    let is_held = RwSignal::new(false);
    let shown = Memo::new(move |before: Option<&Vec<T>>| {
        let (is_held, fresh) = (is_held.get(), rows.get());
        without_repeats(if let Some(before) = before.filter(|_| is_held) { in_places_of(before, &fresh, key) } else { fresh }, key)
    });
    let draw = move |initial: T| {
        let id = key(&initial);
        let current = Memo::new(move |_| shown.with(|rows| rows.iter().find(|other| key(other) == id).unwrap_or(&initial).clone()));
        move || row(current.get())
    };
    let hold = move || {
        if !is_held.get_untracked() {
            is_held.set(true);
        }
    };
    view! {
        <ul
            class=format!("rows linked listing {class}")
            aria-label=label
            on:pointerenter=move |_| hold()
            on:pointermove=move |_| hold()
            on:pointerleave=move |_| is_held.set(false)
        >
            <For each=move || shown.get() key=move |row: &T| key(row) children=draw/>
        </ul>
    }
}

/// A row that was renamed between two pages can be on both.
fn without_repeats<T>(mut rows: Vec<T>, key: fn(&T) -> String) -> Vec<T> {
    let mut seen = HashSet::new();
    rows.retain(|row| seen.insert(key(row)));
    rows
}
