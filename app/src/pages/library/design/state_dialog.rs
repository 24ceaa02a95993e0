//! The dialog that takes back a design's end, or its being implemented.

use api::designs::ChangeDesignState;
use leptos::prelude::*;
use model::design::DesignState;

use crate::components::{Call, CallForm, Dialog, DialogActions, FieldDraft, close_on_success};

#[component]
pub(super) fn StateDialog(
    open: RwSignal<bool>,
    team: String,
    number: i32,
    /// The state to go back to.
    state: DesignState,
    is_ended: bool,
    changed: Callback<()>,
) -> impl IntoView {
    let (change, reason) = (Call::<ChangeDesignState>::new(), FieldDraft::new(format!("state {number}"), String::new()));
    let done = Callback::new(move |()| {
        reason.discard();
        changed.run(());
    });
    close_on_success(change.value(), open, done);
    let (title, label, hint) = if is_ended {
        (
            "Reinstate this design",
            "Reinstate",
            "The design holds again. Its proposals and follow-ups go on where they stopped, but a re-check needs a new date.",
        )
    } else {
        ("Mark as not implemented", "Mark as not implemented", "The design stays accepted.")
    };
    view! {
        <Dialog open title>
            <CallForm to=change class="stack">
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="number" value=number.to_string()/>
                <input type="hidden" name="state" value=state.as_str()/>
                {reason_field(reason, hint.into())}
                <DialogActions open pending=change.pending() of=change.value() label/>
            </CallForm>
        </Dialog>
    }
    .into_any()
}

pub(super) fn reason_field(reason: FieldDraft, hint: String) -> AnyView {
    view! {
        <label class="field">
            <span class="label">"Why?"</span>
            <textarea
                class="input short"
                name="reason"
                required=true
                maxlength="10000"
                prop:value=reason.text
                on:input=move |event| reason.on_input(event)
            ></textarea>
        </label>
        <p class="muted small">{hint}</p>
    }
    .into_any()
}
