//! The margin's lines, each level with its passage or just below the line before it.

use std::collections::{BTreeMap, BTreeSet};

use leptos::prelude::*;
use model::debate::{DebateMark, ProposedChange, Standing};
use model::ids::ThreadId;
use uuid::Uuid;

use super::Margin;
use crate::components::Icon;
use crate::pages::links;

/// In px, as in `style/pages/design.css`.
const LINE_HEIGHT: i32 = 26;

/// Each line's distance from the top of the text, in px.
pub(super) type Rows = Memo<BTreeMap<ThreadId, i32>>;

/// The reader measures passages by a thread's id, so each proposed change gets one that no thread has.
pub(super) fn change_id(index: usize) -> ThreadId {
    ThreadId(Uuid::from_u128(index as u128))
}

/// Pushes the lines apart. A proposal gets one line for all its changes in one block.
pub(super) fn stack_lines(tops: &BTreeMap<ThreadId, i32>, changes: &[ProposedChange]) -> BTreeMap<ThreadId, i32> {
    let (mut tops, mut seen) = (tops.clone(), BTreeSet::new());
    for (index, change) in changes.iter().enumerate() {
        if !seen.insert((change.proposal, tops.get(&change_id(index)).copied())) {
            tops.remove(&change_id(index));
        }
    }
    let ordered: BTreeSet<(i32, ThreadId)> = tops.into_iter().map(|(id, top)| (top, id)).collect();
    let mut free = 0;
    let place = |(top, id): (i32, ThreadId)| {
        let top = top.max(free);
        free = top + LINE_HEIGHT;
        (id, top)
    };
    ordered.into_iter().map(place).collect()
}

/// Returns a line's or a card's position as a CSS length.
pub(super) fn top_of(rows: Rows, id: ThreadId) -> String {
    format!("{}px", rows.with(|rows| rows.get(&id).copied().unwrap_or_default()))
}

pub(super) fn heading(mark: &DebateMark) -> &'static str {
    if mark.standing == Standing::Asked && !mark.resolved { "Open point" } else { "Why?" }
}

#[component]
pub(super) fn DebateLine(margin: Margin, mark: DebateMark, rows: Rows) -> impl IntoView {
    let (id, is_placed, heading) = (mark.thread, mark.place.is_some(), heading(&mark));
    let is_open = move || margin.opened.get() == Some(id);
    view! {
        <button
            type="button"
            class="margin-line"
            id=format!("why-{id}")
            hidden=move || is_placed && rows.with(|rows| !rows.contains_key(&id))
            style=("--top", move || top_of(rows, id))
            aria-expanded=move || is_open().to_string()
            on:click=move |_| if is_open() { margin.opened.set(None) } else { margin.open(id) }
        >
            <Icon name="message-square"/>
            <span><b>{heading}</b> " " {mark.words}</span>
        </button>
    }
    .into_any()
}

#[component]
pub(super) fn ChangeLine(margin: Margin, id: ThreadId, change: ProposedChange, rows: Rows) -> impl IntoView {
    let link = margin.team.with_value(|team| links::proposal(team, margin.number, change.proposal, ""));
    let (tooltip, words) = (change.title, format!("{} proposes a change here", change.by.name));
    view! {
        <a class="margin-line" href=link title=tooltip hidden=move || rows.with(|rows| !rows.contains_key(&id)) style=("--top", move || top_of(rows, id))>
            <Icon name="git-pull-request"/>
            <span><b>{words}</b></span>
        </a>
    }
    .into_any()
}

#[cfg(test)]
mod tests {
    use model::account::Person;

    use super::*;

    #[test]
    fn lines_do_not_overlap_and_a_proposal_has_one_for_each_block() {
        let change = ProposedChange { proposal: 2, title: String::new(), by: Person { id: None, name: String::new(), via: None }, at: 0 };
        let tops = [(0, 100), (1, 100), (7, 110), (8, 400)].map(|(index, top)| (change_id(index), top));
        let rows = stack_lines(&tops.into(), &[change.clone(), change]);
        assert_eq!(rows, BTreeMap::from([(0, 100), (7, 126), (8, 400)].map(|(index, top)| (change_id(index), top))));
    }
}
