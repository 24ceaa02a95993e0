//! The margin's lines, each level with its passage or just below the line before it.

use std::collections::BTreeMap;

use leptos::prelude::*;
use model::ids::ThreadId;
use model::why::PassageMark;

use super::Margin;
use crate::components::{Icon, mark_label};
use crate::pages::links;

/// In px, as in `style/components/why.css`.
const LINE_HEIGHT: i32 = 26;

/// A passage, and the open proposal that the line names. `None` is the line of its history.
type LineId = (ThreadId, Option<i32>);

/// Each line's distance from the top of the text, in px.
pub(super) type Rows = Memo<BTreeMap<LineId, i32>>;

/// Pushes the lines apart, and leaves out one that would only repeat a line at its own height.
pub(super) fn stack_lines(tops: &BTreeMap<ThreadId, i32>, marks: &[PassageMark]) -> BTreeMap<LineId, i32> {
    let mut lines: Vec<(i32, LineId, Option<&str>)> = Vec::new();
    for (mark, top) in marks.iter().filter_map(|mark| Some((mark, *tops.get(&mark.id)?))) {
        lines.extend(mark.words.as_deref().map(|words| (top, (mark.id, None), Some(words))));
        lines.extend(mark.rivals.iter().map(|rival| (top, (mark.id, Some(rival.proposal)), None)));
    }
    lines.sort_unstable();
    let (mut rows, mut said, mut free) = (BTreeMap::new(), BTreeMap::new(), 0);
    for (top, id, words) in lines {
        if said.get(&(id.1, words)).is_none_or(|at| top >= at + LINE_HEIGHT) {
            let top = top.max(free);
            rows.insert(id, top);
            said.insert((id.1, words), top);
            free = top + LINE_HEIGHT;
        }
    }
    rows
}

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

#[cfg(test)]
mod tests {
    use uuid::Uuid;

    use super::*;

    #[test]
    fn lines_neither_overlap_nor_repeat_each_other() {
        let id = |number| ThreadId(Uuid::from_u128(number));
        let mark = |(number, words): (u128, &str)| PassageMark {
            id: id(number),
            place: Some((0, 1)),
            positions: None,
            words: Some(words.into()),
            has_open_question: false,
            is_changed: false,
            threads: Vec::new(),
            rivals: Vec::new(),
        };
        let tops = [(1, 100), (2, 100), (3, 110), (4, 400)].map(|(number, top)| (id(number), top));
        let rows = stack_lines(&tops.into(), &[(1, "same"), (2, "same"), (3, "other"), (4, "same")].map(mark));
        assert_eq!(rows, BTreeMap::from([(1, 100), (3, 126), (4, 400)].map(|(number, top)| ((id(number), None), top))));
    }
}
