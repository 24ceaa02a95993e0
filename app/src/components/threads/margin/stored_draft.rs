//! The stored draft of a new thread: one line of JSON with its passage and kind, then its text.

use leptos::prelude::*;
use model::selection::Selection;
use model::thread::Kind;

use super::state::MarginState;
use crate::editor;

pub(super) fn draft_key(margin: &MarginState) -> String {
    format!("thread {}", margin.proposal)
}

/// Stores the current draft. Tracks the signals that it reads.
pub(super) fn store(margin: &MarginState) {
    let (Some(draft), kind, body) = (margin.composer.draft.get(), margin.composer.kind.get(), margin.composer.body.get()) else { return };
    let head = serde_json::to_string(&(draft.on, kind)).unwrap_or_default();
    editor::keep_field(&draft_key(margin), &if body.is_empty() && kind != Kind::Suggestion { body } else { format!("{head}\n{body}") });
}

/// Returns the key of a new suggestion's replacement.
pub(super) fn replacement_key(margin: &MarginState) -> String {
    format!("replacement {}", margin.proposal)
}

/// Deletes the stored draft and closes the composer. The next comment starts plain.
pub(super) fn discard(margin: &MarginState) {
    editor::keep_field(&draft_key(margin), "");
    editor::keep_field(&replacement_key(margin), "");
    margin.composer.draft.set(None);
    margin.composer.body.set(String::new());
    margin.composer.replacement.set(None);
    margin.composer.kind.set(Kind::Question);
}

/// Reopens a stored draft, unless another is being written or the page was left.
pub(super) fn restore(margin: &MarginState, stored: &str) {
    let (head, body) = stored.split_once('\n').unwrap_or(("", stored));
    if margin.composer.draft.try_with_untracked(Option::is_none) == Some(true) {
        let (on, kind): (Option<Selection>, Kind) = serde_json::from_slice(head.as_bytes()).unwrap_or((None, Kind::Question));
        margin.composer.body.set(body.to_owned());
        margin.composer.kind.set(kind);
        margin.compose(on, kind == Kind::Suggestion);
    }
}
