//! The section Security: the ways to sign in, sessions and security events.

use api::accounts::ListSessions;
use api::credentials::{GetAccountSecurity, ListOwnEvents};
use leptos::prelude::*;
use model::account::BrowserSession;
use model::error::Result;
use model::page::Page;
use model::sign_in::{AccountSecurity, SecurityEvent};

use super::{events, passkeys, password, providers, sessions};
use crate::backend;
use crate::components::{Prompt, Refetchable, section_view};

type Security = (AccountSecurity, Vec<BrowserSession>, Page<SecurityEvent>);

pub fn section() -> AnyView {
    section_view(load, render)
}

async fn load() -> Result<Security> {
    let (security, sessions) = (backend::call(GetAccountSecurity {}).await?, backend::call(ListSessions {}).await?);
    Ok((security, sessions, backend::call(ListOwnEvents { after: None }).await?))
}

fn render(data: Refetchable<Security>, prompt: Prompt) -> AnyView {
    let AccountSecurity { uses_password, password_signs_in, providers, .. } = data.with_untracked(|(security, ..)| security.clone());
    let passkeys = Memo::new(move |_| data.with(|(security, ..)| security.passkeys.clone()));
    let groups = [
        uses_password.then(|| password::group(password_signs_in, prompt)),
        uses_password.then(|| passkeys::group(passkeys, prompt)),
        (!providers.is_empty()).then(|| providers::group(providers, uses_password)),
        Some(sessions::group(Memo::new(move |_| data.with(|(_, sessions, _)| sessions.clone())), prompt)),
        Some(events::group(Memo::new(move |_| data.with(|(.., events)| events.clone())))),
    ];
    groups.into_iter().flatten().collect_view().into_any()
}
