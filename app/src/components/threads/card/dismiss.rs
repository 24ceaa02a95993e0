//! Dismissing somebody else's blocking comment, which an admin may do with a reason.

use api::threads::DismissThread;
use leptos::prelude::*;
use model::thread::Thread;

use crate::components::threads::margin::MarginState;
use crate::components::{Call, CallError, CallForm, focus_id};

/// Renders nothing unless the user is an admin, and the comment blocks a revision that is in review.
#[component]
pub(super) fn DismissForm(thread: Memo<Thread>) -> impl IntoView {
    let margin = expect_context::<MarginState>();
    let id = thread.with_untracked(|thread| thread.id);
    let dismiss = Call::<DismissThread>::new();
    Effect::new(move |_| {
        if matches!(dismiss.value().get(), Some(Ok(()))) {
            margin.threads.refetch();
            focus_id(format!("thread-{id}"));
        }
    });
    let may_dismiss = move || {
        let blocks = thread.with(|thread| thread.is_locked && thread.resolved.is_none() && thread.dismissed.is_none());
        blocks && margin.user.is_admin.get() && margin.round.get().sent.is_some()
    };
    let revision = move || margin.newest_revision.get().unwrap_or_default();
    view! {
        <Show when=may_dismiss>
            <details class="fold">
                <summary>"Dismiss"</summary>
                <CallForm to=dismiss class="stack tight">
                    <input type="hidden" name="thread" value=id.to_string()/>
                    <input type="hidden" name="revision" value=move || revision().to_string()/>
                    <label class="field">
                        <span class="label">{move || format!("Why can revision {} merge anyway? The reason stays on the record.", revision())}</span>
                        <input class="input" name="reason" required maxlength="1000"/>
                    </label>
                    <p class="muted small">"The comment blocks the next revision again, unless its writer has left or is a machine."</p>
                    <CallError of=dismiss.value()/>
                    <div class="line">
                        <button class="button danger compact" disabled=move || dismiss.pending().get()>"Dismiss comment"</button>
                    </div>
                </CallForm>
            </details>
        </Show>
    }
    .into_any()
}
