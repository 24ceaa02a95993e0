//! The user's passkeys: adding, listing and removing them.

use api::credentials::{BeginPasskey, RemovePasskey};
use leptos::html::Form;
use leptos::prelude::*;
use model::sign_in::{AccountSecurity, Passkey};

use crate::components::{
    Call, CallForm, Dialog, Field, FormError, Icon, Notice, PageResource, PasswordField, ResourceView, SubmitButton, Timestamp,
    field_errors, use_hydrated,
};
use crate::pages::signing_in::auth::{clear_form, on_success};
use crate::pages::signing_in::passkey::{NEEDS_HOST_NAME, PasskeyPrompt, is_on_ip_address};

/// The passkey whose removal waits for the password.
#[derive(Clone, Copy)]
struct Removal {
    passkey: RwSignal<Option<Passkey>>,
    open: RwSignal<bool>,
}

#[component]
pub fn Passkeys(security: PageResource<AccountSecurity>) -> impl IntoView {
    let removal = Removal { passkey: RwSignal::new(None), open: RwSignal::new(false) };
    let render = move |security: AccountSecurity| {
        if security.passkeys.is_empty() {
            return view! { <p class="muted">"No passkeys yet."</p> }.into_any();
        }
        let lines = security.passkeys.into_iter().map(|passkey| view! { <PasskeyItem passkey removal/> }).collect_view();
        view! { <ul class="rows card">{lines}</ul> }.into_any()
    };
    let ready = use_hydrated();
    let is_refused = Memo::new(move |_| ready.get() && is_on_ip_address());
    let add = move || {
        if is_refused.get() { view! { <Notice>{NEEDS_HOST_NAME}</Notice> }.into_any() } else { view! { <AddForm security/> }.into_any() }
    };
    view! {
        <section class="stack" aria-labelledby="passkeys">
            <h2 id="passkeys">"Passkeys"</h2>
            <p class="muted">"Once you have a passkey, Quorum asks for it after your password. Add two, in case you lose one."</p>
            <ResourceView from=security render/>
            {add}
            <RemoveDialog security removal/>
        </section>
    }
}

#[component]
fn PasskeyItem(passkey: Passkey, removal: Removal) -> impl IntoView {
    let ready = use_hydrated();
    let (name, label) = (passkey.name.clone(), format!("Remove {}", passkey.name));
    let used = passkey.used.map_or_else(|| "Never used".into_any(), |at| view! { "Last used " <Timestamp at/> }.into_any());
    let choose = move |_| {
        removal.passkey.set(Some(passkey.clone()));
        removal.open.set(true);
    };
    view! {
        <li>
            <Icon name="key-round"/>
            <div class="grow">
                <p><strong>{name}</strong></p>
                <p class="small muted">{used}</p>
            </div>
            <button type="button" class="button quiet danger" aria-label=label disabled=move || !ready.get() on:click=choose>"Remove"</button>
        </li>
    }
}

#[component]
fn AddForm(security: PageResource<AccountSecurity>) -> impl IntoView {
    let (action, form) = (Call::<BeginPasskey>::new(), NodeRef::<Form>::new());
    let problem = field_errors(move || action.value().get(), &["name", "password"]);
    let request = Signal::derive(move || action.value().get()?.ok());
    let done = Callback::new(move |()| {
        clear_form(form);
        security.refetch();
    });
    view! {
        <CallForm to=action node_ref=form>
            <div class="stack">
                <FormError problem=problem("")/>
                <Field name="name" id="passkey-name" label="Which device is it on?" hint="For example: work laptop." maxlength=100 problem=problem("name")/>
                <PasswordField name="password" id="passkey-password" label="Your password" autocomplete="current-password" problem=problem("password")/>
                <div class="line">
                    <SubmitButton class="" pending=action.pending() needs_script=true>"Add passkey"</SubmitButton>
                </div>
                <PasskeyPrompt request adds=true form done/>
            </div>
        </CallForm>
    }
}

#[component]
fn RemoveDialog(security: PageResource<AccountSecurity>, removal: Removal) -> impl IntoView {
    // Each passkey gets a new form, without the password or the error of the last one.
    let form = move || removal.passkey.get().filter(|_| removal.open.get()).map(|passkey| view! { <RemoveForm security passkey removal/> });
    view! { <Dialog open=removal.open title="Remove passkey".to_owned()>{form}</Dialog> }
}

#[component]
fn RemoveForm(security: PageResource<AccountSecurity>, passkey: Passkey, removal: Removal) -> impl IntoView {
    let action = Call::<RemovePasskey>::new();
    on_success(action.value().into(), move |()| {
        security.refetch();
        removal.open.set(false);
    });
    let problem = field_errors(move || action.value().get(), &["password"]);
    let (id, warning) = (passkey.id.to_string(), format!("You will no longer be able to sign in with “{}”.", passkey.name));
    view! {
        <CallForm to=action>
            <div class="stack">
                <input type="hidden" name="passkey" value=id/>
                <p>{warning}</p>
                <FormError problem=problem("")/>
                <PasswordField name="password" id="removal-password" label="Your password" autocomplete="current-password" problem=problem("password")/>
                <div class="line">
                    <SubmitButton class="danger" pending=action.pending()>"Remove passkey"</SubmitButton>
                </div>
            </div>
        </CallForm>
    }
}
