//! The last row of the active card: Reply, Resolve, Follow-up, Dismiss and the thread's kind.

use api::threads::ResolveThread;
use leptos::ev::MouseEvent;
use leptos::prelude::*;
use model::outgoing::Act;
use model::thread::{PointState, Thread};

use super::actions::{key_if_active, takes_answer};
use super::assign::AssignForm;
use super::dismiss::DismissForm;
use super::kind::KindPicker;
use super::reply::{ReplyBox, use_stored_reply};
use crate::components::threads::margin::MarginState;
use crate::components::{Call, CallError, CallForm, Icon, Toasts};

/// Stays mounted once it was needed, so that typed text is not lost. A point that waits for the user has its own buttons, and shows
/// these on request.
#[component]
pub(super) fn CardTools(thread: Memo<Thread>, state: Memo<PointState>, is_active: Memo<bool>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let (has_reply, is_asked) = (use_stored_reply(thread), RwSignal::new(false));
    Effect::new(move || {
        if is_active.get() && state.get() == PointState::ToCheck && thread.read().waits_for_reply() {
            has_reply.set(true);
        }
    });
    let has_buttons = Memo::new(move |_| match state.get() {
        PointState::ToCheck => true,
        state if thread.with(|thread| takes_answer(thread, state)) => margin.user.is_editor.get() && margin.round.get().sent.is_some(),
        _ => false,
    });
    let is_folded = Memo::new(move |_| has_buttons.get() && !thread.with(|thread| is_discussed(thread, state.get())));
    let is_wanted = move || !is_folded.get() || is_asked.get();
    let was_needed = Memo::new(move |before| before == Some(&true) || has_reply.get() || is_active.get());
    let is_new = move || thread.with(Thread::is_provisional);
    let is_plain = move || thread.with(|thread| thread.suggestion.is_none());
    let is_open = move || thread.with(|thread| thread.resolved.is_none() && !thread.draft);
    let is_locked = move || thread.with(|thread| thread.is_locked);
    let may_change_kind = move || is_plain() && !is_locked() && (thread.with(Thread::is_started_by_caller) || margin.user.is_admin.get());
    // Suggestions are accepted or rejected instead, and a card that offers Satisfied or Done needs no third way to end.
    let may_resolve = move || {
        thread.with(|thread| !thread.draft && !thread.is_open_suggestion())
            && thread.with(|thread| thread.resolved.is_none() || thread.disagreement().is_none())
            && state.get() != PointState::ToCheck
            && !(has_buttons.get() && is_plain())
            && !(is_locked() && is_open())
    };
    view! {
        <Show when=move || is_folded.get() && is_active.get()>
            <button
                type="button"
                class="button quiet square compact thread-more"
                aria-label="More about this comment"
                aria-expanded=move || is_asked.get().to_string()
                on:click=move |_| is_asked.update(|asked| *asked = !*asked)
            >
                <Icon name="ellipsis"/>
            </button>
        </Show>
        <Show when=move || was_needed.get()>
            <div class="thread-tools" inert=is_new data-shown=move || is_active.get() && is_wanted()>
                <Show when=move || !thread.with(|thread| thread.draft)><ReplyBox thread has_reply/></Show>
                <Show when=may_resolve><ResolveButton thread has_buttons/></Show>
                <Show when=move || is_open() && is_plain() && margin.user.is_editor.get()><AssignForm thread/></Show>
                <Show when=is_locked><DismissForm thread/></Show>
                <Show when=may_change_kind><KindPicker thread/></Show>
            </div>
        </Show>
    }
    .into_any()
}

/// Returns whether the last word is a plain reply, which calls for one. The form that answers a point has Discuss for that.
fn is_discussed(thread: &Thread, state: PointState) -> bool {
    let has_form = state == PointState::ToAnswer && thread.suggestion.is_none();
    !has_form && thread.resolved.is_none() && thread.comments.last().is_some_and(|last| !last.mine && last.outcome.is_none())
}

#[component]
fn ResolveButton(thread: Memo<Thread>, has_buttons: Memo<bool>) -> impl IntoView {
    let (margin, toasts) = (expect_context::<MarginState>(), expect_context::<Toasts>());
    let (id, resolve) = (thread.with_untracked(|thread| thread.id), Call::<ResolveThread>::new());
    let resolved = move || thread.with(|thread| thread.resolved.is_some());
    let is_starter = move || margin.round.get().sent.is_some() && thread.with(|thread| thread.is_point() && thread.is_started_by_caller());
    // The form is only submitted without scripts. The second click of a double click would undo the first.
    let toggle = move |event: MouseEvent| {
        event.prevent_default();
        event.stop_propagation();
        if event.detail() < 2 {
            margin.post(Act::Resolve { thread: id, resolved: !untrack(resolved) }, String::new(), toasts);
        }
    };
    // Not on an unsent answer, which `e` may just have made.
    let key = key_if_active("e");
    let key = move || {
        key.get()
            .filter(|_| !resolved() && !has_buttons.get() && thread.with(|thread| thread.comments.iter().all(|comment| !comment.draft)))
    };
    view! {
        <CallForm to=resolve>
            <input type="hidden" name="thread" value=id.to_string()/>
            <input type="hidden" name="resolved" value=move || (!resolved()).to_string()/>
            <button class="button quiet compact" data-key=key on:click=toggle>
                {move || if resolved() { "Reopen" } else if is_starter() { "Satisfied" } else { "Resolve" }}
            </button>
        </CallForm>
        <CallError of=resolve.value()/>
    }
    .into_any()
}
