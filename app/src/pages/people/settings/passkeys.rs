//! The user's passkeys: adding, listing and removing them.

use api::credentials::{BeginPasskey, RemovePasskey};
use leptos::html::Form;
use leptos::prelude::*;
use model::sign_in::Passkey;

use crate::components::{
    Call, CallForm, Field, FormDialog, FormError, PasswordField, Prompt, SettingGroup, SettingItem, Timestamp, Toasts, field_errors,
    item_list, use_hydrated,
};
use crate::pages::signing_in::passkey::{NEEDS_HOST_NAME, PasskeyPrompt, is_on_ip_address};

pub fn group(passkeys: Memo<Vec<Passkey>>, prompt: Prompt) -> AnyView {
    let ready = use_hydrated();
    let is_refused = Memo::new(move |_| ready.get() && is_on_ip_address());
    let add = move || {
        (!is_refused.get()).then(|| view! { <FormDialog name="passkey" label="Add…" title="Add a passkey" of=prompt form=add_form/> })
    };
    let list = move || {
        let rows = passkeys.get().into_iter().map(|passkey| row(passkey, prompt)).collect();
        item_list(rows, if is_refused.get() { NEEDS_HOST_NAME } else { "No passkeys yet." })
    };
    let about = "Once you have a passkey, Quorum asks for it after your password. Add two, in case you lose one.";
    view! { <SettingGroup id="passkeys" title="Passkeys" about action=Some(add.into_any())>{list}</SettingGroup> }.into_any()
}

fn row(passkey: Passkey, prompt: Prompt) -> AnyView {
    let (label, name, title) = (passkey.name.clone(), format!("passkey-{}", passkey.id), format!("Remove {}", passkey.name));
    let detail = passkey.used.map_or_else(|| "Never used".into_any(), |at| view! { "Last used " <Timestamp at/> }.into_any());
    let form = move |prompt: Prompt| removal_form(&passkey, prompt);
    view! { <SettingItem label detail><FormDialog name label="Remove…" title class="quiet" of=prompt form/></SettingItem> }.into_any()
}

fn add_form(prompt: Prompt) -> AnyView {
    let (call, form, toasts) = (Call::<BeginPasskey>::new(), NodeRef::<Form>::new(), expect_context::<Toasts>());
    let problem = field_errors(move || call.value().get(), &["name", "password"]);
    let request = Signal::derive(move || call.value().get()?.ok());
    let done = Callback::new(move |()| {
        toasts.show("Passkey added.");
        prompt.note_change();
        prompt.close();
    });
    view! {
        <CallForm to=call class="stack" node_ref=form>
            <FormError problem=problem("")/>
            <Field name="name" id="passkey-name" label="Which device is it on?" hint="For example: work laptop." maxlength=100 problem=problem("name")/>
            <PasswordField name="password" id="passkey-password" label="Your password" autocomplete="current-password" problem=problem("password")/>
            <PasskeyPrompt request adds=true form done/>
            {prompt.script_buttons("Add passkey", call.pending())}
        </CallForm>
    }
    .into_any()
}

fn removal_form(passkey: &Passkey, prompt: Prompt) -> AnyView {
    let call = prompt.call::<RemovePasskey>("Passkey removed.");
    let problem = field_errors(move || call.value().get(), &["password"]);
    let (id, warning) = (passkey.id.to_string(), format!("You will no longer be able to sign in with “{}”.", passkey.name));
    view! {
        <CallForm to=call class="stack">
            <input type="hidden" name="passkey" value=id/>
            <p>{warning}</p>
            <FormError problem=problem("")/>
            <PasswordField name="password" id="removal-password" label="Your password" autocomplete="current-password" problem=problem("password")/>
            {prompt.buttons("Remove passkey", true, call.pending())}
        </CallForm>
    }
    .into_any()
}
