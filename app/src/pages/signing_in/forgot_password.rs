//! The page that requests a password reset link by e-mail.

use api::accounts::RequestPasswordReset;
use leptos::prelude::*;

use super::auth::AuthLayout;
use crate::components::{Call, CallForm, Field, FormError, Notice, SubmitButton, Tone, field_errors};

/// Responds the same whether or not the account exists.
#[component]
pub fn ForgotPassword() -> impl IntoView {
    let action = Call::<RequestPasswordReset>::new();
    let problem = field_errors(move || action.value().get(), &["email"]);
    let sent = move || matches!(action.value().get(), Some(Ok(())));
    view! {
        <AuthLayout title="Reset your password">
            <Show when=sent>
                <Notice tone=Tone::Success>
                    <p role="status">"If an account uses this address, we will send it a reset link."</p>
                </Notice>
            </Show>
            <p class="muted">"We will e-mail you a link. If this server does not send e-mail, ask the operator of this Quorum for one."</p>
            <CallForm to=action>
                <div class="stack">
                    <FormError problem=problem("")/>
                    <Field name="email" label="E-mail" kind="email" autocomplete="username" autofocus=true problem=problem("email")/>
                    <SubmitButton class="primary large wide" pending=action.pending()>"Send me a link"</SubmitButton>
                    <a class="small" href="/sign-in">"Back to sign in"</a>
                </div>
            </CallForm>
        </AuthLayout>
    }
}
