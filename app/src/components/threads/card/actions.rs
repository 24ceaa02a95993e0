//! What a thread waits for: publishing or discarding a draft, and answering or checking its point.

mod answer;
mod check;
mod disagree;
mod draft;

use leptos::prelude::*;
use model::ids::ThreadId;
use model::thread::{PointState, Thread};

use self::answer::AnswerForm;
use self::check::CheckButtons;
pub use self::disagree::DisagreeForm;
use self::disagree::DisagreementActions;
use self::draft::DraftActions;
use super::state::Card;
use crate::components::threads::margin::MarginState;
use crate::editor;

/// A suggestion is accepted or rejected, so it is not answered.
#[component]
pub(super) fn CardActions(thread: Memo<Thread>, state: Memo<PointState>, is_active: Memo<bool>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let was_active = Memo::new(move |before| before == Some(&true) || is_active.get());
    let drafts = move || if was_active.get() { thread.with(Thread::drafts) } else { Vec::new() };
    // The key includes the text, which identifies the reply.
    let key = |(draft, reply): &(ThreadId, Option<String>)| (*draft, reply.clone());
    let may_answer =
        move || thread.with(|thread| thread.suggestion.is_none()) && margin.user.is_editor.get() && margin.round.get().sent.is_some();
    let is_written_in = move || margin.writing_in.get() == Some(thread.with_untracked(|thread| thread.id));
    let is_answering =
        Memo::new(move |before| thread.with(|thread| takes_answer(thread, state.get())) || (before == Some(&true) && is_written_in()));
    let may_reconsider = move || {
        matches!(state.get(), PointState::Settled | PointState::Waiting)
            && margin.round.get().sent.is_some()
            && thread.with(Thread::is_started_by_caller)
    };
    view! {
        <Show when=move || was_active.get() && is_answering.get() && may_answer()><AnswerForm thread/></Show>
        <Show when=move || state.get() == PointState::ToCheck><CheckButtons thread is_active/></Show>
        <Show when=move || is_active.get() && may_reconsider()><DisagreementActions thread/></Show>
        <For each=drafts key=key let((draft, reply))><DraftActions thread draft reply/></For>
    }
    .into_any()
}

/// An author can add their own answer to one that another author has not sent yet.
pub(super) fn takes_answer(thread: &Thread, state: PointState) -> bool {
    state == PointState::ToAnswer || (thread.yours && thread.drafted_answer().is_some_and(|answer| !answer.mine))
}

/// Goes to the next point that waits for the user, after the last to the first. Without one, a reviewer goes on to the other changes.
pub(super) fn advance(margin: &MarginState, from: ThreadId) {
    let listed = margin.listed.get_untracked();
    margin.tick_card(from);
    margin.dealt_with.update_value(|dealt_with| dealt_with.push(from));
    let (before, after) = listed.split_at(listed.iter().position(|one| one.id == from).map_or(0, |at| at + 1));
    let skipped = before.iter().filter(|one| !margin.dealt_with.with_value(|dealt_with| dealt_with.contains(&one.id)));
    if let Some(next) = after.iter().chain(skipped).find(|one| one.state.is_pending()) {
        margin.go_to_thread(next.id);
        editor::focus_in_place(&format!("thread-{}", next.id));
    } else {
        margin.active.set(None);
        editor::focus_in_place("threads");
        margin.focus_unseen_changes();
    }
}

/// Returns the shortcut of a button, which only the active card has.
pub(super) fn key_if_active(key: &'static str) -> Signal<Option<&'static str>> {
    let card = expect_context::<Card>();
    Signal::derive(move || card.with(|card| card.is_active && !card.thread.is_provisional()).then_some(key))
}
