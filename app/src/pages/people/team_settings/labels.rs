//! A team's labels, with the merge rules and owners that it attaches to them.

use api::labels::{AddLabelOwner, RemoveLabelOwner, SetLabelPolicy};
use leptos::html::Form;
use leptos::prelude::*;
use model::label::Label;
use model::owner::Owner;
use model::policy::Policy;

use super::group::{GroupData, count, hidden};
use super::merging::policy_fields;
use crate::components::{
    Call, CallError, CallForm, Field, FormDialog, FormError, Icon, MemberField, Prompt, Refetchable, SettingGroup, SettingRow,
    SubmitButton, field_errors,
};
use crate::pages::signing_in::auth::{clear_form, on_success};

/// The labels that have rules or owners, and the number of designs of each label in use.
pub(super) type Labels = (Vec<Label>, Vec<(String, usize)>);

type Data = GroupData<Labels>;

pub(super) fn group(data: Data, team_policy: Refetchable<Policy>) -> AnyView {
    let names = Memo::new(move |_| {
        let mut names: Vec<_> = data
            .value
            .with(|(ruled, used)| ruled.iter().map(|label| &label.name).chain(used.iter().map(|(name, _)| name)).cloned().collect());
        names.sort();
        names.dedup();
        names
    });
    let action = data.is_admin.then(|| add_buttons(data, team_policy));
    view! {
        <SettingGroup id="labels" title="Labels" action>
            <For each=move || names.get() key={String::clone} let:name>{row(data, name, team_policy)}</For>
            <Show when=move || names.with(Vec::is_empty)>
                <p class="setting muted">"The labels of designs appear here. Each can have its own owners and merge rules."</p>
            </Show>
        </SettingGroup>
    }
    .into_any()
}

/// Owners and rules are added apart, so that a label with only owners keeps following the team's rules.
fn add_buttons(data: Data, team_policy: Refetchable<Policy>) -> AnyView {
    let owner = move |prompt| owner_form(data, prompt);
    let rules = move |prompt| {
        let field = view! { <Field name="label" label="Label" hint="Its designs need these rules in place of the team’s." maxlength=40/> };
        rules_form(data, field.into_any(), team_policy.get(), prompt)
    };
    view! {
        <div class="line">
            <FormDialog name="new-owner" label="Add an owner…" title="Add an owner to a label" of=data.prompt form=owner/>
            <FormDialog name="new-rules" label="Add rules…" title="Add rules to a label" of=data.prompt form=rules/>
        </div>
    }
    .into_any()
}

fn owner_form(data: Data, prompt: Prompt) -> AnyView {
    let call = prompt.call::<AddLabelOwner>("Owner added.");
    let problem = field_errors(move || call.value().get(), &["label", "who"]);
    let hint = "They are asked to review every design with this label.";
    view! {
        <CallForm to=call class="stack">
            {data.team_field()}
            <FormError problem=problem("")/>
            <Field name="label" label="Label" maxlength=40 problem=problem("label")/>
            <MemberField name="who" id="label-owner" label="Person or @group" team=data.team.get_value() with_groups=true hint problem=problem("who")/>
            {prompt.buttons("Add owner", false, call.pending())}
        </CallForm>
    }
    .into_any()
}

fn row(data: Data, name: String, team_policy: Refetchable<Policy>) -> AnyView {
    let (shown, address, title) = (name.clone(), format!("label-{name}"), format!("Edit the label {name}"));
    let label = Memo::new(move |_| {
        let ruled = data.value.with(|(ruled, _)| ruled.iter().find(|label| label.name == name).cloned());
        ruled.unwrap_or_else(|| Label { name: name.clone(), policy: None, owners: Vec::new() })
    });
    let detail = Signal::derive(move || describe(data, label.get()));
    let form = move |prompt| editor(data, label, team_policy.get(), prompt);
    let edit = data.is_admin.then(|| view! { <FormDialog name=address label="Edit…" title class="quiet" of=data.prompt form/> });
    view! { <SettingRow label=shown detail>{edit}</SettingRow> }.into_any()
}

/// Those who cannot open the form read all of its rules here.
fn describe(data: Data, Label { name, policy, owners }: Label) -> String {
    let designs = data.value.with(|(_, used)| used.iter().find(|(each, _)| *each == name).map_or(0, |(_, designs)| *designs));
    let rules = policy.map(|policy| if data.is_admin { count(policy.approvals.into(), "approval") } else { policy.describe() });
    let needs: Vec<_> = owners.into_iter().map(|owner| owner.name).chain(rules).collect();
    let needs = match needs.split_last() {
        None => String::new(),
        Some((only, [])) => format!(" · needs {only}"),
        Some((last, others)) => format!(" · needs {} and {last}", others.join(", ")),
    };
    count(designs, "design") + &needs
}

fn editor(data: Data, label: Memo<Label>, team_policy: Policy, prompt: Prompt) -> AnyView {
    let Label { name, policy, .. } = label.get_untracked();
    let state = if policy.is_some() { "These apply in place of the team’s." } else { "The team’s rules apply until you save others." };
    let call = prompt.call::<SetLabelPolicy>("The team’s rules apply.");
    // Without scripts the form of the rules shows the error, because both forms call one operation.
    let answer = Signal::derive(move || call.value().get().filter(|_| call.version().get() > 0));
    let reset = policy.map(|_| {
        let field = hidden("label", name.clone());
        view! { <CallForm to=call>{data.team_field()} {field} <button class="button compact">"Use the team’s rules"</button></CallForm> }
    });
    view! {
        <div class="stack">
            {owners(data, label)}
            <div class="line apart"><div><h3>"Before a merge"</h3> <p class="small muted">{state}</p></div> {reset}</div>
            <CallError of=answer/>
            {rules_form(data, hidden("label", name), policy.unwrap_or(team_policy), prompt)}
        </div>
    }
    .into_any()
}

fn rules_form(data: Data, label: AnyView, policy: Policy, prompt: Prompt) -> AnyView {
    let call = prompt.call::<SetLabelPolicy>("Label saved.");
    view! {
        <CallForm to=call class="stack">
            {data.team_field()}
            {label}
            {policy_fields(policy)}
            <CallError of=call.value()/>
            {prompt.buttons("Save rules", false, call.pending())}
        </CallForm>
    }
    .into_any()
}

/// Adding and removing take effect at once, and leave the dialog open.
fn owners(data: Data, label: Memo<Label>) -> AnyView {
    let (add, remove, form) = (Call::<AddLabelOwner>::new(), Call::<RemoveLabelOwner>::new(), NodeRef::<Form>::new());
    on_success(remove.value().into(), move |()| data.prompt.note_change());
    on_success(add.value().into(), move |()| {
        data.prompt.note_change();
        clear_form(form);
    });
    let chip = move |Owner { id, name, .. }: Owner| {
        let action = format!("Remove {name} as owner");
        view! {
            <li>
                <CallForm to=remove>
                    {data.team_field()}
                    {hidden("owner", id.to_string())}
                    <button class="chip" aria-label=action>{name} <Icon name="x"/></button>
                </CallForm>
            </li>
        }
    };
    let problem = field_errors(move || add.value().get(), &[])("");
    view! {
        <div><h3>"Owners"</h3> <p class="small muted">"They are asked to review every design with this label."</p></div>
        <ul class="chips" aria-label="Owners"><For each=move || label.get().owners key={|owner: &Owner| owner.id} children=chip/></ul>
        <CallError of=remove.value()/>
        <CallForm to=add class="add-member" node_ref=form>
            {data.team_field()}
            {hidden("label", label.get_untracked().name)}
            <MemberField name="who" id="label-owner" label="Person or @group" team=data.team.get_value() with_groups=true problem/>
            <SubmitButton pending=add.pending() class="">"Add owner"</SubmitButton>
        </CallForm>
    }
    .into_any()
}
