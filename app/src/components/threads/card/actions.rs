//! Actions on a thread: publish or discard a draft, mark the thread as answered, or assign it.

mod assign;
mod draft;

use api::threads::AnswerThread;
use leptos::prelude::*;
use model::ids::ThreadId;
use model::thread::Thread;

use self::assign::AssignForm;
use self::draft::DraftActions;
use crate::components::threads::margin::MarginState;
use crate::components::{Call, CallError, CallForm};

/// Resolved threads and suggestions can be neither marked as answered nor assigned.
#[component]
pub fn CardActions(thread: Memo<Thread>) -> impl IntoView {
    let drafts = move || thread.with(Thread::drafts);
    // The key includes the text, which identifies the reply.
    let key = |(draft, reply): &(ThreadId, Option<String>)| (*draft, reply.clone());
    let open = Memo::new(move |_| thread.with(|thread| thread.resolved.is_none() && thread.suggestion.is_none() && !thread.draft));
    view! {
        <For each=drafts key=key let((draft, reply))><DraftActions thread draft reply/></For>
        <Show when=move || open.get()><TurnActions thread/></Show>
    }
    .into_any()
}

/// The controls that change whose turn it is.
#[component]
fn TurnActions(thread: Memo<Thread>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let answer = Call::<AnswerThread>::new();
    Effect::new(move |_| {
        if matches!(answer.value().get(), Some(Ok(()))) {
            margin.threads.refetch();
        }
    });
    let answered = Memo::new(move |_| thread.with(|thread| thread.answered.is_some()));
    // The thread's author resolves it instead of marking it as answered.
    let may = move || thread.with(|thread| thread.yours && (answered.get() || !thread.is_started_by_caller()));
    view! {
        <Show when=may>
            <CallForm to=answer class="line">
                <input type="hidden" name="thread" value=move || thread.with(|thread| thread.id.to_string())/>
                <input type="hidden" name="answered" value=move || (!answered.get()).to_string()/>
                <span class="muted small grow">"Your turn"</span>
                <button class="button quiet compact" disabled=move || answer.pending().get()>
                    {move || if answered.get() { "Mark unanswered" } else { "Mark answered" }}
                </button>
            </CallForm>
        </Show>
        <CallError of=answer.value()/>
        <Show when=move || margin.is_editor.get()><AssignForm thread/></Show>
    }
    .into_any()
}
