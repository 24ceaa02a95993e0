//! Overriding an unmet requirement for the newest revision, which admins may do with a reason.

use api::reviews::{OverrideRequirement, RemoveOverride};
use leptos::prelude::*;
use model::gate::{Requirement, RequirementStatus};
use model::ids::ProposalId;

use crate::components::{Call, CallError, CallForm};

/// Shown below a requirement that can be overridden or has an override.
#[component]
pub(super) fn OverrideForm(
    requirement: Requirement,
    proposal: ProposalId,
    /// The newest revision.
    revision: i32,
    /// Called after a successful action.
    changed: Callback<()>,
) -> impl IntoView {
    let (name, title) = (requirement.name.as_str(), requirement.name.title());
    let (add_override, remove_override) = (Call::<OverrideRequirement>::new(), Call::<RemoveOverride>::new());
    Effect::new(move |_| {
        if matches!(add_override.value().get(), Some(Ok(()))) || matches!(remove_override.value().get(), Some(Ok(()))) {
            changed.run(());
        }
    });
    let may_override = requirement.state == RequirementStatus::Unmet && requirement.name.can_be_overridden();
    view! {
        {may_override
            .then(|| {
                view! {
                    <details class="fold">
                        <summary aria-label=format!("Override “{title}”")>"Override"</summary>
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
                    </details>
                }
            })}
        {requirement
            .overridden
            .is_some()
            .then(|| {
                view! {
                    <CallForm to=remove_override>
                        <input type="hidden" name="proposal" value=proposal.to_string()/>
                        <input type="hidden" name="requirement" value=name/>
                        <button class="button quiet compact" disabled=move || remove_override.pending().get()>"Remove override"</button>
                    </CallForm>
                    <CallError of=remove_override.value()/>
                }
            })}
    }
    .into_any()
}
