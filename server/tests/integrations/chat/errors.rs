//! Each product's errors, in plain words.

use api::integrations::RemoveConnection;
use model::integration::ConnectionKind::{self, MattermostBot, MattermostChannel, SlackBot, SlackChannel, TeamsChannel};
use model::integration::DeliveryState;
use serde_json::json;
use sqlx::PgPool;
use time::Duration;

use super::confirm_addresses;
use super::mocks::{Chat, mattermost_error, script};
use crate::integrations::fixture::{Answer, Fixture, SLUG};

/// A status and a body, some words of the explanation, and whether the connection is switched off.
type Case = (ConnectionKind, u16, String, &'static str, bool);

fn cases() -> Vec<Case> {
    let slack = |error: &str| json!({ "ok": false, "error": error }).to_string();
    let mattermost = |id: &str| json!({ "id": id }).to_string();
    let teams = |code: &str| json!({ "error": { "code": code } }).to_string();
    vec![
        (SlackChannel, 404, "no_service".into(), "does not know this webhook", true),
        (SlackChannel, 410, "channel_is_archived".into(), "archived", true),
        (SlackChannel, 403, "action_prohibited".into(), "do not let this webhook post", true),
        (SlackChannel, 400, "invalid_payload".into(), "could not read", false),
        (SlackChannel, 500, "rollup_error".into(), "500", false),
        (MattermostChannel, 400, mattermost("web.incoming_webhook.general.app_error"), "does not know this webhook", false),
        (MattermostChannel, 404, mattermost("web.incoming_webhook.general.app_error"), "or its channel", true),
        (MattermostChannel, 501, mattermost("web.incoming_webhook.disabled.app_error"), "turned off", true),
        (MattermostChannel, 404, "<html>A proxy without its server".into(), "404", false),
        (MattermostChannel, 200, "<!doctype html>".into(), "web page", false),
        (TeamsChannel, 400, teams("WorkflowTriggerIsNotEnabled"), "turned off or deleted", true),
        (TeamsChannel, 404, teams("WorkflowNotFound"), "does not know this workflow", true),
        (TeamsChannel, 429, teams("WorkflowRequestsThrottled"), "429", false),
        (SlackBot, 200, slack("token_revoked"), "does not accept the token", true),
        (SlackBot, 200, slack("missing_scope"), "users:read.email", true),
        (SlackBot, 200, slack("users_not_found"), "no active account", false),
        (SlackBot, 429, slack("ratelimited"), "429", false),
        (MattermostBot, 403, mattermost("api.user.get_user_by_email.permissions.app_error"), "Show Email Address", true),
        (MattermostBot, 200, json!({ "id": "bo", "delete_at": 1 }).to_string(), "no active account", false),
        (MattermostBot, 200, "<!doctype html>".into(), "does not respond like Mattermost", false),
    ]
}

/// These are the answers of `HandleIncomingWebhook` in `server/channels/app/webhook.go` when its database fails.
#[testkit::test]
async fn a_message_arrives_after_an_outage_of_mattermosts_database(db: PgPool) {
    let fixture = Fixture::new(db).await;
    let chat = Chat::connect(&fixture, MattermostChannel).await;
    for (status, id) in [(400, "web.incoming_webhook.invalid.app_error"), (403, "web.incoming_webhook.user.app_error")] {
        chat.mock.answer(move |_| mattermost_error(status, id));
        fixture.sent_proposal().await;
        fixture.deliver().await;
        assert_eq!(fixture.log(chat.id).await[0].state, DeliveryState::Waiting);
        chat.mock.answer(script(MattermostChannel));
        fixture.deliver_after(Duration::minutes(10)).await;
        assert_eq!(fixture.log(chat.id).await[0].state, DeliveryState::Delivered);
    }
}

#[testkit::test]
async fn an_error_of_a_chat_is_explained_and_a_dead_address_is_switched_off(db: PgPool) {
    let fixture = Fixture::new(db).await;
    confirm_addresses(&fixture).await;
    for (kind, status, body, words, is_off) in cases() {
        let chat = Chat::connect(&fixture, kind).await;
        chat.mock.answer(move |_| Answer::text(status, &body));
        fixture.sent_proposal().await;
        fixture.deliver_after(Duration::minutes(2)).await;
        let outcome = fixture.log(chat.id).await.remove(0).outcome.unwrap_or_default();
        assert!(outcome.contains(words), "{kind:?} {status}: {outcome}");
        assert_eq!(fixture.connection(chat.id).await.off.is_some(), is_off, "{outcome}");
        fixture.service.call(&fixture.di, RemoveConnection { team: SLUG.into(), connection: chat.id }).await.unwrap();
    }
}
