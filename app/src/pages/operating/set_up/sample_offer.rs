//! Loads the sample team, and opens the review that waits there.

use api::accounts::LoadSample;
use leptos::prelude::*;
use model::error::AppError;

use crate::components::{Call, CallError, CallForm, SubmitButton};
use crate::pages::links;
use crate::pages::signing_in::auth::{AuthLayout, hard_navigate};

/// Returns the address of the design in which it is the visitor's turn.
pub(super) fn second_round(team: &str) -> String {
    links::design(team, 2)
}

/// `load` may be on its way already.
#[component]
pub(super) fn SampleOffer(load: Call<LoadSample>) -> impl IntoView {
    let destination = Memo::new(move |_| match load.value().get()? {
        Ok(team) => Some(second_round(&team)),
        // Another tab was faster, and this page then leads to its sample.
        Err(AppError::Conflict { code, .. }) if code == "sample-loaded" => Some("/set-up".to_owned()),
        Err(_) => None,
    });
    Effect::new(move || {
        if let Some(path) = destination.get() {
            hard_navigate(&path);
        }
    });
    let pending = Memo::new(move |_| load.pending().get() || destination.with(Option::is_some));
    let label = move || match (pending.get(), load.value().with(Option::is_some)) {
        (true, _) => "Loading the sample…",
        (false, true) => "Try again",
        (false, false) => "Load the sample",
    };
    view! {
        <AuthLayout title="Your first review">
            <p>"In the sample team, you asked Mira to change three things in her design. She has answered, and now it is your turn."</p>
            <Show when=move || !pending.get()><CallError of=load.value()/></Show>
            <CallForm to=load>
                <SubmitButton class="primary large wide" pending>{label}</SubmitButton>
                <p class="aside" role="status">{move || pending.get().then(label)}</p>
            </CallForm>
            <a class="button large quiet" href="/" rel="external" hidden=move || pending.get()>"Not now"</a>
        </AuthLayout>
    }
}
