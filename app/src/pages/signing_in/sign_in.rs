//! The sign-in page.

use api::accounts::{GetMe, NeedsSetUp};
use api::sign_ins::{GetSignInOptions, SignIn as SignInAction};
use leptos::html::Form;
use leptos::prelude::*;
use leptos_meta::Title;
use leptos_router::components::Redirect;
use leptos_router::hooks::use_query_map;
use model::error::AppError;
use model::sign_in::SignInOptions;

use super::auth::{AuthLayout, ProviderButtons, hard_navigate, next_path, provider_path};
use super::first_passkey::FirstPasskey;
use super::passkey::PasskeyStep;
use crate::components::{
    Call, CallForm, ErrorView, Field, FormError, Notice, PasswordField, ResourceView, SubmitButton, Tone, field_errors, page_resource,
};
use crate::{backend, editor};

/// Redirects users who are already signed in, and goes to set-up on an empty instance.
#[component]
pub fn SignIn() -> impl IntoView {
    let next = next_path();
    // `?password` lets operators in while passwords are off or a provider is broken.
    let wants_password = use_query_map().with_untracked(|query| query.get("password").is_some());
    let state = page_resource(|| (), |()| async { Ok::<_, AppError>(load_sign_in_state().await) });
    let render = move |state: Result<(bool, bool, SignInOptions), AppError>| {
        let next = next.get_untracked();
        match state {
            Err(error) => view! { <AuthLayout title="Sign in"><ErrorView error/></AuthLayout> }.into_any(),
            Ok((true, ..)) => view! { <Redirect path=next/> }.into_any(),
            Ok((_, true, _)) => view! { <Redirect path="/set-up"/> }.into_any(),
            Ok((.., SignInOptions { renew: Some(provider), .. })) if !wants_password => {
                view! { <Renewal path=provider_path(&provider, &next)/> }.into_any()
            }
            Ok((.., SignInOptions { needs_passkey: true, .. })) => view! { <FirstPasskey next/> }.into_any(),
            Ok((.., options)) => view! { <SignInChoices options wants_password next/> }.into_any(),
        }
    };
    view! { <ResourceView from=state render/> }
}

/// Returns whether the user is signed in, whether the instance has no accounts, and the ways to sign in.
async fn load_sign_in_state() -> Result<(bool, bool, SignInOptions), AppError> {
    Ok((backend::call(GetMe {}).await?.is_some(), backend::call(NeedsSetUp {}).await?, backend::call(GetSignInOptions {}).await?))
}

/// Goes to the provider that must confirm the session. The session may go on, so the device keeps what it has stored.
#[component]
fn Renewal(path: String) -> impl IntoView {
    let target = path.clone();
    // The router does not know this path, so the browser needs a full page load.
    Effect::new(move || hard_navigate(&target));
    view! {
        <Title text="Sign in"/>
        {cfg!(feature = "ssr").then(|| view! { <Redirect path/> })}
    }
}

#[component]
fn SignInChoices(options: SignInOptions, wants_password: bool, next: String) -> impl IntoView {
    // The session may have been ended elsewhere, so this device cleans up when the choices are shown.
    // A server that is closed after a restore may have lost the session, together with text that only this device still has.
    let closed = if options.is_server_closed {
        Some(view! { <Notice tone=Tone::Warning>"For now, only operators and the people whom they have admitted can sign in."</Notice> })
    } else {
        Effect::new(editor::nobody);
        None
    };
    let autofocus = wants_password || options.providers.is_empty();
    let providers = view! { <ProviderButtons providers=options.providers next=next.clone()/> }.into_any();
    let form = (options.passwords || wants_password).then(|| view! { <PasswordForm autofocus next/> }.into_any());
    view! {
        <AuthLayout title="Sign in">
            {closed}
            {providers}
            {form}
            <p class="small muted">"No account? Ask a team admin for an invitation link."</p>
        </AuthLayout>
    }
}

#[component]
fn PasswordForm(autofocus: bool, next: String) -> impl IntoView {
    let (action, form) = (Call::<SignInAction>::new(), NodeRef::<Form>::new());
    let problem = field_errors(move || action.value().get(), &["email"]);
    view! {
        <CallForm to=action node_ref=form>
            <div class="stack">
                <FormError problem=problem("")/>
                <Field name="email" label="E-mail" kind="email" autocomplete="username" autofocus problem=problem("email")/>
                <PasswordField name="password" label="Password" autocomplete="current-password"/>
                <SubmitButton class="primary large wide" pending=action.pending()>"Sign in"</SubmitButton>
                <PasskeyStep response=action.value() form next/>
                <a class="small" href="/forgotten">"I forgot my password"</a>
            </div>
        </CallForm>
    }
}
