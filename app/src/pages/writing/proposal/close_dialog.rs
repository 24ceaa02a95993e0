//! The dialog that closes a proposal, with a reason, and before the first merge as a rejection or a deferral.

use api::proposals::CloseProposal;
use leptos::prelude::*;

use super::context::ProposalPageContext;
use super::dialogs::Dialogs;
use crate::components::{Call, CallError, CallForm, Dialog, FieldDraft, RadioChoice, SubmitButton};

#[component]
pub(crate) fn CloseDialog() -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let open = expect_context::<Dialogs>().closing;
    let close = Call::<CloseProposal>::new();
    let reason = FieldDraft::new(format!("close {}", ctx.margin.proposal), String::new());
    Effect::new(move |_| {
        if matches!(close.value().get(), Some(Ok(()))) {
            reason.discard();
            open.set(false);
            ctx.refresh();
        }
    });
    let closed_as = RwSignal::new(Some("rejected"));
    let verb = move || match closed_as.get().unwrap_or_default() {
        _ if !ctx.is_design.get() => "Close proposal",
        "rejected" => "Reject",
        "deferred" => "Defer",
        _ => "Close design",
    };
    let title = Signal::derive(move || if ctx.is_design.get() { "End this design" } else { "Close this proposal" }.to_owned());
    view! {
        <Dialog open title>
            <CallForm to=close class="stack">
                <input type="hidden" name="proposal" value=ctx.margin.proposal.to_string()/>
                <Show when=move || ctx.is_design.get()>
                    <div role="radiogroup" aria-label="How it ends">
                        <RadioChoice name="closed_as" value="rejected" label="We reject it" chosen=closed_as/>
                        <RadioChoice name="closed_as" value="deferred" label="We defer it" chosen=closed_as/>
                        <RadioChoice name="closed_as" value="" label="We close it without a decision" chosen=closed_as/>
                    </div>
                </Show>
                <label class="field">
                    <span class="label">"Why?"</span>
                    <textarea
                        class="input short"
                        name="reason"
                        required=true
                        maxlength="2000"
                        prop:value=reason.text
                        on:input=move |event| reason.on_input(event)
                    ></textarea>
                </label>
                <p class="muted small">"The text becomes read-only. Nothing is deleted, and it can be reopened."</p>
                <CallError of=close.value()/>
                <div class="actions">
                    <button type="button" class="button quiet" on:click=move |_| open.set(false)>"Cancel"</button>
                    <SubmitButton pending=close.pending() class="danger">{verb}</SubmitButton>
                </div>
            </CallForm>
        </Dialog>
    }
    .into_any()
}
