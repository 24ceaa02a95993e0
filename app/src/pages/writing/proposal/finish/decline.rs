//! Declining a review request, or passing it to someone else.

use api::reviews::DeclineReview;
use leptos::prelude::*;
use model::ids::ProposalId;

use crate::components::{Call, CallError, CallForm, SubmitButton};

/// A collapsed form.
#[component]
pub(super) fn DeclineForm(
    proposal: ProposalId,
    /// Called on success.
    changed: Callback<()>,
) -> impl IntoView {
    let decline = Call::<DeclineReview>::new();
    let delegating = RwSignal::new(false);
    Effect::new(move |_| {
        if matches!(decline.value().get(), Some(Ok(()))) {
            changed.run(());
        }
    });
    view! {
        <details class="fold">
            <summary>"Hand over or decline"</summary>
            <CallForm to=decline class="stack tight">
                <input type="hidden" name="proposal" value=proposal.to_string()/>
                <label class="field">
                    <span class="label">"E-mail address of another reviewer " <span class="muted">"(optional)"</span></span>
                    <input
                        class="input"
                        name="instead"
                        autocomplete="off"
                        on:input=move |event| delegating.set(!event_target_value(&event).is_empty())
                    />
                </label>
                <label class="field">
                    <span class="label">"Reason (visible to the team)"</span>
                    <input class="input" name="reason" required=move || !delegating.get() maxlength="1000"/>
                </label>
                <CallError of=decline.value()/>
                <div class="line"><SubmitButton pending=decline.pending() class="">{move || if delegating.get() { "Hand over" } else { "Decline" }}</SubmitButton></div>
            </CallForm>
        </details>
    }
    .into_any()
}
