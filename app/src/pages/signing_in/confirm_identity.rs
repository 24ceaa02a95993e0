//! The page on which someone who comes from a provider proves that an e-mail address is theirs.

use api::sign_ins::{GetPendingIdentity, LinkByCode, LinkByPassword, SendIdentityCode};
use leptos::html::Form;
use leptos::prelude::*;
use model::error::AppError;
use model::sign_in::PendingIdentity;

use super::auth::{AuthLayout, CodeField, hard_navigate, on_success};
use super::passkey::PasskeyStep;
use crate::backend;
use crate::components::{Call, CallForm, FormError, Notice, PasswordField, ResourceView, SubmitButton, Tone, field_errors, page_resource};

const TITLE: &str = "Confirm your address";

#[component]
pub fn ConfirmIdentity() -> impl IntoView {
    let pending = page_resource(|| (), |()| async { Ok::<_, AppError>(backend::call(GetPendingIdentity {}).await) });
    let render = |pending: Result<PendingIdentity, AppError>| match pending {
        Ok(pending) => view! { <Proofs pending/> }.into_any(),
        Err(error) => view! {
            <AuthLayout title=TITLE>
                <Notice tone=Tone::Danger>{error.to_string()}</Notice>
                <a class="button" href="/sign-in">"Back to sign in"</a>
            </AuthLayout>
        }
        .into_any(),
    };
    view! { <ResourceView from=pending render/> }
}

#[component]
fn Proofs(pending: PendingIdentity) -> impl IntoView {
    let PendingIdentity { provider, email, has_account, has_password, sends_mail, next } = pending;
    let reason = if has_account {
        format!("A Quorum account already uses {email}. Confirm that it is yours, and you can sign in to it with {provider} from now on.")
    } else {
        format!("{provider} has not confirmed that {email} is your address.")
    };
    let by_password = has_password.then(|| view! { <ByPassword next=next.clone()/> }.into_any());
    let by_code = if sends_mail {
        view! { <ByCode has_account next/> }.into_any()
    } else {
        view! { <p class="small muted">"This server cannot e-mail you a code. If you need help, ask the operator of this Quorum."</p> }
            .into_any()
    };
    view! {
        <AuthLayout title=TITLE>
            <p>{reason}</p>
            {by_password}
            {by_code}
            <a class="small" href="/sign-in">"Back to sign in"</a>
        </AuthLayout>
    }
}

#[component]
fn ByPassword(next: String) -> impl IntoView {
    let (action, form) = (Call::<LinkByPassword>::new(), NodeRef::<Form>::new());
    let problem = field_errors(move || action.value().get(), &["password"]);
    view! {
        <CallForm to=action node_ref=form>
            <div class="stack">
                <FormError problem=problem("")/>
                <PasswordField name="password" label="Your Quorum password" autocomplete="current-password" problem=problem("password")/>
                <SubmitButton class="primary large wide" pending=action.pending() needs_script=true>"Confirm with password"</SubmitButton>
                <PasskeyStep response=action.value() form next/>
            </div>
        </CallForm>
    }
}

#[component]
fn ByCode(has_account: bool, next: String) -> impl IntoView {
    let (send, link) = (Call::<SendIdentityCode>::new(), Call::<LinkByCode>::new());
    let sent = RwSignal::new(false);
    on_success(send.value().into(), move |()| sent.set(true));
    on_success(link.value().into(), move |()| hard_navigate(&next));
    let send_problem = field_errors(move || send.value().get(), &[]);
    let problem = field_errors(move || link.value().get(), &["code"]);
    let (form_problem, code_problem) = (problem(""), problem("code"));
    let warning = "Confirming with a code removes the account’s password, passkeys, other linked sign-ins, sessions and API tokens.";
    view! {
        {has_account.then(|| view! { <p class="small muted">{warning}</p> })}
        <Show when=move || sent.get()>
            <CallForm to=link>
                <div class="stack">
                    <FormError problem=form_problem/>
                    <CodeField problem=code_problem/>
                    <SubmitButton class="primary large wide" pending=link.pending()>"Confirm with code"</SubmitButton>
                </div>
            </CallForm>
        </Show>
        <FormError problem=send_problem("")/>
        <CallForm to=send>
            <SubmitButton class="large wide" pending=send.pending() needs_script=true>
                {move || if sent.get() { "Send a new code" } else { "Send me a code" }}
            </SubmitButton>
        </CallForm>
    }
}
