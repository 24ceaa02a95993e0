//! The page that sets a new password from a reset link.

use api::accounts::ResetPassword;
use api::sign_ins::GetSignInOptions;
use leptos::prelude::*;
use leptos::task::spawn_local;
use model::account::PASSWORD_HINT;

use super::auth::{AuthLayout, hard_navigate, on_success};
use crate::backend;
use crate::components::{Call, CallForm, FormError, PasswordField, SubmitButton, field_errors};
use crate::pages::params::text_param;

/// Resetting ends all sessions, so the user then signs in with the new password.
#[component]
pub fn ResetPasswordRoute() -> impl IntoView {
    let token = text_param("token");
    let action = Call::<ResetPassword>::new();
    on_success(action.value().into(), |()| spawn_local(go_to_password_form()));
    let problem = field_errors(move || action.value().get(), &["password"]);
    view! {
        <AuthLayout title="New password">
            <p class="muted">"Choose a new password. You will be signed out in all browsers and can then sign in with it."</p>
            <CallForm to=action>
                <div class="stack">
                    <input type="hidden" name="link" value=move || token.get()/>
                    <FormError problem=problem("")/>
                    <PasswordField name="password" label="New password" autocomplete="new-password" hint=PASSWORD_HINT problem=problem("password")/>
                    <label class="choice">
                        <input type="checkbox" name="revoke_tokens" value="true"/>
                        <span>"Also revoke all my API tokens"</span>
                    </label>
                    <SubmitButton class="primary large wide" pending=action.pending()>"Set password"</SubmitButton>
                </div>
            </CallForm>
        </AuthLayout>
    }
}

/// While passwords are off, operators find the form only at `?password`.
async fn go_to_password_form() {
    let is_shown = backend::call(GetSignInOptions {}).await.is_ok_and(|options| options.passwords);
    hard_navigate(if is_shown { "/sign-in" } else { "/sign-in?password" });
}
