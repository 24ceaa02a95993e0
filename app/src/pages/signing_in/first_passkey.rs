//! Adding the passkey that the operator requires, right after a correct password.

use api::accounts::SignOut;
use api::sign_ins::BeginFirstPasskey;
use leptos::html::Form;
use leptos::prelude::*;

use super::auth::{AuthLayout, hard_navigate, on_success};
use super::passkey::PasskeyPrompt;
use crate::components::{Call, CallForm, Field, FormError, SubmitButton, field_errors};

#[component]
pub fn FirstPasskey(next: String) -> impl IntoView {
    let (call, leave, form) = (Call::<BeginFirstPasskey>::new(), Call::<SignOut>::new(), NodeRef::<Form>::new());
    let problem = field_errors(move || call.value().get(), &["name"]);
    let request = Signal::derive(move || call.value().get()?.ok());
    let done = Callback::new(move |()| hard_navigate(&next));
    on_success(leave.value().into(), |()| hard_navigate("/sign-in"));
    // After ten minutes the password is needed again, and the next page leads there.
    Effect::new(move || {
        if matches!(call.value().get(), Some(Err(error)) if error.status() == 404) {
            done.run(());
        }
    });
    view! {
        <AuthLayout title="Add a passkey">
            <p>"This Quorum asks for a passkey after your password. Your computer, your phone or a security key can keep it."</p>
            <CallForm to=call class="stack" node_ref=form>
                <FormError problem=problem("")/>
                <Field name="name" label="Which device will keep it?" hint="For example: work laptop." maxlength=100 autofocus=true problem=problem("name")/>
                <SubmitButton class="primary large wide" pending=call.pending()>"Add passkey"</SubmitButton>
                <PasskeyPrompt request adds=true form done/>
            </CallForm>
            <CallForm to=leave><button type="submit" class="button quiet wide">"Sign in another way"</button></CallForm>
        </AuthLayout>
    }
}
