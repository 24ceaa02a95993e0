//! The passages that the editor or the reader highlights.

use leptos::prelude::*;
use model::bridge::marks::{MarkEdit, MarkSuggestion, ThreadMark};
use model::ids::ThreadId;
use model::outgoing::{Act, Outgoing};
use model::rail::find_place;
use model::revision::ComparisonSide;
use model::selection::ShownTexts;
use model::suggestion::{AnchoredEdit, Suggestion};
use model::thread::{Anchor, Kind, PointState, Thread, ThreadPlace, ThreadTarget};

use crate::components::{MarginState, ThreadedText};

fn to_mark_suggestion(suggestion: &Suggestion) -> MarkSuggestion<'_> {
    let Suggestion { mine, state, edits, .. } = suggestion;
    MarkSuggestion { mine: *mine, state: *state, outdated: !suggestion.still_applies(), edits: edits.iter().map(to_mark_edit).collect() }
}

fn to_mark_edit(AnchoredEdit { anchor, original, replacement, .. }: &AnchoredEdit) -> MarkEdit<'_> {
    let (start, end) = if let Anchor::At { start, end, .. } = anchor { (start.as_str(), end.as_str()) } else { ("", "") };
    MarkEdit { start, end, original, replacement }
}

fn plain_mark<'a>(id: ThreadId, anchor: &'a Anchor, kind: &'static str) -> ThreadMark<'a> {
    let (from, to, start, end) = match anchor {
        Anchor::At { from, to, start, end, .. } => (*from, *to, start.as_str(), end.as_str()),
        Anchor::Whole | Anchor::Detached => (0, 0, "", ""),
    };
    ThreadMark { id, from, to, old: None, start, end, kind, resolved: false, suggestion: None, answer: None }
}

fn to_mark<'a>(thread: &'a Thread, place: Option<&'a ThreadPlace>) -> Option<ThreadMark<'a>> {
    let Thread { id, kind, anchor, suggestion, .. } = thread;
    let own = ThreadMark { suggestion: suggestion.as_ref().map(to_mark_suggestion), ..plain_mark(*id, anchor, kind.as_str()) };
    match (place, anchor) {
        (Some(ThreadPlace { old, new, positions, .. }), _) => {
            let (start, end) = positions.as_ref().map_or((own.start, own.end), |(start, end)| (start, end));
            new.map(|(from, to)| ThreadMark { from, to, old: *old, start, end, ..own })
        }
        (None, Anchor::At { .. }) => Some(own),
        // A suggestion for an empty text, which the editor places itself.
        (None, Anchor::Whole) => suggestion.is_some().then_some(own),
        (None, Anchor::Detached) => None,
    }
}

/// The server cannot place a comment that it never got, so the passage is marked only in the text in which it was selected.
fn to_failed_mark(failed: &Outgoing, shown: ThreadedText, texts: ShownTexts) -> Option<ThreadMark<'_>> {
    let Act::Start { on: Some(on), kind, .. } = &failed.act else { return None };
    let (start, end, old) = match &on.place {
        ThreadTarget::Live { .. } if shown != ThreadedText::LIVE => return None,
        ThreadTarget::Live { start, end } => (start.as_str(), end.as_str(), None),
        place => ("", "", matches!(place, ThreadTarget::Frozen { .. }).then_some(on.range)),
    };
    let ((from, to), id, kind) = (old.map_or(on.range, |(from, _)| (from, from)), failed.thread(), kind.as_str());
    on.fits(texts).then_some(ThreadMark { id, from, to, old, start, end, kind, resolved: false, suggestion: None, answer: None })
}

/// Returns the marks for a text as JSON. An effect that calls this runs again when they change.
pub fn marks_json(margin: &MarginState, shown: ThreadedText, texts: ShownTexts) -> String {
    let (places, round) = (margin.places.read(), margin.round.get());
    let (is_live, places) = (shown.to == ComparisonSide::Live, if places.0 == Some(shown) { places.1.as_slice() } else { &[] });
    // The cards go with the last conflict, and do not announce that their marks have gone too.
    let conflicts = if margin.conflicts.get() == 0 || !is_live { Vec::new() } else { margin.conflict_marks.get() };
    let (failed, histories) = (margin.failed_acts(), margin.history_marks.get());
    margin.threads.with(|threads| {
        let mut marks = Vec::new();
        for thread in threads {
            let place = find_place(places, thread.id);
            // Until its place arrives, a thread's offsets fit only the live text.
            let Some(mark) = to_mark(thread, place).filter(|_| is_live || place.is_some()) else { continue };
            marks.push(ThreadMark { resolved: thread.point_state(round) == PointState::Settled, ..mark });
        }
        let unknown = failed.iter().filter(|one| threads.iter().all(|thread| thread.id != one.thread()));
        marks.extend(unknown.filter_map(|one| to_failed_mark(one, shown, texts)));
        for (others, kind, resolved) in [(&conflicts, Kind::Blocking.as_str(), false), (&histories, "history", true)] {
            let anchored = others.iter().filter(|(_, anchor)| matches!(anchor, Anchor::At { .. }));
            marks.extend(anchored.map(|(id, anchor)| ThreadMark { resolved, ..plain_mark(*id, anchor, kind) }));
        }
        serde_json::to_string(&marks).unwrap_or_else(|_| "[]".into())
    })
}

/// On the server, returns the marks that the reader starts with before the page is hydrated.
pub fn served_marks(margin: &MarginState, shown: ThreadedText) -> Option<String> {
    if cfg!(feature = "ssr") { Some(untrack(|| marks_json(margin, shown, ShownTexts::default()))) } else { None }
}
