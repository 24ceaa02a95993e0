//! The dialog that changes a design's lifecycle state.

use api::designs::ChangeDesignState;
use leptos::prelude::*;
use model::design::{DesignPage, DesignState};
use model::lifecycle::transitions;

use crate::components::{Call, CallError, CallForm, Dialog, FieldDraft, SubmitButton};

/// Returns the states that the user may move the design to, or none if it is archived.
pub(super) fn allowed_states(design: &DesignPage) -> Vec<DesignState> {
    let steps =
        transitions(design.state, design.version > 0).iter().filter(|(_, permission)| !design.archived && design.role.may(*permission));
    steps.map(|(state, _)| *state).collect()
}

/// `choices` must not be empty.
#[component]
pub(super) fn StateDialog(
    open: RwSignal<bool>,
    team: String,
    number: i32,
    choices: Vec<DesignState>,
    changed: Callback<()>,
) -> impl IntoView {
    let change = Call::<ChangeDesignState>::new();
    let reason = FieldDraft::new(format!("state {number}"), String::new());
    Effect::new(move |_| {
        if matches!(change.value().get(), Some(Ok(()))) {
            reason.discard();
            open.set(false);
            changed.run(());
        }
    });
    let chosen = RwSignal::new(choices.first().copied());
    let option = |state: DesignState| view! { <option value=state.as_str()>{state_description(state)}</option> };
    let built = move || chosen.get() == Some(DesignState::Implemented);
    view! {
        <Dialog open title="Change state">
            <CallForm to=change class="stack">
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="number" value=number.to_string()/>
                <label class="field">
                    <span class="label">"New state"</span>
                    <select class="input" name="state" on:change:target=move |event| chosen.set(event.target().value().parse().ok())>
                        {choices.into_iter().map(option).collect_view()}
                    </select>
                </label>
                <Show when=move || chosen.get() == Some(DesignState::Superseded)>
                    <label class="field">
                        <span class="label">"Number of the design that replaces it"</span>
                        <input class="input" name="successor" type="number" min="1" required=true placeholder="12"/>
                        <span class="hint">"12 for D-12. It must be accepted; the two will link to each other."</span>
                    </label>
                </Show>
                <label class="field">
                    <span class="label">"Reason" {move || built().then(|| view! { <span class="muted">" (optional)"</span> })}</span>
                    <textarea
                        class="input"
                        name="reason"
                        required=move || !built()
                        maxlength="10000"
                        prop:value=reason.text
                        on:input=move |event| reason.on_input(event)
                    ></textarea>
                    <span class="hint">"Saved in the history. Pipelines that depend on this design use its state."</span>
                </label>
                <CallError of=change.value()/>
                <div class="actions">
                    <SubmitButton pending=change.pending()>"Change state"</SubmitButton>
                </div>
            </CallForm>
        </Dialog>
    }
    .into_any()
}

fn state_description(state: DesignState) -> &'static str {
    match state {
        DesignState::Proposed => "Draft: to be decided again",
        DesignState::Accepted => "Accepted: agreed, but not built yet",
        DesignState::Implemented => "Implemented: built as accepted",
        DesignState::Superseded => "Superseded: replaced by another design",
        DesignState::Withdrawn => "Withdrawn: no longer planned",
    }
}
