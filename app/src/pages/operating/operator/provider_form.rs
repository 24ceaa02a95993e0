//! The form that adds or changes a provider.

use api::operator::SaveProvider;
use leptos::prelude::*;
use model::instance::ProviderSettings;

use crate::components::{CallForm, Field, FormError, Prompt, field_errors};

const FIELDS: &[&str] = &["slug", "name", "issuer", "client_id", "secret", "domains", "groups_claim"];

/// Changes the `stored` provider, or adds one whose slug is not `taken`.
pub fn provider_form(stored: Option<ProviderSettings>, taken: Vec<String>, prompt: Prompt) -> AnyView {
    let call = prompt.call::<SaveProvider>("Provider saved.");
    let problem = field_errors(move || call.value().get(), FIELDS);
    let is_stored = stored.is_some();
    let ProviderSettings { slug, name, issuer, client_id, scopes, groups_claim, domains, trusted, makes_accounts, everybody, .. } =
        stored.unwrap_or_else(ProviderSettings::initial);
    let slug = if is_stored {
        view! { <input type="hidden" name="provider[slug]" value=slug/> }.into_any()
    } else {
        slug_field(taken, problem("slug"))
    };
    let secret_hint = if is_stored { "Leave it empty to keep the stored secret. A new issuer needs it again." } else { "" };
    view! {
        <CallForm to=call class="stack">
            <Field
                name="provider[name]"
                id="name"
                label="Provider name"
                hint="Shown on the sign-in button."
                value=name
                problem=problem("name")
            />
            {slug}
            <Field name="provider[issuer]" id="issuer" label="Issuer URL" kind="url" maxlength=1000 value=issuer problem=problem("issuer")/>
            <Field name="provider[client_id]" id="client-id" label="Client ID" maxlength=1000 value=client_id problem=problem("client_id")/>
            <Field
                name="provider[secret]"
                id="secret"
                label="Client secret"
                kind="password"
                autocomplete="new-password"
                maxlength=1000
                optional=is_stored
                hint=secret_hint
                problem=problem("secret")
            />
            <Field
                name="provider[domains]"
                id="domains"
                label="Allowed domains"
                hint="Separated by spaces. People with an address in these domains need no invitation."
                maxlength=2000
                optional=true
                value=domains
                problem=problem("domains")
            />
            <Field name="provider[scopes]" id="scopes" label="Scopes" hint="Besides “openid”." maxlength=1000 optional=true value=scopes/>
            <Field name="provider[groups_claim]" id="claim" label="Groups claim" value=groups_claim problem=problem("groups_claim")/>
            {checkbox("provider[makes_accounts]", makes_accounts, "Create an account at a person’s first sign-in")}
            {checkbox("provider[everybody]", everybody, "If no domains are listed, create one for everybody who can sign in at the provider")}
            {checkbox("provider[trusted]", trusted, "Treat addresses in these domains as verified")}
            <FormError problem=problem("")/>
            {prompt.buttons("Save provider", false, call.pending())}
        </CallForm>
    }
    .into_any()
}

/// Warns of a slug that is taken, because saving it changes that provider instead of adding one.
fn slug_field(taken: Vec<String>, refusal: Signal<Option<String>>) -> AnyView {
    let draft = RwSignal::new(String::new());
    let problem = Signal::derive(move || {
        let is_taken = draft.with(|draft| taken.iter().any(|slug| slug == draft.trim()));
        if is_taken { Some("A provider has this name already. Saving replaces its settings.".to_owned()) } else { refusal.get() }
    });
    let hint = "Lower-case letters, digits and hyphens. The redirect URI is this site’s address with /sign-in/back/ and this name.";
    view! { <Field name="provider[slug]" id="slug" label="Name in URLs" hint maxlength=39 draft problem/> }.into_any()
}

fn checkbox(name: &'static str, ticked: bool, caption: &'static str) -> AnyView {
    view! {
        <label class="choice">
            <input type="checkbox" name=name value="true" checked=ticked/>
            <span>{caption}</span>
        </label>
    }
    .into_any()
}
