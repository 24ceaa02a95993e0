//! The section Notifications: e-mail, and direct messages in chat.

use api::credentials::GetAccountSecurity;
use api::inboxes::{GetChatting, GetMailing, SetChatting, SetMailing};
use leptos::prelude::*;
use model::error::Result;
use model::mailing::{ChatPreference, Chatting, EmailPreference};
use model::sign_in::AccountSecurity;

use super::address::mail_problems;
use crate::backend;
use crate::components::{Call, Notice, Prompt, Refetchable, SelectRow, SettingForm, SettingGroup, SettingRow, Tone, section_view};

type Choices = (Option<EmailPreference>, Option<Chatting>, AccountSecurity);

const WHEN: &str = "A few minutes later, with everything new in one message.";

pub fn section() -> AnyView {
    section_view(load, render)
}

async fn load() -> Result<Choices> {
    Ok((backend::call(GetMailing {}).await?, backend::call(GetChatting {}).await?, backend::call(GetAccountSecurity {}).await?))
}

fn render(data: Refetchable<Choices>, _: Prompt) -> AnyView {
    let (mailing, chatting, security) = data.with_untracked(Clone::clone);
    let mail =
        mailing.map_or_else(|| view! { <SettingRow label="E-mail" detail="This server does not send e-mail."/> }.into_any(), mail_row);
    let chat = chatting.map_or_else(
        || view! { <SettingRow label="Direct messages" detail="None of your teams has a chat bot."/> }.into_any(),
        |chatting| chat_row(chatting, security.sends_mail),
    );
    let problems = mail_problems(&security);
    view! {
        <SettingGroup id="mail" title="Notifications" about="Whatever you choose, notifications appear on Home.">
            {mail}
            {problems}
            <div id="chat">{chat}</div>
        </SettingGroup>
    }
    .into_any()
}

fn mail_row(chosen: EmailPreference) -> AnyView {
    let option = |mailing: EmailPreference| {
        let caption = match mailing {
            EmailPreference::Never => "Never",
            EmailPreference::Turn => "When it is my turn",
            EmailPreference::Watched => "Also about what I watch",
        };
        (mailing.as_str().to_owned(), caption.to_owned())
    };
    let (call, options) = (Call::<SetMailing>::new(), Vec::from(EmailPreference::ALL.map(option)));
    view! { <SettingForm to=call><SelectRow label="E-mail" detail=WHEN name="mailing" value=chosen.as_str() options/></SettingForm> }
        .into_any()
}

fn chat_row(chatting: Chatting, sends_mail: bool) -> AnyView {
    // Without e-mail, "instead" and "as well" are the same.
    let chosen = if !sends_mail && chatting.choice == ChatPreference::Instead { ChatPreference::Both } else { chatting.choice };
    let option = |chat: ChatPreference| {
        let caption = match (chat, sends_mail) {
            (ChatPreference::Off, _) => "Never",
            (ChatPreference::Instead, true) => "Instead of e-mail",
            (ChatPreference::Instead, false) => return None,
            (ChatPreference::Both, true) => "As well as e-mail",
            (ChatPreference::Both, false) => "When it is my turn",
        };
        Some((chat.as_str().to_owned(), caption.to_owned()))
    };
    let (call, options) = (Call::<SetChatting>::new(), ChatPreference::ALL.into_iter().filter_map(option).collect::<Vec<_>>());
    let detail = if sends_mail { "In your team’s chat. If the bot cannot reach you, your e-mail setting applies." } else { WHEN };
    view! {
        <SettingForm to=call><SelectRow label="Direct messages" detail name="chat" value=chosen.as_str() options/></SettingForm>
        {obstacle(chatting, sends_mail).map(|words| view! { <Notice tone=Tone::Warning><p>{words}</p></Notice> })}
    }
    .into_any()
}

/// Says why direct messages do not arrive, if they do not.
fn obstacle(Chatting { choice, confirmed, missed }: Chatting, sends_mail: bool) -> Option<&'static str> {
    match (confirmed, sends_mail) {
        (false, true) => Some("The bot can find you only by a confirmed address. Confirm yours under Profile."),
        (false, false) => Some("The bot can find you only by a confirmed address. Ask the operator to confirm yours."),
        (true, _) => (missed && choice != ChatPreference::Off)
            .then_some("The last message did not reach you. Check that your chat account has the same e-mail address as this one."),
    }
}
