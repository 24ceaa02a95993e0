//! Carrying an approval forward to a revision that changes only wording.

use api::reviews::CarryApproval;
use leptos::prelude::*;
use model::ids::ProposalId;
use model::review::CarriableApproval;

use crate::components::{Call, CallError, CallForm, FailedActsWarning, SubmitButton};

/// Shows who claims that only wording changed, and the button to agree. Submitting another review declines.
#[component]
pub(super) fn CarryApprovalForm(
    carriable: CarriableApproval,
    proposal: ProposalId,
    /// The address of a comparison, without its query.
    here: String,
    /// Called on success.
    changed: Callback<()>,
) -> impl IntoView {
    let CarriableApproval { from, to, says: summary } = carriable;
    let carry = Call::<CarryApproval>::new();
    Effect::new(move |_| {
        if matches!(carry.value().get(), Some(Ok(_))) {
            changed.run(());
        }
    });
    view! {
        <section class="carry stack tight" aria-label="Your approval">
            <h2>"You approved revision " {from}</h2>
            <p>
                "According to " {summary} ", only wording has changed since. "
                <a href=format!("{here}?from={from}&to={to}")>"See what changed"</a>
            </p>
            <CallForm to=carry class="line">
                <input type="hidden" name="proposal" value=proposal.to_string()/>
                <input type="hidden" name="revision" value=to.to_string()/>
                <FailedActsWarning/>
                <SubmitButton pending=carry.pending() class="soft">"Carry my approval forward"</SubmitButton>
            </CallForm>
            <CallError of=carry.value()/>
            <p class="small muted">"If you disagree, submit a new review below."</p>
        </section>
    }
    .into_any()
}
