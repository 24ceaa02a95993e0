//! Mattermost: the requests and errors of incoming webhooks and of API v4 (`server/channels/{app,api4}` in its source).

use serde_json::{Value, json};
use url::form_urlencoded::byte_serialize;

use super::message::Paragraph;
use super::{Answer, json_of, request};
use crate::Service;
use crate::integrations::attempt::Outcome;
use crate::integrations::secrets::Secrets;

pub(super) mod markdown;

const NOT_FOUND: &str = "Mattermost has no active account with this person’s e-mail address.";

pub(super) fn payload(message: &[Paragraph]) -> Value {
    json!({ "text": markdown::write(message) })
}

/// Newer servers give every failure the same `id`, so the status tells them apart. Without an `id`, a proxy has answered.
pub(super) fn read_webhook_answer(answer: &Answer) -> Option<Outcome> {
    json_of(answer)["id"].as_str()?;
    Some(match answer.status().as_u16() {
        // `HandleIncomingWebhook` gives these two for any failure to load the webhook or its maker, also while its database is down.
        400 => Outcome::failed(
            "Mattermost has an outage, or does not know this webhook. If it was deleted, make a new one, and enter its address under Edit.",
        ),
        403 => Outcome::failed("Mattermost has an outage, or the person who made this webhook may no longer post in its channel."),
        404 => Outcome::Gone("Mattermost cannot find this webhook or its channel.".into()),
        501 => Outcome::Gone("Incoming webhooks are turned off in Mattermost’s System Console.".into()),
        _ => return None,
    })
}

impl Service {
    pub(super) async fn write_in_mattermost(&self, bot: &Secrets, email: &str, message: &[Paragraph]) -> Result<(), Outcome> {
        let me = self.call_mattermost(bot, "users/me", None).await?;
        let email: String = byte_serialize(email.as_bytes()).collect();
        let user = self.call_mattermost(bot, &format!("users/email/{email}"), None).await?;
        if user["delete_at"].as_i64().is_some_and(|deactivated| deactivated > 0) {
            return Err(Outcome::Refused(NOT_FOUND.into()));
        }
        let channel = self.call_mattermost(bot, "channels/direct", Some(&json!([me["id"], user["id"]]))).await?;
        self.call_mattermost(bot, "posts", Some(&json!({ "channel_id": channel["id"], "message": markdown::write(message) })))
            .await
            .map(drop)
    }

    /// Every answer has an `id`: that of what was asked for, or the error's.
    async fn call_mattermost(&self, bot: &Secrets, path: &str, body: Option<&Value>) -> Result<Value, Outcome> {
        let answer = self.send_out(request(&format!("{}/api/v4/{path}", bot.url), Some(&bot.token), body)).await?;
        let json = json_of(&answer);
        Err(match (answer.status().as_u16(), json["id"].as_str()) {
            (200..300, Some(_)) => return Ok(json),
            (200..300, None) => Outcome::failed("This address does not respond like Mattermost. Use the URL at which you open Mattermost."),
            (401, Some(_)) => Outcome::Gone("Mattermost does not accept the token. Use the bot’s token, not the token’s ID.".into()),
            (403, Some("api.user.get_user_by_email.permissions.app_error")) => Outcome::Gone(
                "Mattermost hides e-mail addresses from the bot. Turn on Show Email Address in its System Console, or make the bot a system admin."
                    .into(),
            ),
            (404, Some(_)) if path.starts_with("users/email/") => Outcome::Refused(NOT_FOUND.into()),
            (400 | 403, Some(_)) => Outcome::Refused("Mattermost does not let the bot write to this person. Add the bot to their team.".into()),
            _ => self.judge(&answer),
        })
    }
}
