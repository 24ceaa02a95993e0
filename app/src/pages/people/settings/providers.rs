//! The providers that the user's account is linked to, and linking another.

use api::credentials::AllowLinking;
use leptos::prelude::*;
use model::sign_in::ProviderLink;

use crate::components::{Call, CallForm, FormDialog, FormError, PasswordField, Prompt, SettingGroup, SettingItem, field_errors};
use crate::pages::signing_in::auth::{hard_navigate, on_success};

pub fn group(providers: Vec<(ProviderLink, bool)>, uses_password: bool) -> AnyView {
    let row = |(ProviderLink { slug, name: label }, is_linked): (ProviderLink, bool)| {
        let (name, title) = (format!("link-{slug}"), format!("Link {label}"));
        let form = move |prompt: Prompt| link_form(slug.clone(), prompt);
        let link = (uses_password && !is_linked).then(|| view! { <FormDialog name label="Link…" title form/> }.into_any());
        let detail = (if is_linked { "Linked" } else { "Not linked" }).into_any();
        view! { <SettingItem label detail>{link}</SettingItem> }.into_any()
    };
    let rows = providers.into_iter().map(row).collect_view();
    view! { <SettingGroup id="providers" title="Company sign-in"><ul class="plain">{rows}</ul></SettingGroup> }.into_any()
}

fn link_form(slug: String, prompt: Prompt) -> AnyView {
    let call = Call::<AllowLinking>::new();
    on_success(call.value().into(), move |()| hard_navigate(&format!("/sign-in/with/{slug}?link&next=/settings/security")));
    let problem = field_errors(move || call.value().get(), &["password"]);
    view! {
        <CallForm to=call class="stack">
            <p>"Enter your Quorum password, then sign in at the provider. You come back here afterwards. Once the account is linked, your password may stop signing you in."</p>
            <FormError problem=problem("")/>
            <PasswordField name="password" id="link-password" label="Your password" autocomplete="current-password" problem=problem("password")/>
            {prompt.script_buttons("Continue", call.pending())}
        </CallForm>
    }
    .into_any()
}
