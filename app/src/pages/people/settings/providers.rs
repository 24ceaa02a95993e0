//! The providers that the user's account is linked to, and linking another.

use api::credentials::AllowLinking;
use leptos::prelude::*;
use model::sign_in::ProviderLink;

use crate::components::{Badge, Call, CallForm, FormError, PasswordField, Tone, field_errors, use_hydrated};
use crate::pages::signing_in::auth::{hard_navigate, on_success};

#[component]
pub fn Providers(providers: Vec<(ProviderLink, bool)>, uses_password: bool) -> impl IntoView {
    let unlinked: Vec<_> = providers.iter().filter(|(_, is_linked)| !is_linked).map(|(provider, _)| provider.clone()).collect();
    let line = |(provider, is_linked): (ProviderLink, bool)| {
        let (tone, text) = if is_linked { (Tone::Success, "Linked") } else { (Tone::Plain, "Not linked") };
        view! { <li><span class="grow">{provider.name}</span> <Badge tone text/></li> }
    };
    view! {
        <section class="stack" aria-labelledby="providers">
            <h2 id="providers">"Company sign-in"</h2>
            <ul class="rows card">{providers.into_iter().map(line).collect_view()}</ul>
            {(uses_password && !unlinked.is_empty()).then(|| view! { <LinkForm unlinked/> })}
        </section>
    }
}

#[component]
fn LinkForm(unlinked: Vec<ProviderLink>) -> impl IntoView {
    let (action, ready) = (Call::<AllowLinking>::new(), use_hydrated());
    let chosen = StoredValue::new(String::new());
    on_success(action.value().into(), move |()| hard_navigate(&format!("/sign-in/with/{}?link&next=/settings", chosen.get_value())));
    let problem = field_errors(move || action.value().get(), &["password"]);
    let button = move |ProviderLink { slug, name }| {
        view! {
            <button type="submit" class="button" disabled=move || !ready.get() on:click=move |_| chosen.set_value(slug.clone())>
                {format!("Link {name}")}
            </button>
        }
    };
    view! {
        <CallForm to=action>
            <div class="stack">
                <FormError problem=problem("")/>
                <PasswordField name="password" id="link-password" label="Your password" autocomplete="current-password" problem=problem("password")/>
                <div class="line">{unlinked.into_iter().map(button).collect_view()}</div>
            </div>
        </CallForm>
    }
}
