//! The dialog that proposes a change to the accepted text.

use api::designs::CreateProposal;
use leptos::prelude::*;
use leptos_router::NavigateOptions;
use leptos_router::hooks::use_navigate;

use crate::components::{Call, CallError, CallForm, Dialog, FieldDraft, SubmitButton};
use crate::pages::links;

/// Opens the new proposal in the editor on success.
#[component]
pub(super) fn ProposeDialog(open: RwSignal<bool>, team: String, number: i32) -> impl IntoView {
    let propose = Call::<CreateProposal>::new();
    let navigate = use_navigate();
    let slug = team.clone();
    let why = FieldDraft::new(format!("propose {number}"), String::new());
    Effect::new(move |_| {
        if let Some(Ok((_, proposal))) = propose.value().get() {
            why.discard();
            navigate(&links::proposal(&slug, number, proposal, "write"), NavigateOptions::default());
        }
    });
    view! {
        <Dialog open title="Propose a change">
            <CallForm to=propose class="stack">
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="number" value=number.to_string()/>
                <label class="field">
                    <span class="label">"Title"</span>
                    <input class="input" name="title" required=true maxlength="200"/>
                    <span class="hint">"Describe the change in a few words."</span>
                </label>
                <label class="field">
                    <span class="label">"Why"</span>
                    <textarea class="input" name="why" maxlength="10000" prop:value=why.text on:input=move |event| why.on_input(event)></textarea>
                    <span class="hint">"Reviewers read this first; it becomes part of the decision."</span>
                </label>
                <CallError of=propose.value()/>
                <div class="actions">
                    <SubmitButton pending=propose.pending()>"Propose"</SubmitButton>
                </div>
            </CallForm>
        </Dialog>
    }
    .into_any()
}
