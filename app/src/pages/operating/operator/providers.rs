//! The OpenID providers that people can sign in with.

use api::identities::ListDependants;
use api::operator::{GetSignInStatus, RemoveProvider, TestProvider};
use leptos::prelude::*;
use model::instance::{Incident, ProviderStatus, SignInStatus};

use super::passwords::{affected, password_settings};
use super::prompt::Prompt;
use super::provider_form::provider_form;
use super::{fact, section};
use crate::backend;
use crate::components::{Call, CallError, CallForm, CopyButton, Icon, Notice, ResourceView, SubmitButton, Timestamp, Tone, page_resource};

#[component]
pub fn SignInSection() -> impl IntoView {
    let prompt = Prompt::default();
    let status = page_resource(move || prompt.changes(), |_| backend::call(GetSignInStatus {}));
    (section("Sign-in", status, move |status| render(status, prompt)), prompt.view())
}

fn render(status: SignInStatus, prompt: Prompt) -> AnyView {
    let passwords = password_settings(&status, prompt);
    let taken: Vec<String> = status.providers.iter().map(|provider| provider.settings.slug.clone()).collect();
    let add = move |_| {
        let taken = taken.clone();
        prompt.show("Add a provider", move || provider_form(None, taken.clone(), prompt));
    };
    let empty = status.providers.is_empty().then(|| {
        view! { <p class="card padded muted">"No providers yet. Add your company’s OpenID Connect provider."</p> }
    });
    view! {
        <section class="stack" aria-labelledby="providers">
            <div class="line apart">
                <h2 id="providers">"Company sign-in"</h2>
                <button type="button" class="button primary" on:click=add><Icon name="plus"/>"Add provider"</button>
            </div>
            {empty}
            {status.providers.into_iter().map(|provider| card(provider, prompt)).collect_view()}
        </section>
        {passwords}
    }
    .into_any()
}

fn card(provider: ProviderStatus, prompt: Prompt) -> AnyView {
    let ProviderStatus { settings, redirect_uri, succeeded, problem, warning } = provider;
    let (slug, name, issuer) = (settings.slug.clone(), settings.name.clone(), settings.issuer.clone());
    let domains = if settings.domains.is_empty() { "None listed".into() } else { settings.domains.clone() };
    let (title, removed) = (format!("Remove {name}?"), slug.clone());
    let remove = move |_| {
        let slug = removed.clone();
        prompt.show(title.clone(), move || removal_form(slug.clone(), prompt));
    };
    let edit = move |_| {
        let settings = settings.clone();
        prompt.show(format!("Edit {}", settings.name), move || provider_form(Some(settings.clone()), Vec::new(), prompt));
    };
    let problem = problem.map(|Incident { text, at }| {
        let tone = if succeeded.is_some_and(|succeeded| succeeded > at) { Tone::Plain } else { Tone::Warning };
        view! { <Notice tone>"Last problem, " <Timestamp at/> ": " {text}</Notice> }
    });
    let test = Call::<TestProvider>::new();
    // `try_get`, because a refetch disposes of the call before it replaces the card.
    let found = move || test.value().try_get()??.ok().map(|text| view! { <Notice tone=Tone::Success>{text}</Notice> });
    let (label, copied) = (name.clone(), redirect_uri.clone());
    view! {
        <section class="card padded stack" aria-label=label>
            <h3>{name}</h3>
            <dl class="facts">
                {fact("Issuer", issuer)}
                {fact("Allowed domains", domains)}
                {fact("Last sign-in", succeeded.map_or_else(|| "Never".into_any(), |at| view! { <Timestamp at/> }.into_any()))}
                <div class="wide">
                    <dt>"Redirect URI to register with the provider"</dt>
                    <dd class="line"><code>{redirect_uri}</code> <CopyButton text=copied/></dd>
                </div>
            </dl>
            {warning.map(|text| view! { <Notice tone=Tone::Warning>{text}</Notice> })}
            {problem}
            <CallError of=test.value()/>
            <div role="status">{found}</div>
            <div class="line">
                <CallForm to=test>
                    <input type="hidden" name="slug" value=slug/>
                    <SubmitButton pending=test.pending() class="" needs_script=true>"Test"</SubmitButton>
                </CallForm>
                <button type="button" class="button" on:click=edit>"Edit"</button>
                <button type="button" class="button quiet danger" on:click=remove>"Remove"</button>
            </div>
        </section>
    }
    .into_any()
}

/// The button comes with the list of those who are locked out, so that nobody presses it before.
fn removal_form(slug: String, prompt: Prompt) -> AnyView {
    let (call, asked) = (prompt.call::<RemoveProvider>("Provider removed."), slug.clone());
    let from = page_resource(|| (), move |()| backend::call(ListDependants { slug: asked.clone() }));
    let render = move |people: Vec<String>| {
        let (slug, tone) = (slug.clone(), if people.is_empty() { Tone::Plain } else { Tone::Warning });
        let outcome = if people.is_empty() {
            "Nobody depends on it alone."
        } else {
            "The people below have no other way in. Link them to another provider first, in their menu under Accounts."
        };
        view! {
            <CallForm to=call class="stack">
                <input type="hidden" name="slug" value=slug/>
                <p>
                    "Its sessions and rules end, and its people stay in their teams. \
                     A mailbox will be enough to open their accounts, so suspend those who have left first."
                </p>
                <Notice tone>{outcome}</Notice>
                {affected("People who will be locked out", people)}
                <CallError of=call.value()/>
                {prompt.buttons("Remove provider", true, call.pending())}
            </CallForm>
        }
        .into_any()
    };
    view! { <ResourceView from render/> }.into_any()
}
