//! The invitation page: joining a team with a new or existing account.

use std::sync::Arc;

use api::accounts::{AcceptInvitation, GetInvitation, GetMe, SignUp as SignUpAction};
use api::sign_ins::GetSignInOptions;
use leptos::prelude::*;
use model::account::{CODE_REQUEST, InvitationPreview, Me, PASSWORD_HINT};
use model::error::AppError;
use model::sign_in::SignInOptions;
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;

use super::auth::{AuthLayout, CodeField, ProviderButtons, hard_navigate, on_success};
use crate::backend;
use crate::backend::RequestContext;
use crate::components::{
    Call, CallForm, ErrorView, Field, FormError, Notice, PasswordField, ResourceView, SubmitButton, field_errors, page_resource,
};
use crate::pages::params::text_param;

#[component]
pub fn SignUp() -> impl IntoView {
    let token = text_param("token");
    let state = page_resource(
        move || token.get(),
        |token| async { Ok::<_, AppError>((load_invitation(token).await, backend::call(GetMe {}).await.unwrap_or_default())) },
    );
    let render = move |state| {
        let invitation = token.get_untracked();
        match state {
            (Ok((preview, _)), Some(me)) => view! { <JoinTeam invitation preview me/> }.into_any(),
            (Ok((preview, options)), None) => view! { <NewAccount invitation preview options/> }.into_any(),
            (Err(AppError::NotFound(why)), _) => view! { <InvalidInvitation why/> }.into_any(),
            (Err(error), _) => view! { <AuthLayout title="Invitation"><ErrorView error/></AuthLayout> }.into_any(),
        }
    };
    view! { <ResourceView from=state render/> }
}

async fn load_invitation(token: String) -> Result<(InvitationPreview, SignInOptions), AppError> {
    Ok((backend::call(GetInvitation { invitation: token }).await?, backend::call(GetSignInOptions {}).await?))
}

/// Links to sign-in instead of Home, because the user may have no account.
#[component]
fn InvalidInvitation(why: String) -> impl IntoView {
    if let Some(request_context) = use_context::<Arc<dyn RequestContext>>() {
        request_context.set_status(404);
    }
    view! {
        <AuthLayout title="This invitation no longer works">
            <p>{why}</p>
            <a class="button" href="/sign-in">"Sign in to your account"</a>
        </AuthLayout>
    }
}

fn invitation_message(preview: &InvitationPreview) -> String {
    format!("{} invites you to the team {} as {}.", preview.by, preview.team, preview.role.with_article())
}

#[component]
fn JoinTeam(invitation: String, preview: InvitationPreview, me: Me) -> impl IntoView {
    let action = Call::<AcceptInvitation>::new();
    let design = preview.design.clone();
    on_success(action.value().into(), move |team| hard_navigate(&design.clone().unwrap_or_else(|| format!("/teams/{team}"))));
    let problem = field_errors(move || action.value().get(), &[]);
    view! {
        <AuthLayout title=format!("Join {}", preview.team)>
            <p>{invitation_message(&preview)}</p>
            <p class="muted">{format!("You are signed in as {} ({}).", me.name, me.email)}</p>
            <FormError problem=problem("")/>
            <CallForm to=action>
                <input type="hidden" name="invitation" value=invitation/>
                <SubmitButton class="primary large wide" pending=action.pending()>"Join the team"</SubmitButton>
            </CallForm>
        </AuthLayout>
    }
}

#[component]
fn NewAccount(invitation: String, preview: InvitationPreview, options: SignInOptions) -> impl IntoView {
    let next = format!("/invitations/{invitation}");
    let sign_in = format!("/sign-in?next={next}");
    let (title, invited) = (format!("Join {}", preview.team), invitation_message(&preview));
    let (email, first_page) = (preview.email.unwrap_or_default(), preview.design.unwrap_or_else(|| "/".into()));
    let form = options.passwords.then(|| view! { <AccountForm invitation email first_page/> }.into_any());
    let providers = options.providers;
    view! {
        <AuthLayout title>
            <p>{invited} " Create an account to join, or " <a href=sign_in>"sign in with the one you have"</a> "."</p>
            <ProviderButtons providers next/>
            {form}
        </AuthLayout>
    }
}

#[component]
fn AccountForm(invitation: String, email: String, first_page: String) -> impl IntoView {
    let action = Call::<SignUpAction>::new();
    on_success(action.value().into(), move |()| hard_navigate(&first_page));
    let problem = field_errors(move || action.value().get(), &["name", "email", "password", "code"]);
    let about_code = problem("code");
    // The server asks for a code in the form of an error, but nothing is wrong yet.
    let request = move || about_code.get().filter(|text| text.starts_with(CODE_REQUEST));
    let code_problem = Signal::derive(move || about_code.get().filter(|_| request().is_none()));
    // The field stays once the server has asked for a code, also when the next problem is about another field.
    let needs_code = Memo::new(move |before: Option<&bool>| about_code.get().is_some() || before == Some(&true));
    view! {
        <CallForm to=action>
            <div class="stack">
                <input type="hidden" name="invitation" value=invitation/>
                <FormError problem=problem("")/>
                <Field name="name" label="Your name" autocomplete="name" autofocus=true problem=problem("name")/>
                <Field name="email" label="E-mail" kind="email" autocomplete="username" value=email problem=problem("email")/>
                <PasswordField name="password" label="Password" autocomplete="new-password" hint=PASSWORD_HINT problem=problem("password")/>
                {move || request().map(|text| view! { <Notice><p role="status">{text}</p></Notice> })}
                <Show when=move || needs_code.get()><CodeField problem=code_problem/></Show>
                <SubmitButton class="primary large wide" pending=action.pending()>"Join the team"</SubmitButton>
                <Show when=move || needs_code.get()>
                    <button type="submit" class="button wide" formnovalidate=true on:click=|_| clear_code()>"Send a new code"</button>
                </Show>
            </div>
        </CallForm>
    }
}

/// The server sends a new code when the form has none.
fn clear_code() {
    if let Some(field) = document().get_element_by_id("code").and_then(|field| field.dyn_into::<HtmlInputElement>().ok()) {
        field.set_value("");
    }
}
