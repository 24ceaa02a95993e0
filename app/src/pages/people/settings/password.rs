//! Changing the user's password.

use api::accounts::ChangePassword;
use leptos::prelude::*;
use model::account::PASSWORD_HINT;

use crate::components::{CallForm, FormDialog, FormError, PasswordField, Prompt, SettingGroup, SettingRow, field_errors};

pub fn group(signs_in: bool, prompt: Prompt) -> AnyView {
    let detail = if signs_in {
        "Changing it signs you out in other browsers, and can revoke your API tokens."
    } else {
        "You sign in through your company. This password only confirms changes to your account."
    };
    view! {
        <SettingGroup id="password" title="Signing in">
            <SettingRow label="Password" detail>
                <FormDialog name="password" label="Change…" title="Change password" of=prompt form=change_form/>
            </SettingRow>
        </SettingGroup>
    }
    .into_any()
}

fn change_form(prompt: Prompt) -> AnyView {
    let call = prompt.call::<ChangePassword>("Password changed. Your other sessions have ended.");
    let problem = field_errors(move || call.value().get(), &["current", "new"]);
    view! {
        <CallForm to=call class="stack">
            <FormError problem=problem("")/>
            <PasswordField name="current" label="Current password" autocomplete="current-password" problem=problem("current")/>
            <PasswordField name="new" label="New password" autocomplete="new-password" hint=PASSWORD_HINT problem=problem("new")/>
            <label class="choice">
                <input type="checkbox" name="revoke_tokens" value="true"/>
                <span>"Also revoke all my API tokens"</span>
            </label>
            {prompt.buttons("Change password", false, call.pending())}
        </CallForm>
    }
    .into_any()
}
