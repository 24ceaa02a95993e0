//! The OpenID providers that people can sign in with.

use api::identities::ListDependants;
use api::operator::{GetSignInStatus, RemoveProvider, TestProvider};
use leptos::prelude::*;
use model::instance::{Incident, ProviderStatus, SignInStatus};

use super::passwords::{affected, password_settings};
use super::provider_form::provider_form;
use crate::backend;
use crate::components::{
    Call, CallError, CallForm, CopyButton, FormDialog, Notice, Prompt, Refetchable, ResourceView, SettingGroup, SettingItem, SubmitButton,
    Timestamp, Tone, item_list, page_resource, section_view,
};

pub fn section() -> AnyView {
    section_view(|| backend::call(GetSignInStatus {}), render)
}

fn render(status: Refetchable<SignInStatus>, prompt: Prompt) -> AnyView {
    let form = move |prompt: Prompt| {
        let taken = status.with_untracked(|status| status.providers.iter().map(|provider| provider.settings.slug.clone()).collect());
        provider_form(None, taken, prompt)
    };
    let action = view! { <FormDialog name="provider" label="Add…" title="Add a provider" of=prompt form/> }.into_any();
    let list = move || {
        let rows = status.get().providers.into_iter().map(|provider| row(provider, prompt)).collect();
        item_list(rows, "No providers yet. Add your company’s OpenID Connect provider.")
    };
    view! {
        <SettingGroup id="providers" title="Company sign-in" action=Some(action)>{list}</SettingGroup>
        {move || password_settings(&status.get(), prompt)}
    }
    .into_any()
}

fn row(provider: ProviderStatus, prompt: Prompt) -> AnyView {
    let test = Call::<TestProvider>::new();
    let (detail, extra) = (details(&provider), Some(notices(&provider, test)));
    let (label, slug) = (provider.settings.name.clone(), provider.settings.slug.clone());
    let (question, removed) = (format!("Remove {label}?"), slug.clone());
    let remove = move |_| {
        let slug = removed.clone();
        prompt.show(question.clone(), move || removal_form(slug.clone(), prompt));
    };
    let (name, title, settings) = (format!("provider-{slug}"), format!("Edit {label}"), provider.settings);
    let form = move |prompt: Prompt| provider_form(Some(settings.clone()), Vec::new(), prompt);
    view! {
        <SettingItem label detail extra>
            <CallForm to=test>
                <input type="hidden" name="slug" value=slug/>
                <SubmitButton pending=test.pending() class="compact quiet" needs_script=true>"Test"</SubmitButton>
            </CallForm>
            <FormDialog name label="Edit…" title class="quiet" of=prompt form/>
            <button type="button" class="button compact quiet" on:click=remove>"Remove…"</button>
        </SettingItem>
    }
    .into_any()
}

fn details(provider: &ProviderStatus) -> AnyView {
    let (issuer, domains) = (provider.settings.issuer.clone(), &provider.settings.domains);
    let domains = if domains.is_empty() { "No domains listed".to_owned() } else { format!("Allowed domains: {domains}") };
    let used = provider.succeeded.map_or_else(|| "never used".into_any(), |at| view! { "last sign-in " <Timestamp at/> }.into_any());
    view! { <p>{issuer}</p> <p>{domains} " · " {used}</p> }.into_any()
}

/// What takes the row's whole width: the redirect URI, warnings and the result of a test.
fn notices(provider: &ProviderStatus, test: Call<TestProvider>) -> AnyView {
    let ProviderStatus { redirect_uri, succeeded, problem, warning, .. } = provider.clone();
    let problem = problem.map(|Incident { text, at }| {
        let tone = if succeeded.is_some_and(|succeeded| succeeded > at) { Tone::Plain } else { Tone::Warning };
        view! { <Notice tone>"Last problem, " <Timestamp at/> ": " {text}</Notice> }
    });
    // `try_get`, because a refetch disposes of the call before it replaces the row.
    let found = move || test.value().try_get()??.ok().map(|text| view! { <Notice tone=Tone::Success>{text}</Notice> });
    let copied = redirect_uri.clone();
    view! {
        <div class="below stack tight">
            <div>
                <p class="detail">"Redirect URI to register with the provider"</p>
                <div class="secret"><code>{redirect_uri}</code> <CopyButton text=copied/></div>
            </div>
            {warning.map(|text| view! { <Notice tone=Tone::Warning>{text}</Notice> })}
            {problem}
            <CallError of=test.value()/>
            <div role="status">{found}</div>
        </div>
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
                     Their old password or their mailbox will be enough to open their accounts, so suspend those who have left first."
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
