//! The merge policies and owners that a team attaches to labels.

use api::labels::{AddLabelOwner, RemoveLabelOwner, SetLabelPolicy};
use leptos::prelude::*;
use model::label::Label;
use model::owner::Owner;
use model::policy::Policy;

use crate::components::{Call, CallForm, FormError, Icon, PolicyForm, SubmitButton, field_errors};

/// The calls that the label components share.
#[derive(Clone, Copy)]
pub struct LabelActions {
    policy: Call<SetLabelPolicy>,
    add_owner: Call<AddLabelOwner>,
    remove_owner: Call<RemoveLabelOwner>,
}

impl LabelActions {
    pub fn new() -> Self {
        Self { policy: Call::new(), add_owner: Call::new(), remove_owner: Call::new() }
    }

    /// Returns a counter that increases with every change.
    pub fn version(self) -> usize {
        self.policy.version().get() + self.add_owner.version().get() + self.remove_owner.version().get()
    }
}

/// Lists the labels that have a policy or owners, with the forms for admins.
#[component]
pub fn LabelList(team: String, labels: Vec<Label>, is_admin: bool, actions: LabelActions) -> impl IntoView {
    let none = labels.is_empty().then(|| view! { <p class="muted">"No label has rules or owners yet."</p> });
    let row = |label| view! { <LabelItem team=team.clone() label is_admin actions/> };
    let rows = labels.into_iter().map(row).collect_view();
    let forms = is_admin.then(|| {
        view! {
            <PolicyForm
                policy=Policy::default()
                to=actions.policy
                of=vec![("team", team.clone())]
                id="label-approvals"
                summary="Set merge rules for a label"
            >
                <LabelField/>
            </PolicyForm>
            <AddLabelOwnerForm team=team.clone() call=actions.add_owner/>
        }
    });
    view! {
        <section class="card padded stack" aria-labelledby="labels">
            <h2 id="labels">"Labels"</h2>
            <p>"A label can have its own merge rules and owners. Owners are asked to review every design with that label."</p>
            {none}
            <ul class="plain stack">{rows}</ul>
            {forms}
        </section>
    }
    .into_any()
}

#[component]
fn LabelField() -> impl IntoView {
    view! {
        <label class="field">
            <span class="label">"Label"</span>
            <input class="input" name="label" required maxlength="40" autocomplete="off" placeholder="billing"/>
        </label>
    }
}

#[component]
fn LabelItem(team: String, label: Label, is_admin: bool, actions: LabelActions) -> impl IntoView {
    let Label { name, policy, owners } = label;
    let (label, merges) = (format!("#{name}"), policy.map(|policy| format!(" A merge needs {}.", policy.describe())));
    let hidden_fields = || view! { <input type="hidden" name="team" value=team.clone()/> };
    let owner = |Owner { id, name: who, .. }: Owner| {
        let (hidden_fields, remove_label) = (hidden_fields(), format!("Remove {who} as owner of {label}"));
        if !is_admin {
            return view! { <li class="chip">{who}</li> }.into_any();
        }
        view! {
            <li>
                <CallForm to=actions.remove_owner>
                    {hidden_fields}
                    <input type="hidden" name="owner" value=id.to_string()/>
                    <button class="chip" aria-label=remove_label>{who} <Icon name="x"/></button>
                </CallForm>
            </li>
        }
        .into_any()
    };
    let owned = (!owners.is_empty())
        .then(|| view! { <ul class="chips" aria-label=format!("Owners of {label}")>{owners.into_iter().map(owner).collect_view()}</ul> });
    let back = (is_admin && merges.is_some()).then(|| {
        let (hidden_fields, reset_label) = (hidden_fields(), format!("Use the team’s rules for {label}"));
        view! {
            <CallForm to=actions.policy>
                {hidden_fields}
                <input type="hidden" name="label" value=name/>
                <button class="button quiet compact">{reset_label}</button>
            </CallForm>
        }
    });
    view! {
        <li class="stack tight">
            <p><strong>{label}</strong> {merges}</p>
            {owned}
            {back}
        </li>
    }
    .into_any()
}

#[component]
fn AddLabelOwnerForm(team: String, call: Call<AddLabelOwner>) -> impl IntoView {
    let problem = field_errors(move || call.value().get(), &[]);
    view! {
        <details class="fold">
            <summary>"Add label owner"</summary>
            <CallForm to=call class="stack">
                <input type="hidden" name="team" value=team/>
                <FormError problem=problem("")/>
                <LabelField/>
                <label class="field">
                    <span class="label">"E-mail address or @group"</span>
                    <input class="input" name="who" required autocomplete="off"/>
                </label>
                <div class="line"><SubmitButton pending=call.pending()>"Save"</SubmitButton></div>
            </CallForm>
        </details>
    }
    .into_any()
}
