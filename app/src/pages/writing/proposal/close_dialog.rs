//! The dialog that closes a proposal, with a reason, and before the first merge as a rejection or a deferral.

use api::proposals::CloseProposal;
use leptos::prelude::*;

use super::context::ProposalPageContext;
use super::dialogs::Dialogs;
use crate::components::{Call, CallError, CallForm, Dialog, FieldDraft, SubmitButton};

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
    let closed_as = RwSignal::new("rejected".to_owned());
    let verb = move || match closed_as.get().as_str() {
        _ if !ctx.is_design.get() => "Close proposal",
        "rejected" => "Reject",
        "deferred" => "Defer",
        _ => "Close design",
    };
    let title = Signal::derive(move || if ctx.is_design.get() { "Reject this design" } else { "Close this proposal" }.to_owned());
    view! {
        <Dialog open title>
            <CallForm to=close class="stack">
                <input type="hidden" name="proposal" value=ctx.margin.proposal.to_string()/>
                <p>"The text becomes read-only. Nothing is deleted, and it can be reopened."</p>
                <Show when=move || ctx.is_design.get()>
                    <label class="field">
                        <span class="label">"Decision"</span>
                        <select class="input" name="closed_as" on:change:target=move |event| closed_as.set(event.target().value())>
                            <option value="rejected">"Rejected: we will not do this"</option>
                            <option value="deferred">"Deferred: not now"</option>
                            <option value="">"None: just close it"</option>
                        </select>
                    </label>
                </Show>
                <label class="field">
                    <span class="label">"Reason"</span>
                    <textarea
                        class="input"
                        name="reason"
                        required=true
                        maxlength="2000"
                        prop:value=reason.text
                        on:input=move |event| reason.on_input(event)
                    ></textarea>
                </label>
                <CallError of=close.value()/>
                <div class="actions">
                    <SubmitButton pending=close.pending() class="danger">{verb}</SubmitButton>
                </div>
            </CallForm>
        </Dialog>
    }
    .into_any()
}
