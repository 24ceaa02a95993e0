//! The design's owner, and the form that gives it another.

use api::hand_over::SetDesignOwner;
use leptos::prelude::*;
use model::design::DesignPage;
use model::role::Permission;

use crate::components::{Call, CallForm, FormError, MemberField, SubmitButton, field_errors};
use crate::pages::signing_in::auth::on_success;

#[component]
pub(super) fn OwnerPanel(team: String, design: DesignPage, changed: Callback<()>) -> impl IntoView {
    let DesignPage { number, owner, role, archived, .. } = design;
    let set = Call::<SetDesignOwner>::new();
    on_success(set.value().into(), move |()| changed.run(()));
    let problem = field_errors(move || set.value().get(), &["email"]);
    let form = (role.may(Permission::Write) && !archived).then(|| {
        let slug = team.clone();
        view! {
            <details class="fold">
                <summary>"Change the owner"</summary>
                <CallForm to=set class="stack tight">
                    <input type="hidden" name="team" value=team/>
                    <input type="hidden" name="number" value=number.to_string()/>
                    <FormError problem=problem("")/>
                    <MemberField name="email" id="design-owner" label="New owner" team=slug hint="The owner or an admin can do this." problem=problem("email")/>
                    <div class="line"><SubmitButton pending=set.pending() class="">"Make owner"</SubmitButton></div>
                </CallForm>
            </details>
        }
    });
    view! {
        <section class="facts-list" aria-label="Ownership">
            <h2>"Ownership"</h2>
            <p class="small muted">{format!("{} owns this design, and hears of changes to it.", owner.name)}</p>
            {form}
        </section>
    }
    .into_any()
}
