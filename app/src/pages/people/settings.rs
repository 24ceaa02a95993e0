//! Account settings: name, e-mail, direct messages, theme, offline copies, ways to sign in, sessions, API tokens and security events.

mod address;
mod chat;
mod device;
mod events;
mod identity;
mod mail;
mod passkeys;
mod password;
mod providers;
mod sessions;
mod theme;
mod tokens;

use api::accounts::GetMe;
use api::credentials::GetAccountSecurity;
use api::inboxes::GetChatting;
use leptos::prelude::*;
use leptos_meta::Title;
use model::account::Me;
use model::error::AppError;
use model::mailing::Chatting;
use model::sign_in::AccountSecurity;

use self::address::AddressSection;
use self::chat::ChatSection;
use self::device::OfflineCopiesSection;
use self::events::OwnEvents;
use self::identity::NameSection;
use self::mail::EmailSection;
use self::passkeys::Passkeys;
use self::password::ChangePasswordForm;
use self::providers::Providers;
use self::sessions::Sessions;
use self::theme::ThemeChooser;
use self::tokens::Tokens;
use crate::backend;
use crate::components::{ResourceView, page_resource};

#[component]
pub fn Settings() -> impl IntoView {
    // Fetched once. The frame's copy reloads on every hint, and the re-render would remove a token that is shown only once.
    let account = page_resource(|| (), |()| load_account());
    let render = |(me, initial, chatting)| view! { <SettingsSections me initial chatting/> }.into_any();
    view! {
        <Title text="Settings"/>
        <main class="page narrow stack loose settings">
            <header class="head"><h1>"Settings"</h1></header>
            <ResourceView from=account render/>
        </main>
    }
}

async fn load_account() -> Result<(Me, AccountSecurity, Option<Chatting>), AppError> {
    let me = backend::call(GetMe {}).await?.ok_or(AppError::SignedOut)?;
    Ok((me, backend::call(GetAccountSecurity {}).await?, backend::call(GetChatting {}).await?))
}

#[component]
fn SettingsSections(me: Me, initial: AccountSecurity, chatting: Option<Chatting>) -> impl IntoView {
    let AccountSecurity { uses_password, providers, tokens_asleep, sends_mail, .. } = initial;
    // The address and the passkeys reload on their own, so that the forms around them keep their input.
    let security = page_resource(|| (), |()| backend::call(GetAccountSecurity {}));
    let teams = me.teams.iter().filter(|team| team.is_member).cloned().collect::<Vec<_>>();
    view! {
        <NameSection me=me.clone()/>
        {view! { <AddressSection security uses_password/> }.into_any()}
        <EmailSection/>
        {chatting.map(|chatting| view! { <ChatSection chatting sends_mail/> }.into_any())}
        <ThemeChooser/>
        <OfflineCopiesSection account=me.account/>
        {uses_password.then(|| view! { <ChangePasswordForm/> <Passkeys security/> }.into_any())}
        {(!providers.is_empty()).then(|| view! { <Providers providers uses_password/> }.into_any())}
        <Sessions/>
        <Tokens teams asleep=tokens_asleep/>
        <OwnEvents/>
    }
}
