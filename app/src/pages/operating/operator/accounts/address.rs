//! Correcting another account's e-mail address.

use api::operator::CorrectAddress;
use leptos::prelude::*;
use model::ids::AccountId;
use model::instance::AccountSummary;

use crate::components::{CallError, CallForm, Field, Icon, Prompt};

pub fn address_item(account: &AccountSummary, prompt: Prompt) -> AnyView {
    let (id, email, title) = (account.id, account.email.clone(), format!("Correct the address of {}", account.name));
    let open = move |_| {
        let email = email.clone();
        prompt.show(title.clone(), move || address_form(id, email.clone(), prompt));
    };
    view! { <button type="button" on:click=open><Icon name="pencil"/> "Correct e-mail address"</button> }.into_any()
}

fn address_form(account: AccountId, email: String, prompt: Prompt) -> AnyView {
    let call = prompt.call::<CorrectAddress>("Address saved.");
    view! {
        <CallForm to=call class="stack">
            <input type="hidden" name="account" value=account.to_string()/>
            <Field name="email" label="E-mail" kind="email" value=email maxlength=254/>
            <p>"The old address is told if this server sends e-mail. The links, codes and invitations that were sent there stop working."</p>
            <p>
                "Ask them to sign in and confirm the new address under Settings → Profile. If a password link or a mailed code opens the account \
                 before that, its later approvals are marked."
            </p>
            <label class="choice">
                <input type="checkbox" name="vouch" value="true"/>
                <span>"I know that this address is theirs. Count it as confirmed, for a server without e-mail."</span>
            </label>
            <CallError of=call.value()/>
            {prompt.buttons("Save address", false, call.pending())}
        </CallForm>
    }
    .into_any()
}
