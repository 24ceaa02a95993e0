//! Declining a review request, or passing it to someone else.

use api::reviews::DeclineReview;
use leptos::prelude::*;
use model::ids::ProposalId;

use crate::components::{Call, CallError, CallForm, MemberField, SubmitButton};
use crate::pages::writing::proposal::context::ProposalPageContext;

/// A collapsed form.
#[component]
pub(super) fn DeclineForm(
    proposal: ProposalId,
    /// Called on success.
    changed: Callback<()>,
) -> impl IntoView {
    let decline = Call::<DeclineReview>::new();
    let ctx = expect_context::<ProposalPageContext>();
    let team = ctx.team.get_value();
    let review = ctx.page.with_untracked(|page| (page.design_number, page.number));
    let typed = RwSignal::new(String::new());
    let delegating = move || !typed.read().trim().is_empty();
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
                <MemberField name="instead" id="other-reviewer" label="Another reviewer" optional=true team review typed/>
                <label class="field">
                    <span class="label">"Reason (visible to the team)"</span>
                    <input class="input" name="reason" required=move || !delegating() maxlength="1000"/>
                </label>
                <CallError of=decline.value()/>
                <div class="line"><SubmitButton pending=decline.pending() class="">{move || if delegating() { "Hand over" } else { "Decline" }}</SubmitButton></div>
            </CallForm>
        </details>
    }
    .into_any()
}
