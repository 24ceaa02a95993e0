//! Who an account is at the providers, the groups that they sent, and the form that links another sign-in.

use api::identities::{LinkIdentity, ListIdentities};
use leptos::prelude::*;
use model::instance::AccountSummary;
use model::provider::LinkedIdentity;
use model::sign_in::ProviderLink;

use crate::backend;
use crate::components::{
    Call, CallForm, Field, FormError, Icon, Menu, Notice, Prompt, ResourceView, Timestamp, Tone, field_errors, page_resource,
};

pub fn identities_item(account: &AccountSummary, prompt: Prompt) -> AnyView {
    item(account, true, prompt)
}

/// Operators can look at their own groups, but link their own sign-ins only in their settings.
pub fn own_menu(account: &AccountSummary, prompt: Prompt) -> AnyView {
    let (id, label, only) = (format!("account-{}", account.id), format!("More about {}", account.name), item(account, false, prompt));
    view! { <Menu id label>{only}</Menu> }.into_any()
}

fn item(account: &AccountSummary, can_link: bool, prompt: Prompt) -> AnyView {
    let (title, confirmed, account) = (format!("Company sign-in of {}", account.name), account.confirmed, account.id);
    let content = move || {
        let call = prompt.call::<LinkIdentity>("Sign-in linked.");
        let from = page_resource(|| (), move |()| backend::call(ListIdentities { account }));
        let render = move |(identities, providers): (Vec<LinkedIdentity>, Vec<ProviderLink>)| {
            let none = identities.is_empty().then(|| view! { <p class="muted">"This account has no company sign-in."</p> });
            let form = (can_link && !providers.is_empty()).then(|| link_form(call, (account.to_string(), confirmed), providers, prompt));
            view! { <div class="stack">{none} {identities.into_iter().map(identity).collect_view()} {form}</div> }.into_any()
        };
        view! { <ResourceView from render/> }.into_any()
    };
    let open = move |_| prompt.show(title.clone(), content);
    view! { <button type="button" on:click=open><Icon name="link"/> "Company sign-in and groups"</button> }.into_any()
}

fn identity(LinkedIdentity { provider, subject, groups, signed_in }: LinkedIdentity) -> AnyView {
    let when = signed_in.map_or_else(|| "Not used yet".into_any(), |at| view! { "Last sign-in " <Timestamp at/> }.into_any());
    let (heading, label) =
        (if groups.is_empty() { "It has sent no groups." } else { "Groups that it last sent:" }, format!("Groups at {provider}"));
    let is_empty = groups.is_empty();
    view! {
        <section class="stack tight grow">
            <h3>{provider}</h3>
            <p class="small muted">{when} {format!(" · subject {subject}")}</p>
            <p class="small">{heading}</p>
            <ul class="affected small" aria-label=label tabindex="0" hidden=is_empty>
                {groups.into_iter().map(|name| view! { <li>{name}</li> }).collect_view()}
            </ul>
        </section>
    }
    .into_any()
}

fn link_form(call: Call<LinkIdentity>, (account, confirmed): (String, bool), providers: Vec<ProviderLink>, prompt: Prompt) -> AnyView {
    let problem = field_errors(move || call.value().get(), &["subject"]);
    let options = providers.into_iter().map(|provider| view! { <option value=provider.slug>{provider.name}</option> }).collect_view();
    let loss = (!confirmed).then(|| {
        let text = "Its address was never confirmed, so its password, passkeys, tokens and other sign-ins end too.";
        view! { <Notice tone=Tone::Warning>{text}</Notice> }
    });
    let hint = "The person’s id at the provider, as it sends it in the claim “sub”.";
    view! {
        <CallForm to=call class="stack">
            <input type="hidden" name="account" value=account/>
            <h3>"Link a sign-in"</h3>
            <div class="field">
                <label for="link-provider">"Provider"</label>
                <select class="input" id="link-provider" name="provider">{options}</select>
            </div>
            <Field name="subject" label="Subject" hint maxlength=255 problem=problem("subject")/>
            <p>
                "That person gets this account with its teams and restricted designs. \
                 Its sessions and its earlier sign-in at that provider end, and its later votes are marked."
            </p>
            {loss}
            <FormError problem=problem("")/>
            {prompt.buttons("Link sign-in", true, call.pending())}
        </CallForm>
    }
    .into_any()
}
