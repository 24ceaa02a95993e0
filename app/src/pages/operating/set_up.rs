//! First-run set-up: the first account, the first team and an optional sample team.

use api::accounts::{GetMe, LoadSample, NeedsSetUp, SetUp as SetUpAction};
use leptos::prelude::*;
use leptos_router::components::Redirect;
use model::account::PASSWORD_HINT;
use model::error::AppError;

use crate::backend;
use crate::components::{
    Call, CallForm, ErrorView, Field, FormError, PasswordField, ResourceView, SubmitButton, field_errors, page_resource,
};
use crate::pages::signing_in::auth::{AuthLayout, hard_navigate, on_success};

/// Shows the form, then offers the sample. Redirects everyone else to Home.
#[component]
pub fn SetUp() -> impl IntoView {
    let action = Call::<SetUpAction>::new();
    // Reloads only after success, so that a rejected form keeps its input.
    let done = Memo::new(move |_| matches!(action.value().get(), Some(Ok(()))));
    let state = page_resource(move || done.get(), |_| async { Ok::<_, AppError>(load_set_up_state().await) });
    let render = move |state| match state {
        Err(error) => view! { <AuthLayout title="Set up Quorum"><ErrorView error/></AuthLayout> }.into_any(),
        Ok((true, _)) => view! { <FirstAccount action/> }.into_any(),
        Ok((false, true)) => view! { <SampleOffer/> }.into_any(),
        Ok((false, false)) => view! { <Redirect path="/"/> }.into_any(),
    };
    view! { <ResourceView from=state render/> }
}

/// Returns whether the instance has no accounts, and whether the user is an operator.
async fn load_set_up_state() -> Result<(bool, bool), AppError> {
    Ok((backend::call(NeedsSetUp {}).await?, backend::call(GetMe {}).await?.is_some_and(|me| me.operator)))
}

#[component]
fn FirstAccount(action: Call<SetUpAction>) -> impl IntoView {
    let problem = field_errors(move || action.value().get(), &["code", "name", "email", "password", "team"]);
    view! {
        <AuthLayout title="Set up Quorum">
            <p class="muted">"Create the first account. It manages this instance and is the first team’s admin."</p>
            <CallForm to=action>
                <div class="stack">
                    <FormError problem=problem("")/>
                    <Field
                        name="code"
                        label="One-time code"
                        hint="Printed by the server when it started. It proves that this instance is yours."
                        autofocus=true
                        problem=problem("code")
                    />
                    <Field name="name" label="Your name" autocomplete="name" problem=problem("name")/>
                    <Field name="email" label="E-mail" kind="email" autocomplete="username" problem=problem("email")/>
                    <PasswordField name="password" label="Password" autocomplete="new-password" hint=PASSWORD_HINT problem=problem("password")/>
                    <Field name="team" label="Team" hint="For example Payments. You can invite people to it next." problem=problem("team")/>
                    <input type="hidden" name="time_zone" data-browser-zone=""/>
                    <SubmitButton class="primary large wide" pending=action.pending()>"Set up"</SubmitButton>
                </div>
            </CallForm>
        </AuthLayout>
    }
}

#[component]
fn SampleOffer() -> impl IntoView {
    let action = Call::<LoadSample>::new();
    on_success(action.value().into(), |team| hard_navigate(&format!("/teams/{team}")));
    let problem = field_errors(move || action.value().get(), &[]);
    view! {
        <AuthLayout title="Ready">
            <p>"Want to look around first? The sample team has three people, six designs in different states and a review in progress."</p>
            <FormError problem=problem("")/>
            <CallForm to=action>
                <SubmitButton class="primary large wide" pending=action.pending()>"Load the sample team"</SubmitButton>
            </CallForm>
            <a class="button large" href="/" rel="external">"Start with an empty team"</a>
        </AuthLayout>
    }
}
