//! Marking a turn as done, and undoing that.
//! `app/editor/src/features/shortcuts/handlers.ts` clicks the button whose `aria-keyshortcuts` names a key.

use api::home::SetTurnDone;
use leptos::prelude::*;
use model::ids::ProposalId;

use super::row::toast_errors;
use crate::components::{Call, CallForm, Icon};

/// The proposal that was marked as done last.
pub(super) type LastDone = RwSignal<Option<ProposalId>>;

#[component]
pub(super) fn DoneButton(proposal: ProposalId, last_done: LastDone) -> impl IntoView {
    let call = Call::<SetTurnDone>::new();
    toast_errors(call);
    Effect::new(move || {
        if call.value().with(|answer| matches!(answer, Some(Err(_)))) {
            last_done.set(None);
        }
    });
    view! {
        // On submitting, because the row may be gone before the answer arrives.
        <div class="above done" on:submit=move |_| last_done.set(Some(proposal))>
            <CallForm to=call>
                <input type="hidden" name="proposal" value=proposal.to_string()/>
                <input type="hidden" name="done" value="true"/>
                <button type="submit" class="button quiet square" aria-label="Mark as done" aria-keyshortcuts="E" title="Mark as done (E)">
                    <Icon name="check"/>
                </button>
            </CallForm>
        </div>
    }
    .into_any()
}

#[component]
pub(super) fn UndoNotice(last_done: LastDone) -> impl IntoView {
    let call = Call::<SetTurnDone>::new();
    toast_errors(call);
    let undo = move |_| {
        if let Some(proposal) = last_done.get_untracked() {
            call.send(&SetTurnDone { proposal, done: false });
            last_done.set(None);
        }
    };
    view! {
        <div class="undo" role="status">
            <Show when=move || last_done.with(Option::is_some)>
                "Marked as done."
                <button type="button" class="button small" aria-keyshortcuts="U" title="Undo (U)" on:click=undo>"Undo"</button>
                <button type="button" class="button quiet square compact" aria-label="Dismiss" on:click=move |_| last_done.set(None)>
                    <Icon name="x"/>
                </button>
            </Show>
        </div>
    }
    .into_any()
}
