//! The section Profile: the user's name and address, and what this device stores.

use api::accounts::{GetMe, RenameAccount};
use api::credentials::GetAccountSecurity;
use leptos::prelude::*;
use model::error::{AppError, Result};
use model::ids::AccountId;
use model::sign_in::AccountSecurity;

use super::address::address_row;
use super::device::OfflineCopies;
use super::theme::ThemeRow;
use crate::backend;
use crate::components::{Call, Prompt, Refetchable, SettingForm, SettingGroup, TextRow, poll_while_queued, section_view};
use crate::pages::frame::Session;

type Profile = (AccountId, String, AccountSecurity);

pub fn section() -> AnyView {
    section_view(load, render)
}

async fn load() -> Result<Profile> {
    let me = backend::call(GetMe {}).await?.ok_or(AppError::SignedOut)?;
    Ok((me.account, me.name, backend::call(GetAccountSecurity {}).await?))
}

fn render(data: Refetchable<Profile>, prompt: Prompt) -> AnyView {
    let session = expect_context::<Session>();
    prompt.on_change(move || session.me.refetch());
    let account = data.with_untracked(|(account, ..)| *account);
    let name = Memo::new(move |_| data.with(|(_, name, _)| name.clone()));
    let security = Memo::new(move |_| data.with(|(.., security)| security.clone()));
    poll_while_queued(data, |(.., security)| security.unsent_mail.iter().map(|mail| mail.delivery).collect());
    let (rename, on_saved) = (Call::<RenameAccount>::new(), Callback::new(move |()| prompt.note_change()));
    view! {
        <SettingGroup id="you" title="You">
            <SettingForm to=rename on_saved><TextRow label="Name" name="name" value=name/></SettingForm>
            {address_row(security, prompt)}
        </SettingGroup>
        <SettingGroup id="device" title="This device">
            <ThemeRow/>
            <OfflineCopies account/>
        </SettingGroup>
    }
    .into_any()
}
