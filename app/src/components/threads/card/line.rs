//! A thread in one line: its first words, its kind and what became of it.

use leptos::prelude::*;
use model::sentence::{strip_tags, truncate_quote};
use model::suggestion::{AnchoredEdit, SuggestionState};
use model::thread::{Comment, Kind, PointState, Thread};

use super::kind::kind_name;
use crate::components::threads::margin::{MarginState, point_mark};
use crate::editor;

/// More than fits in a line, which the style sheet cuts.
const LINE_CHARS: usize = 100;

/// Returns the start of a thread's first comment, or else what it suggests.
pub fn first_words(thread: &Thread) -> String {
    let edit = thread.suggestion.as_ref().and_then(|suggestion| suggestion.edits.first());
    let text = match edit.map(AnchoredEdit::trimmed) {
        Some((old, "")) => format!("Suggested removing “{old}”"),
        Some(("", new)) => format!("Suggested adding “{new}”"),
        Some((old, new)) => format!("Suggested “{new}” for “{old}”"),
        None => thread.comments.first().map_or_default(plain_words),
    };
    truncate_quote(&text, LINE_CHARS)
}

/// Falls back to the source if the comment has no words, such as a rule.
pub fn plain_words(comment: &Comment) -> String {
    Some(strip_tags(&comment.html)).filter(|words| !words.trim().is_empty()).unwrap_or_else(|| comment.body.clone())
}

/// Renders nothing for a plain comment or a suggestion.
#[component]
pub fn KindTag(kind: Kind) -> impl IntoView {
    let class = if kind == Kind::Blocking { "tag badge danger" } else { "tag badge" };
    matches!(kind, Kind::Blocking | Kind::Nit).then(|| view! { <span class=class>{kind_name(kind)}</span> })
}

/// Stands in for the card of an earlier note, or of a point that the user has dealt with, and opens it.
#[component]
pub(super) fn PointLine(thread: Memo<Thread>, state: Memo<PointState>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let id = thread.with_untracked(|thread| thread.id);
    let outcome = move || {
        thread.with(|thread| match (state.get(), thread.suggestion.as_ref().map(|suggestion| suggestion.state)) {
            _ if thread.is_note() => match thread.comments.len().saturating_sub(1) {
                0 => format!("Revision {}", thread.revision.unwrap_or_default()),
                1 => "1 reply".into(),
                replies => format!("{replies} replies"),
            },
            (PointState::Drafted(outcome), _) => {
                let other = thread.drafted_answer().filter(|answer| !answer.mine).map(|answer| format!("{} · ", answer.by.name));
                format!("{}{} · not sent", other.unwrap_or_default(), outcome.label())
            }
            (PointState::Waiting, _) => format!("Waiting for {}", thread.started_by().map_or("", |by| by.name.as_str())),
            _ if thread.disagreement().is_some() => "Disagreed".into(),
            (_, Some(SuggestionState::Accepted)) => "Accepted".into(),
            (_, Some(SuggestionState::Rejected)) => "Rejected".into(),
            (_, Some(SuggestionState::Withdrawn)) => "Withdrawn".into(),
            _ if thread.is_started_by_caller() => "Satisfied".into(),
            _ => "Resolved".into(),
        })
    };
    let open = move |_| {
        margin.go_to_thread(id);
        editor::focus_in_place(&format!("thread-{id}"));
    };
    view! {
        <button type="button" class="point-line" on:click=open>
            {move || point_mark(&thread.read(), state.get())}
            <span class="cut">{move || thread.with(first_words)}</span> " " <span>{outcome}</span>
        </button>
    }
    .into_any()
}
