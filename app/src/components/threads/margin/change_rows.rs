//! The changes that no card shows, as one row for each section at the end of a reviewer's list.

use leptos::prelude::*;
use model::outline::unseen::section_name;

use super::state::MarginState;
use crate::components::Icon;

/// A section's changes.
#[derive(Clone, PartialEq)]
pub(super) struct ChangeRow {
    heading: String,
    /// The number of its first change.
    first: u32,
    /// The numbers of those that have not been seen.
    pub unseen: Vec<u32>,
}

pub(super) fn use_change_rows() -> Memo<Vec<ChangeRow>> {
    let margin = expect_context::<MarginState>();
    Memo::new(move |_| {
        let changes = if margin.is_checking() { margin.changes_to_read() } else { Vec::new() };
        let rows = changes.chunk_by(|(one, _), (next, _)| one.heading == next.heading).map(|section| ChangeRow {
            heading: section_name(&section[0].0.heading),
            first: section[0].0.number,
            unseen: section.iter().filter(|(_, is_seen)| !is_seen).map(|(one, _)| one.number).collect(),
        });
        rows.collect()
    })
}

#[component]
pub(super) fn ChangeRows(rows: Memo<Vec<ChangeRow>>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let row = move |ChangeRow { heading, first, .. }| {
        let unseen = Memo::new(move |_| rows.read().iter().find(|row| row.first == first).map_or_default(|row| row.unseen.clone()));
        let is_next = move || {
            let is_past_points = margin.active.get().is_none() && margin.listed.read().iter().all(|one| !one.state.is_pending());
            is_past_points && rows.read().iter().find(|row| !row.unseen.is_empty()).is_some_and(|row| row.first == first)
        };
        let state = move || match unseen.read().len() {
            0 => "Seen".to_owned(),
            1 => "Show".to_owned(),
            count => format!("Show {count}"),
        };
        let (is_seen, show) =
            (move || unseen.read().is_empty(), move |_| margin.show_change(unseen.get_untracked().first().copied().unwrap_or(first)));
        view! {
            <button type="button" class="point-line change-row" class:done=is_seen data-key=move || is_next().then_some("e") on:click=show>
                <Icon name=Signal::derive(move || if is_seen() { "check" } else { "circle" })/>
                <span class="cut">"Other changes in " {heading}</span> " " <span>{state}</span>
            </button>
        }
    };
    view! { <For each=move || rows.get() key=|row| format!("{} {}", row.first, row.heading) children=row/> }.into_any()
}
