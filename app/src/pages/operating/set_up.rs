//! First-run set-up: one form for the first account and its team, and then the sample's second round.

mod sample_offer;

use api::accounts::{GetMe, LoadSample, NeedsSetUp, SetUp as SetUpAction};
use leptos::html::Input;
use leptos::prelude::*;
use leptos_router::components::Redirect;
use model::account::{Me, PASSWORD_HINT};
use model::error::AppError;

use self::sample_offer::{SampleOffer, second_round};
use crate::backend;
use crate::components::{
    Call, CallForm, ErrorView, Field, FormError, PasswordField, ResourceView, SubmitButton, field_errors, focus_first, page_resource,
};
use crate::pages::signing_in::auth::{AuthLayout, hard_navigate, on_success};

/// Shows the form on an empty instance. Later it offers an operator the sample, and redirects everyone else to Home.
#[component]
pub fn SetUp() -> impl IntoView {
    let state = page_resource(|| (), |()| async { Ok::<_, AppError>(load_set_up_state().await) });
    let render = move |state: Result<(bool, Option<Me>), AppError>| match state {
        Err(error) => view! { <AuthLayout title="Set up Quorum"><ErrorView error/></AuthLayout> }.into_any(),
        Ok((true, _)) => view! { <FirstVisit/> }.into_any(),
        Ok((false, Some(Me { sample: Some(sample), .. }))) => view! { <Redirect path=second_round(&sample.team)/> }.into_any(),
        Ok((false, Some(Me { operator: true, .. }))) => view! { <SampleOffer load=Call::new()/> }.into_any(),
        Ok((false, _)) => view! { <Redirect path="/"/> }.into_any(),
    };
    view! { <ResourceView from=state render/> }
}

/// Returns whether the instance has no accounts, and who is signed in.
async fn load_set_up_state() -> Result<(bool, Option<Me>), AppError> {
    Ok((backend::call(NeedsSetUp {}).await?, backend::call(GetMe {}).await?))
}

/// The account comes first and by itself, so that a sample that fails to load costs nobody their form.
#[component]
fn FirstVisit() -> impl IntoView {
    let (set_up, load) = (Call::<SetUpAction>::new(), Call::<LoadSample>::new());
    let (wants_sample, is_loading) = (NodeRef::<Input>::new(), RwSignal::new(false));
    on_success(set_up.value().into(), move |()| {
        if wants_sample.get_untracked().is_some_and(|choice| choice.checked()) {
            load.send(&LoadSample {});
            is_loading.set(true);
        } else {
            hard_navigate("/");
        }
    });
    move || {
        if is_loading.get() { view! { <SampleOffer load/> }.into_any() } else { view! { <FirstAccount set_up wants_sample/> }.into_any() }
    }
}

#[component]
fn FirstAccount(set_up: Call<SetUpAction>, wants_sample: NodeRef<Input>) -> impl IntoView {
    let problem = field_errors(move || set_up.value().get(), &["code", "name", "email", "password", "team"]);
    let code_problem = problem("code");
    Effect::new(move || {
        if code_problem.with(Option::is_some) {
            focus_first("#code");
        }
    });
    let pending = Signal::derive(move || set_up.pending().get() || matches!(set_up.value().get(), Some(Ok(()))));
    view! {
        <AuthLayout title="Set up Quorum">
            <p class="muted">"Create the first account, which runs this Quorum."</p>
            <CallForm to=set_up>
                <div class="stack">
                    <FormError problem=problem("")/>
                    <Field name="name" label="Your name" autocomplete="name" autofocus=true problem=problem("name")/>
                    <Field name="email" label="E-mail" kind="email" autocomplete="username" problem=problem("email")/>
                    <PasswordField name="password" label="Password" autocomplete="new-password" hint=PASSWORD_HINT problem=problem("password")/>
                    <Field name="team" label="Team" hint="For example Platform. You can invite people later." problem=problem("team")/>
                    // `app/editor/src/features/page/signing-in/set-up-code.ts` fills this in from the printed link, which hides it.
                    <div class="set-up-code">
                        <Field name="code" label="One-time code" hint="The server printed it when it started." problem=code_problem/>
                    </div>
                    <label class="choice sample-choice">
                        <input type="checkbox" checked=true node_ref=wants_sample/>
                        <span>"Start with a sample review" <span class="hint">"Three minutes, in a team of its own."</span></span>
                    </label>
                    <input type="hidden" name="time_zone" data-browser-zone=""/>
                    <SubmitButton class="primary large wide" pending>"Set up"</SubmitButton>
                </div>
            </CallForm>
        </AuthLayout>
    }
}
