//! Overriding an unmet requirement for the newest revision, which admins may do with a reason.

use api::reviews::{OverrideRequirement, RemoveOverride};
use leptos::prelude::*;
use model::gate::{Requirement, RequirementStatus};

use crate::components::{Call, CallError, CallForm};
use crate::pages::writing::proposal::context::ProposalPageContext;

/// Renders nothing unless the user is an admin, and the requirement can be overridden or has an override.
#[component]
pub(super) fn OverrideForm(
    requirement: Requirement,
    /// Called after a successful action.
    changed: Callback<()>,
) -> impl IntoView {
    let ctx = expect_context::<ProposalPageContext>();
    let (name, proposal, revision) = (requirement.name.as_str(), ctx.margin.proposal, Memo::new(move |_| ctx.newest_revision()));
    let (add_override, remove_override) = (Call::<OverrideRequirement>::new(), Call::<RemoveOverride>::new());
    Effect::new(move |_| {
        if matches!(add_override.value().get(), Some(Ok(()))) || matches!(remove_override.value().get(), Some(Ok(()))) {
            changed.run(());
        }
    });
    let adding = move |revision: i32| {
        view! {
            <CallForm to=add_override class="stack tight">
                <input type="hidden" name="proposal" value=proposal.to_string()/>
                <input type="hidden" name="revision" value=revision.to_string()/>
                <input type="hidden" name="requirement" value=name/>
                <label class="field">
                    <span class="label">"Why can revision " {revision} " merge without it? The reason stays on the record."</span>
                    <input class="input" name="reason" required maxlength="1000"/>
                </label>
                <CallError of=add_override.value()/>
                <div class="line">
                    <button class="button danger compact" disabled=move || add_override.pending().get()>"Override for this revision"</button>
                </div>
            </CallForm>
        }
        .into_any()
    };
    let removing = move || {
        view! {
            <CallForm to=remove_override>
                <input type="hidden" name="proposal" value=proposal.to_string()/>
                <input type="hidden" name="requirement" value=name/>
                <button class="button compact" disabled=move || remove_override.pending().get()>"Remove override"</button>
            </CallForm>
            <CallError of=remove_override.value()/>
        }
        .into_any()
    };
    let may_override = requirement.state == RequirementStatus::Unmet && requirement.name.can_be_overridden();
    let has_override = requirement.overridden.is_some();
    move || {
        let is_admin = ctx.margin.user.is_admin.get();
        if is_admin && may_override { Some(adding(revision.get())) } else { (is_admin && has_override).then(removing) }
    }
}
