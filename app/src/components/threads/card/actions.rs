//! Actions on a thread: publish or discard a draft, answer or check its point, or assign it.

mod answer;
mod assign;
mod check;
mod draft;

use leptos::prelude::*;
use model::ids::ThreadId;
use model::thread::{PointState, Thread};

use self::answer::AnswerForm;
use self::assign::AssignForm;
use self::check::CheckButtons;
use self::draft::DraftActions;
use crate::components::threads::margin::MarginState;
use crate::components::{Icon, focus_id};
use crate::editor;

/// A suggestion is accepted or rejected, so it is neither answered nor assigned.
#[component]
pub fn CardActions(thread: Memo<Thread>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let drafts = move || thread.with(Thread::drafts);
    // The key includes the text, which identifies the reply.
    let key = |(draft, reply): &(ThreadId, Option<String>)| (*draft, reply.clone());
    let state = Memo::new(move |_| thread.with(|thread| thread.point_state(margin.round.get())));
    let is_open = move || thread.with(|thread| thread.resolved.is_none() && thread.suggestion.is_none() && !thread.draft);
    let to_answer = move || state.get() == PointState::ToAnswer && is_open() && margin.is_editor.get() && margin.in_review.get();
    Effect::new(move || {
        state.track();
        margin.diffs.track();
        margin.relayout.notify();
    });
    view! {
        <Show when=move || is_open() && margin.is_editor.get()><AssignForm thread/></Show>
        <PassageDiff thread state/>
        <Show when=to_answer><AnswerForm thread/></Show>
        <Show when=move || state.get() == PointState::ToCheck><CheckButtons thread/></Show>
        <For each=drafts key=key let((draft, reply))><DraftActions thread draft reply/></For>
    }
    .into_any()
}

/// What became of the point's passage. Whoever checks a point is told if nothing did.
#[component]
fn PassageDiff(thread: Memo<Thread>, state: Memo<PointState>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let id = thread.with_untracked(|thread| thread.id);
    let diff = Memo::new(move |_| margin.diffs.with(|diffs| diffs.iter().find(|diff| diff.thread == id).cloned()));
    move || {
        let diff = diff.get().filter(|_| state.get() != PointState::Settled)?;
        if diff.changed {
            return Some(
                view! { <div class="excerpt point-diff" role="group" aria-label="What changed here" inner_html=diff.html></div> }
                    .into_any(),
            );
        }
        let resolver = thread.with(|thread| thread.resolved.as_ref().map(|resolved| resolved.by.name.clone()));
        (state.get() == PointState::ToCheck).then(|| match resolver {
            Some(name) => {
                view! { <p class="point-flag"><Icon name="triangle-alert"/>{format!("Resolved by {name}, text unchanged")}</p> }.into_any()
            }
            None => view! { <p class="muted">"Text unchanged"</p> }.into_any(),
        })
    }
}

/// Goes to the next point that waits for the user.
fn advance(margin: &MarginState, from: ThreadId) {
    let next = untrack(|| {
        let mut later = margin.listed(|_| true).into_iter().skip_while(|thread| thread.id != from).skip(1);
        later.find(|thread| thread.point_state(margin.round.get()).is_pending()).map(|thread| thread.id)
    });
    if let Some(next) = next {
        margin.go_to_thread(next);
        focus_id(format!("thread-{next}"));
    } else {
        margin.active.set(None);
        editor::focus_in_place("threads");
    }
}

/// Returns the shortcut of a button, which only the active card has.
fn key_if_active(margin: &MarginState, thread: ThreadId, key: &'static str) -> Signal<Option<&'static str>> {
    let active = margin.active;
    Signal::derive(move || (active.get() == Some(thread)).then_some(key))
}
