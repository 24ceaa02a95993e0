//! Who can read the design. Editors can restrict it and choose its readers.

use api::readers::{AddReader, DeclineAccess, RemoveReader, SetRestricted};
use leptos::html::Form;
use leptos::prelude::*;
use model::design::{Asker, Reader};

use crate::components::{Call, CallError, CallForm, Field, FormError, Icon, Notice, SubmitButton, Tone, field_errors};
use crate::pages::signing_in::auth::on_success;

/// Renders nothing if the design is not restricted and the user cannot change that.
#[component]
pub(super) fn ReadersPanel(
    team: String,
    number: i32,
    /// `None` if the design is not restricted.
    readers: Option<Vec<Reader>>,
    can_edit: bool,
    changed: Callback<()>,
) -> impl IntoView {
    let restricted = readers.is_some();
    if !restricted && !can_edit {
        return ().into_any();
    }
    let remove = Call::<RemoveReader>::new();
    on_success(remove.value().into(), move |()| changed.run(()));
    let row = |Reader { id, name }: Reader| {
        let button = can_edit.then(|| {
            let (fields, label) = (design_fields(&team, number), format!("Remove {name} as reader"));
            view! {
                <CallForm to=remove>
                    {fields}
                    <input type="hidden" name="reader" value=id.to_string()/>
                    <button class="button quiet compact" aria-label=label><Icon name="x"/></button>
                </CallForm>
            }
        });
        view! { <li><span>{name}</span> {button}</li> }
    };
    let rows = readers.into_iter().flatten().map(row).collect_view();
    let description =
        if restricted { "Only these people and groups can read this design." } else { "The whole team can read this design." };
    view! {
        <section class="facts-list readers" aria-label="Readers">
            <h2>"Readers"</h2>
            <p class="small muted">{description}</p>
            <ul class="plain">{rows}</ul>
            <CallError of=remove.value()/>
            {(can_edit && restricted).then(|| view! { <AddReaderForm team=team.clone() number changed/> })}
            // Two places, so that the open form of one state does not become the open form of the other.
            {(can_edit && restricted).then(|| view! { <RestrictForm team=team.clone() number restrict=false changed/> })}
            {(!restricted).then(|| view! { <RestrictForm team=team.clone() number restrict=true changed/> })}
        </section>
    }
    .into_any()
}

/// Renders a member's request for access, with the two answers.
pub(super) fn request(team: &str, number: i32, Asker { account, name, email }: Asker, changed: Callback<()>) -> AnyView {
    let (add, decline) = (Call::<AddReader>::new(), Call::<DeclineAccess>::new());
    on_success(add.value().into(), move |()| changed.run(()));
    on_success(decline.value().into(), move |()| changed.run(()));
    let (asks, label) = (format!("{name} ({email}) asks for access."), format!("Request of {name}"));
    let (to_add, to_decline) = (design_fields(team, number), design_fields(team, number));
    view! {
        <Notice tone=Tone::Warning>
            <div class="stack tight" role="group" aria-label=label>
                <p>{asks}</p>
                <div class="line">
                    <CallForm to=add>
                        {to_add}
                        <input type="hidden" name="who" value=email/>
                        <SubmitButton pending=add.pending() class="compact primary">"Let them read"</SubmitButton>
                    </CallForm>
                    <CallForm to=decline>
                        {to_decline}
                        <input type="hidden" name="account" value=account.to_string()/>
                        <SubmitButton pending=decline.pending() class="compact">"Decline"</SubmitButton>
                    </CallForm>
                </div>
                <CallError of=add.value()/>
                <CallError of=decline.value()/>
            </div>
        </Notice>
    }
    .into_any()
}

#[component]
fn AddReaderForm(team: String, number: i32, changed: Callback<()>) -> impl IntoView {
    let (add, form) = (Call::<AddReader>::new(), NodeRef::<Form>::new());
    on_success(add.value().into(), move |()| {
        if let Some(form) = form.get_untracked() {
            form.reset();
        }
        changed.run(());
    });
    let problem = field_errors(move || add.value().get(), &["who"]);
    view! {
        <CallForm to=add class="stack tight" node_ref=form>
            {design_fields(&team, number)}
            <FormError problem=problem("")/>
            <Field name="who" id="new-reader" label="New reader" hint="A member’s e-mail address, or a @group." problem=problem("who")/>
            <div class="line"><SubmitButton pending=add.pending() class="">"Add reader"</SubmitButton></div>
        </CallForm>
    }
    .into_any()
}

#[component]
fn RestrictForm(team: String, number: i32, restrict: bool, changed: Callback<()>) -> impl IntoView {
    let call = Call::<SetRestricted>::new();
    on_success(call.value().into(), move |()| changed.run(()));
    let (summary, consequence, button) = if restrict {
        ("Restrict this design", "Only you, its owner and the readers you add will see it. Admins can add themselves.", "Restrict")
    } else {
        ("Remove the restriction", "Everyone who can read the team will see it, with its proposals and history.", "Open to the team")
    };
    view! {
        <details class="fold">
            <summary>{summary}</summary>
            <CallForm to=call class="stack tight">
                {design_fields(&team, number)}
                <input type="hidden" name="restricted" value=restrict.to_string()/>
                <p class="small muted">{consequence}</p>
                <CallError of=call.value()/>
                <div class="line"><SubmitButton pending=call.pending()>{button}</SubmitButton></div>
            </CallForm>
        </details>
    }
    .into_any()
}

fn design_fields(team: &str, number: i32) -> AnyView {
    view! {
        <input type="hidden" name="team" value=team.to_owned()/>
        <input type="hidden" name="number" value=number.to_string()/>
    }
    .into_any()
}
