//! The histories of a proposal's passages, among its threads. A changed passage has a line, and any marked one opens its card.

use api::why::GetPassageHistory;
use leptos::ev::KeyboardEvent;
use leptos::prelude::*;
use model::ids::ThreadId;
use model::invisible::spell_out;
use model::revision::ComparisonSide;
use model::thread::Anchor;
use model::why::{ExplainedText, PassageHistory, PassageMark};

use super::{LoadedHistory, PassageTimeline, loaded_history, loaded_marks, mark_label};
use crate::components::{Icon, MarginState, Refetchable, Toasts};
use crate::editor;
use crate::live::{PageHint, on_hint};

/// Passages that start within this many characters and would say the same share one line.
const NEAR: u32 = 400;

#[component]
pub fn PassageCards(team: String, number: i32) -> impl IntoView {
    let (margin, design) = (expect_context::<MarginState>(), StoredValue::new((team, number)));
    let text = move || ExplainedText::Proposed { proposal: margin.proposal, side: margin.shown.get_untracked().to };
    let marks = loaded_marks(text);
    let opened = Memo::new(move |_| margin.active.get().filter(|id| marks.with(|marks| marks.iter().any(|mark| mark.id == *id))));
    let history = loaded_history(move || opened.get_untracked().map(|id| GetPassageHistory { text: text(), id }));
    load(&margin, marks, history, opened);
    Effect::new(move || {
        let (shown, all) = (margin.shown.get_untracked(), marks.get());
        // A comparison folds what is unchanged.
        let in_text = all.into_iter().filter(|mark| mark.is_changed || shown.from.is_none());
        margin.history_marks.set(in_text.filter_map(|mark| anchor(mark, shown.to == ComparisonSide::Live)).collect());
    });
    // Without notifying, because the subscribers may be leaving the page too.
    on_cleanup(move || {
        margin.history_marks.try_update_untracked(Vec::clear);
    });
    let listed = Memo::new(move |_| marks.with(|marks| with_lines(marks, opened.get())));
    Effect::new(move || listed.with(|_| editor::margin::arrange()));
    view! { <For each=move || listed.get() key=|id| *id let(id)><PassageCard id marks history design/></For> }.into_any()
}

fn load(margin: &MarginState, marks: Refetchable<Vec<PassageMark>>, history: LoadedHistory, opened: Memo<Option<ThreadId>>) {
    let margin = *margin;
    let (shown, toasts) = (Memo::new(move |_| margin.shown.get()), use_context::<Toasts>());
    Effect::new(move || {
        shown.track();
        // Their places are those of the text before.
        marks.update(Vec::clear);
        marks.refetch();
    });
    Effect::new(move || {
        if opened.get().is_some() {
            history.refetch();
        }
    });
    let refetch = move || {
        marks.refetch();
        if opened.get_untracked().is_some() {
            history.refetch();
        }
    };
    Effect::watch(move || [margin.paused, margin.design_changed].iter().for_each(Track::track), move |(), _, _| refetch(), false);
    on_hint(move |hint| {
        if hint == PageHint::All {
            refetch();
        }
    });
    Effect::new(move || {
        if let Some((error, toasts)) = history.error().zip(toasts)
            && history.with_untracked(|loaded| loaded.as_ref().map(|(id, _)| *id)) != opened.get_untracked()
        {
            margin.active.set(None);
            toasts.show(error.to_string());
        }
    });
}

fn anchor(mark: PassageMark, is_live: bool) -> Option<(ThreadId, Anchor)> {
    let ((from, to), (start, end)) = (mark.place?, if is_live { mark.positions? } else { Default::default() });
    Some((mark.id, Anchor::At { from, to, start, end, changed: false }))
}

/// Returns the passages that stand in the rail.
fn with_lines(marks: &[PassageMark], opened: Option<ThreadId>) -> Vec<ThreadId> {
    let start = |mark: &PassageMark| mark.place.map_or(0, |(from, _)| from);
    let mut listed: Vec<&PassageMark> = marks.iter().filter(|mark| mark.is_changed || Some(mark.id) == opened).collect();
    listed.dedup_by(|next, last| {
        let is_same = (&next.ending, &next.words, &next.rivals) == (&last.ending, &last.words, &last.rivals);
        Some(next.id) != opened && is_same && start(next).abs_diff(start(last)) < NEAR
    });
    listed.into_iter().map(|mark| mark.id).collect()
}

#[component]
fn PassageCard(
    id: ThreadId,
    marks: Refetchable<Vec<PassageMark>>,
    history: LoadedHistory,
    design: StoredValue<(String, i32)>,
) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let shown = Memo::new(move |_| {
        history.get().filter(|(loaded, _)| *loaded == id && margin.active.get() == Some(id)).map(|(_, history)| history)
    });
    let is_open = Memo::new(move |_| shown.with(Option::is_some));
    let label = move || marks.with(|marks| marks.iter().find(|mark| mark.id == id).map(line_view));
    // A click in the text leaves the focus there, because the user may be about to type.
    let takes_focus = StoredValue::new(false);
    let open = move |_| {
        takes_focus.set_value(true);
        margin.go_to_thread(id);
    };
    let close = Callback::new(move |()| {
        margin.active.set(None);
        editor::focus_in_place(&format!("why-{id}"));
    });
    let card = move |first: PassageHistory| {
        let history = Memo::new(move |_| shown.get().unwrap_or_else(|| first.clone()));
        if takes_focus.try_update_value(std::mem::take) == Some(true) {
            editor::focus_in_place(&format!("history-{id}"));
        }
        let on_key = move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                close.run(());
            }
        };
        view! {
            <section id=format!("history-{id}") aria-label="Why?" tabindex="-1" on:keydown=on_key><PassageTimeline history design close/></section>
        }
    };
    view! {
        <div class="thread why-card" id=format!("thread-{id}") data-active=move || (margin.active.get() == Some(id)).to_string() data-open=is_open>
            <button type="button" class="why-line" id=format!("why-{id}") hidden=is_open on:click=open>{label}</button>
            {move || if is_open.get() { shown.get_untracked().map(card) } else { None }}
        </div>
    }
    .into_any()
}

fn line_view(mark: &PassageMark) -> AnyView {
    let rival = mark.rivals.first().map(|first| match mark.rivals.len() {
        1 => format!("{} also changes this in “{}”", first.by, spell_out(&first.title)),
        count => format!("{count} other proposals also change this"),
    });
    view! {
        {rival.map(|words| view! { <span class="why-rival"><Icon name="triangle-alert"/> <span>{words}</span></span> })}
        {mark_label(mark).map(|label| view! { <span class="margin-line">{label}</span> })}
    }
    .into_any()
}
