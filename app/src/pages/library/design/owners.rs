//! The design's section owners. Everyone can see them, and admins can change them.

use api::designs::{AddOwner, RemoveOwner};
use leptos::prelude::*;
use model::design::DesignPage;
use model::owner::Owner;
use model::role::Permission;

use crate::components::{Call, CallForm, FormError, Icon, MemberField, SubmitButton, field_errors};

#[component]
pub(super) fn OwnersPanel(
    team: String,
    design: DesignPage,
    /// The accepted text's headings, offered as suggestions.
    headings: Vec<String>,
    changed: Callback<()>,
) -> impl IntoView {
    let DesignPage { number, owners, role, archived, .. } = design;
    let (add, remove) = (Call::<AddOwner>::new(), Call::<RemoveOwner>::new());
    Effect::new(move |_| {
        if matches!(add.value().get(), Some(Ok(()))) || matches!(remove.value().get(), Some(Ok(()))) {
            changed.run(());
        }
    });
    let can_edit = role.may(Permission::Administer) && !archived;
    let row = |owner: Owner| {
        let remove =
            (can_edit && !owner.label).then(|| view! { <RemoveOwnerButton team=team.clone() number owner=owner.clone() call=remove/> });
        view! { <li class="owner"><span>{owner.heading} " " <span class="muted small">{owner.name}</span></span> {remove}</li> }
    };
    let description = if owners.is_empty() {
        "No owners yet. Owners are asked to review changes to their section."
    } else {
        "Owners are asked to review changes to their section."
    };
    view! {
        <section class="facts-list" aria-label="Section owners">
            <h2>"Section owners"</h2>
            <p class="small muted">{description}</p>
            <ul class="plain">{owners.into_iter().map(row).collect_view()}</ul>
            {can_edit.then(|| view! { <AddOwnerForm team number headings call=add/> })}
        </section>
    }
    .into_any()
}

#[component]
fn RemoveOwnerButton(team: String, number: i32, owner: Owner, call: Call<RemoveOwner>) -> impl IntoView {
    let label = format!("Remove {} as owner of “{}”", owner.name, owner.heading);
    view! {
        <CallForm to=call>
            <input type="hidden" name="team" value=team/>
            <input type="hidden" name="number" value=number.to_string()/>
            <input type="hidden" name="owner" value=owner.id.to_string()/>
            <button class="button quiet compact" aria-label=label><Icon name="x"/></button>
        </CallForm>
    }
}

#[component]
fn AddOwnerForm(team: String, number: i32, headings: Vec<String>, call: Call<AddOwner>) -> impl IntoView {
    let problem = field_errors(move || call.value().get(), &[]);
    let slug = team.clone();
    view! {
        <details class="fold">
            <summary>"Add owner"</summary>
            <CallForm to=call class="stack">
                <input type="hidden" name="team" value=team/>
                <input type="hidden" name="number" value=number.to_string()/>
                <FormError problem=problem("")/>
                <label class="field">
                    <span class="label">"Heading"</span>
                    <input class="input" name="heading" list="headings" required autocomplete="off"/>
                </label>
                <datalist id="headings">{headings.into_iter().map(|heading| view! { <option value=heading></option> }).collect_view()}</datalist>
                <MemberField name="who" id="section-owner" label="Person or @group" team=slug with_groups=true/>
                <div class="line"><SubmitButton pending=call.pending()>"Save"</SubmitButton></div>
            </CallForm>
        </details>
    }
    .into_any()
}
