//! The margin's lines, each level with its passage or just below the line before it.

use std::collections::BTreeMap;

use leptos::prelude::*;
use model::ids::ThreadId;
use model::why::PassageMark;
use model::why::lines::{LineId, count_rows};

use super::Margin;
use crate::components::{Icon, mark_label};
use crate::pages::links;

/// Each line's distance from the top of the text, in px.
pub(super) type Rows = Memo<BTreeMap<LineId, i32>>;

fn top_of(rows: Rows, id: LineId) -> String {
    format!("{}px", rows.with(|rows| rows.get(&id).copied().unwrap_or_default()))
}

/// `open` is the passage whose card is shown.
#[component]
pub(super) fn PassageLines(margin: Margin, mark: PassageMark, rows: Rows, open: Memo<Option<ThreadId>>) -> impl IntoView {
    let (id, is_placed) = (mark.id, mark.place.is_some());
    let is_hidden = move |line: LineId| is_placed && rows.with(|rows| !rows.contains_key(&line));
    let history = mark_label(&mark).map(|label| {
        view! {
            <button
                type="button"
                class="margin-line"
                id=format!("why-{id}")
                hidden=move || is_hidden((id, None))
                style=("--top", move || top_of(rows, (id, None)))
                style=("--rows", move || rows.with(|rows| count_rows(rows, (id, None))).to_string())
                aria-expanded=move || (open.get() == Some(id)).to_string()
                on:click=move |_| if open.get() == Some(id) { margin.opened.set(None) } else { margin.open(id) }
            >
                {label}
            </button>
        }
    });
    let rivals = mark.rivals.into_iter().map(|rival| {
        let (line, words) = ((id, Some(rival.proposal)), format!("{} proposes a change here", rival.by));
        let address = margin.team.with_value(|team| links::proposal(team, margin.number, rival.proposal, ""));
        view! {
            <a class="margin-line" href=address title=rival.title hidden=move || is_hidden(line) style=("--top", move || top_of(rows, line))>
                <Icon name="git-pull-request"/>
                <span><b>{words}</b></span>
            </a>
        }
    });
    view! { {history} {rivals.collect_view()} }.into_any()
}
