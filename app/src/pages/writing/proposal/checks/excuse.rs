//! Excusing a requested reviewer, which editors may do.

use api::reviews::ExcuseReviewer;
use leptos::prelude::*;
use model::ids::{AccountId, ProposalId};

use crate::components::{Call, CallError, CallForm};

/// Shown behind a pending reviewer's ⋯.
#[component]
pub(super) fn ExcuseButton(
    account: AccountId,
    proposal: ProposalId,
    /// Called on success.
    changed: Callback<()>,
) -> impl IntoView {
    let excuse = Call::<ExcuseReviewer>::new();
    Effect::new(move |_| {
        if matches!(excuse.value().get(), Some(Ok(()))) {
            changed.run(());
        }
    });
    view! {
        <CallForm to=excuse>
            <input type="hidden" name="proposal" value=proposal.to_string()/>
            <input type="hidden" name="account" value=account.to_string()/>
            <button class="button compact" disabled=move || excuse.pending().get()>"Excuse"</button>
        </CallForm>
        <CallError of=excuse.value()/>
    }
    .into_any()
}
