//! The panels for the fields that are set on a design's page.

use api::designs::{SetDesignKind, SetDesignPolicy, SetLabels};
use leptos::prelude::*;
use model::design::DesignPage;
use model::policy::EffectivePolicy;
use model::role::Permission;
use model::sentence::join_with_others;

use super::owner::OwnerPanel;
use super::owners::OwnersPanel;
use crate::components::{Call, CallError, CallForm, ChecklistSelect, PolicyForm, SubmitButton};
use crate::pages::links;
use crate::pages::signing_in::auth::on_success;

/// `headings` are those of the accepted text, which can be given an owner.
#[component]
pub(super) fn FieldPanels(team: String, design: DesignPage, headings: Vec<String>, changed: Callback<()>) -> impl IntoView {
    view! {
        <LabelsPanel team=team.clone() design=design.clone() changed/>
        <OwnerPanel team=team.clone() design=design.clone() changed/>
        <OwnersPanel team=team.clone() design=design.clone() headings changed/>
        <ChecklistPanel team=team.clone() design=design.clone() changed/>
        <PolicyPanel team design changed/>
    }
}

/// Shows the labels, and the form to editors. Renders nothing if there is neither.
#[component]
fn LabelsPanel(team: String, design: DesignPage, changed: Callback<()>) -> impl IntoView {
    let DesignPage { number, labels, role, archived, .. } = design;
    let set = Call::<SetLabels>::new();
    on_success(set.value().into(), move |()| changed.run(()));
    let can_edit = role.may(Permission::Write) && !archived;
    if labels.is_empty() && !can_edit {
        return ().into_any();
    }
    let written = labels.join(", ");
    let label = |label: String| view! { <li><a class="chip" href=links::labelled(&team, &label)>{format!("#{label}")}</a></li> };
    let chips = (!labels.is_empty()).then(|| view! { <ul class="chips">{labels.into_iter().map(label).collect_view()}</ul> });
    let form = can_edit.then(|| {
        view! {
            <details class="fold">
                <summary>"Edit labels"</summary>
                <CallForm to=set class="stack tight">
                    <input type="hidden" name="team" value=team.clone()/>
                    <input type="hidden" name="number" value=number.to_string()/>
                    <label class="field">
                        <span class="label">"Labels, separated by commas"</span>
                        <input class="input" name="labels" value=written maxlength="500" autocomplete="off" placeholder="billing, card-data"/>
                    </label>
                    <CallError of=set.value()/>
                    <div class="line"><SubmitButton pending=set.pending()>"Save"</SubmitButton></div>
                </CallForm>
            </details>
        }
    });
    view! {
        <section class="facts-list" aria-label="Labels">
            <h2>"Labels"</h2>
            {chips}
            {form}
        </section>
    }
    .into_any()
}

/// Shows the checklist, and the form to users who may change it.
#[component]
fn ChecklistPanel(team: String, design: DesignPage, changed: Callback<()>) -> impl IntoView {
    let DesignPage { number, kind, checklists, role, archived, .. } = design;
    let set = Call::<SetDesignKind>::new();
    on_success(set.value().into(), move |()| changed.run(()));
    let description = match checklists.iter().find(|checklist| Some(checklist.id) == kind) {
        Some(checklist) => format!("{}. Its questions are answered before each merge.", checklist.name),
        None => "None. A merge needs no answers.".into(),
    };
    let permission = if kind.is_some() { Permission::Administer } else { Permission::Write };
    let form = (role.may(permission) && !archived).then(|| {
        view! {
            <details class="fold">
                <summary>{if kind.is_some() { "Change the checklist" } else { "Add a checklist" }}</summary>
                <CallForm to=set class="stack tight">
                    <input type="hidden" name="team" value=team/>
                    <input type="hidden" name="number" value=number.to_string()/>
                    <label class="field">
                        <span class="label">"Checklist"</span>
                        <ChecklistSelect checklists chosen=RwSignal::new(kind)/>
                    </label>
                    <CallError of=set.value()/>
                    <div class="line"><SubmitButton pending=set.pending()>"Save"</SubmitButton></div>
                </CallForm>
            </details>
        }
    });
    view! {
        <section class="facts-list" aria-label="Checklist">
            <h2>"Checklist"</h2>
            <p class="small muted">{description}</p>
            {form}
        </section>
    }
    .into_any()
}

/// Shows the policy and where it comes from, and the form to admins.
#[component]
fn PolicyPanel(team: String, design: DesignPage, changed: Callback<()>) -> impl IntoView {
    let DesignPage { number, policy: EffectivePolicy { policy, own, labels }, role, archived, .. } = design;
    let set = Call::<SetDesignPolicy>::new();
    on_success(set.value().into(), move |()| changed.run(()));
    let origin: String = match &labels[..] {
        _ if own => "Set for this design.".into(),
        [] => "These are the team’s rules.".into(),
        labels => {
            format!("Applies to every design labelled {}.", join_with_others(labels.iter().map(|label| format!("#{label}")).collect(), 0))
        }
    };
    let can_edit = role.may(Permission::Administer) && !archived;
    let of = vec![("team", team.clone()), ("number", number.to_string())];
    view! {
        <section class="facts-list" aria-label="Merging">
            <h2>"Merging"</h2>
            <p class="small">{format!("A merge needs {}.", policy.describe())}</p>
            <p class="small muted">{origin}</p>
            {can_edit.then(|| view! { <PolicyForm policy to=set of/> })}
            {(can_edit && own)
                .then(|| {
                    view! {
                        <CallForm to=set>
                            <input type="hidden" name="team" value=team/>
                            <input type="hidden" name="number" value=number.to_string()/>
                            <button class="button quiet compact" disabled=move || set.pending().get()>"Use the team’s rules"</button>
                        </CallForm>
                    }
                })}
        </section>
    }
    .into_any()
}
