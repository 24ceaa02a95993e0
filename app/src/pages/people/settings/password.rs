//! The form that changes the user's password.

use api::accounts::ChangePassword;
use leptos::prelude::*;
use model::account::PASSWORD_HINT;

use crate::components::{Call, CallForm, FormError, Notice, PasswordField, SubmitButton, Tone, field_errors};

#[component]
pub fn ChangePasswordForm() -> impl IntoView {
    let action = Call::<ChangePassword>::new();
    let problem = field_errors(move || action.value().get(), &["current", "new"]);
    view! {
        <section class="stack" aria-labelledby="password">
            <h2 id="password">"Password"</h2>
            <CallForm to=action>
                <div class="stack">
                    <FormError problem=problem("")/>
                    <PasswordField name="current" label="Current password" autocomplete="current-password" problem=problem("current")/>
                    <PasswordField name="new" label="New password" autocomplete="new-password" hint=PASSWORD_HINT problem=problem("new")/>
                    <div class="line">
                        <SubmitButton class="" pending=action.pending()>"Change password"</SubmitButton>
                    </div>
                </div>
            </CallForm>
            <Show when=move || matches!(action.value().get(), Some(Ok(())))>
                <Notice tone=Tone::Success><p role="status">"Password changed. Your other sessions have ended."</p></Notice>
            </Show>
        </section>
    }
}
