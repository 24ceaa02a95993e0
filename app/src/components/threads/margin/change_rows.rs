//! The changes that no card shows, as one row for each section at the end of a reviewer's list.

use leptos::ev::MouseEvent;
use leptos::prelude::*;
use model::outline::unseen::{say_changes, section_name};

use super::state::MarginState;
use super::unseen::NEXT_ROW;
use crate::components::Icon;

/// A section's changes.
#[derive(Clone, Default, PartialEq)]
pub(super) struct ChangeRow {
    heading: String,
    /// What a screen reader says of them.
    words: String,
    /// Their numbers. There is at least one.
    all: Vec<u32>,
    /// The numbers of those that have not been seen.
    pub unseen: Vec<u32>,
}

pub(super) fn use_change_rows() -> Memo<Vec<ChangeRow>> {
    let margin = expect_context::<MarginState>();
    Memo::new(move |_| {
        let changes = if margin.is_checking() { margin.changes_to_read() } else { Vec::new() };
        let rows = changes.chunk_by(|(one, _), (next, _)| one.heading == next.heading).map(|section| ChangeRow {
            heading: section_name(&section[0].0.heading),
            words: say_changes(section.iter().map(|(one, _)| one)),
            all: section.iter().map(|(one, _)| one.number).collect(),
            unseen: section.iter().filter(|(_, is_seen)| !is_seen).map(|(one, _)| one.number).collect(),
        });
        rows.collect()
    })
}

#[component]
pub(super) fn ChangeRows(rows: Memo<Vec<ChangeRow>>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let next = Memo::new(move |_| {
        let is_past_points = margin.active.get().is_none() && margin.listed.read().iter().all(|one| !one.state.is_pending());
        rows.read().iter().find(|row| is_past_points && !row.unseen.is_empty()).map(|row| row.all[0])
    });
    let row = move |ChangeRow { heading, all, .. }| {
        let first = all[0];
        let row = Memo::new(move |_| rows.read().iter().find(|row| row.all[0] == first).cloned().unwrap_or_default());
        let if_next = move |value: &'static str| (next.get() == Some(first)).then_some(value);
        let is_seen = move || row.read().unseen.is_empty();
        let state = move || match row.read().unseen.len() {
            0 => "Seen".to_owned(),
            1 => "Show".to_owned(),
            count => format!("Show {count}"),
        };
        let show = move |click: MouseEvent| {
            let ChangeRow { all, unseen, .. } = row.get_untracked();
            // The second click of a double click would pass over what the first has shown, or was meant for Satisfied.
            if click.detail() < 2 {
                margin.show_changes(if unseen.is_empty() { &all } else { &unseen });
            }
        };
        view! {
            <button
                type="button"
                class="point-line change-row"
                class:done=is_seen
                id=move || if_next(NEXT_ROW)
                data-key=move || if_next("e")
                aria-description=move || row.read().words.clone()
                on:click=show
            >
                <Icon name=Signal::derive(move || if is_seen() { "check" } else { "circle" })/>
                <span class="cut">"Other changes in " {heading}</span> " " <span>{state}</span>
            </button>
        }
    };
    view! { <For each=move || rows.get() key=|row| format!("{} {}", row.all[0], row.heading) children=row/> }.into_any()
}
