//! Chat, e-mail or both, and e-mail for those whom the bot does not reach.

use api::inboxes::{GetChatting, SetChatting, SetMailing};
use model::integration::ConnectionKind::{self, MattermostBot, SlackBot};
use model::mailing::{ChatPreference, EmailPreference};
use serde_json::json;
use sqlx::PgPool;
use time::Duration;
use tokio_util::sync::CancellationToken;

use super::mocks::Chat;
use super::{confirm_addresses, send};
use crate::common::ServerOptions;
use crate::integrations::fixture::{Answer, Fixture};

async fn start(db: PgPool, kind: ConnectionKind) -> (Fixture, Chat) {
    let fixture = Fixture::with(db, ServerOptions { mail: true, ..ServerOptions::default() }).await;
    confirm_addresses(&fixture).await;
    fixture.service.call(&fixture.di, SetMailing { mailing: EmailPreference::Never }).await.unwrap();
    let chat = Chat::connect(&fixture, kind).await;
    (fixture, chat)
}

/// Moves the clock, and returns how many direct messages and e-mails go out. E-mail gets its chance both before and after the bot.
async fn sent_after(fixture: &Fixture, chat: &Chat, minutes: i64) -> (usize, usize) {
    let mail = async || fixture.service.send_due_mail(&CancellationToken::new()).await.unwrap();
    fixture.server.advance_clock(Duration::minutes(minutes));
    let before = mail().await;
    fixture.deliver().await;
    (chat.messages().len(), before + mail().await)
}

#[testkit::test]
async fn each_person_chooses_chat_or_email_or_both(db: PgPool) {
    let (fixture, chat) = start(db, SlackBot).await;
    send(&fixture, "Ledger", "", vec![fixture.bo.account.into(), fixture.di.account.into()], None).await;
    assert_eq!(sent_after(&fixture, &chat, 2).await, (1, 1), "Bo gets both by default, and Di has asked for quiet");
    for (choice, expected) in [(ChatPreference::Off, (0, 1)), (ChatPreference::Instead, (1, 0))] {
        fixture.service.call(&fixture.bo, SetChatting { chat: choice }).await.unwrap();
        fixture.sent_proposal().await;
        assert_eq!(sent_after(&fixture, &chat, 2).await, expected);
        assert_eq!(sent_after(&fixture, &chat, 60).await, (0, 0));
    }
    assert_eq!(fixture.service.call(&fixture.eve, GetChatting {}).await, Ok(None), "her team has no bot");
}

#[testkit::test]
async fn unsubscribing_ends_email_and_leaves_direct_messages(db: PgPool) {
    let (fixture, chat) = start(db, SlackBot).await;
    let key = sqlx::query_scalar::<_, String>("select mail_key::text from accounts where id = $1").bind(fixture.bo.account.0);
    fixture.service.unsubscribe(&key.fetch_one(&fixture.db).await.unwrap()).await.unwrap();
    fixture.sent_proposal().await;
    assert_eq!(sent_after(&fixture, &chat, 2).await, (1, 0));
}

#[testkit::test]
async fn whoever_the_bot_cannot_find_or_reach_gets_an_email(db: PgPool) {
    let (fixture, chat) = start(db, MattermostBot).await;
    fixture.service.correct_address(fixture.cy.account, None, true).await.unwrap();
    for person in [&fixture.bo, &fixture.cy] {
        fixture.service.call(person, SetChatting { chat: ChatPreference::Instead }).await.unwrap();
    }
    send(&fixture, "Ledger", "", vec![fixture.cy.account.into()], None).await;
    assert_eq!(sent_after(&fixture, &chat, 2).await, (0, 1), "Mattermost does not know Cy");
    assert!(fixture.service.call(&fixture.cy, GetChatting {}).await.unwrap().unwrap().missed);

    chat.mock.answer(|_| Answer::status(503));
    fixture.sent_proposal().await;
    assert_eq!(sent_after(&fixture, &chat, 19).await, (0, 0), "it may come back");
    assert_eq!(sent_after(&fixture, &chat, 1).await, (0, 1));

    chat.mock.answer(|_| Answer::json(401, json!({ "id": "api.context.session_expired.app_error" })));
    fixture.sent_proposal().await;
    assert_eq!(sent_after(&fixture, &chat, 6).await, (0, 1), "nobody waits for a bot that is switched off");
}
