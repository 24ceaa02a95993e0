//! Slack: the message format, and the errors of incoming webhooks and of the Web API (docs.slack.dev).

use render::rich_text::{Line, Mark, Span};
use serde_json::{Value, json};
use url::form_urlencoded::byte_serialize;

use super::message::{Paragraph, defuse};
use super::{Answer, json_of, request};
use crate::Service;
use crate::integrations::attempt::Outcome;
use crate::integrations::secrets::Secrets;

const NOT_FOUND: &str = "Slack has no active account with this person’s e-mail address.";

/// Rich text is shown as it is, so nothing in the blocks needs escaping. `text` is parsed, and appears only in notifications.
pub(super) fn payload(message: &[Paragraph]) -> Value {
    let preview = message.first().map_or_default(|first| defuse(&format!("{}: {}", first.heading, first.text)));
    let text = preview.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
    let blocks: Vec<Value> = message.iter().map(block).collect();
    json!({ "text": text, "mrkdwn": false, "blocks": blocks, "unfurl_links": false, "unfurl_media": false })
}

pub(super) fn block(Paragraph { heading, link, text, body }: &Paragraph) -> Value {
    let heading = json!({ "type": "link", "url": link, "text": heading, "style": { "bold": true } });
    let mut elements = vec![json!({ "type": "rich_text_section", "elements": [heading, { "type": "text", "text": format!("\n{text}") }] })];
    elements.extend(body.iter().map(line));
    json!({ "type": "rich_text", "elements": elements })
}

pub(super) fn line(line: &Line) -> Value {
    let prefix = Span::plain(&line.prefix());
    let elements: Vec<Value> = [&prefix].into_iter().chain(&line.spans).filter(|span| !span.text.is_empty()).map(span).collect();
    json!({ "type": if line.is_quoted { "rich_text_quote" } else { "rich_text_section" }, "elements": elements })
}

fn span(span: &Span) -> Value {
    let mut element = match &span.link {
        Some(url) => json!({ "type": "link", "url": url, "text": span.text }),
        None => json!({ "type": "text", "text": span.text }),
    };
    for mark in &span.marks {
        let style = match mark {
            Mark::Bold => "bold",
            Mark::Italic => "italic",
            Mark::Strike => "strike",
            Mark::Code | Mark::Tag(_) => "code",
        };
        element["style"][style] = true.into();
    }
    element
}

/// An incoming webhook's error is one word in the body.
pub(super) fn read_webhook_answer(answer: &Answer) -> Option<Outcome> {
    let gone = |why: &str| Outcome::Gone(why.into());
    Some(match answer.body().trim_ascii() {
        b"no_service" | b"no_service_id" | b"no_active_hooks" | b"invalid_token" => {
            gone("Slack does not know this webhook, or it is disabled. Make a new one, and enter its address under Edit.")
        }
        b"channel_is_archived" | b"channel_not_found" | b"user_not_found" => gone("The channel is archived or deleted in Slack."),
        b"no_team" | b"team_disabled" => gone("The Slack workspace no longer exists."),
        b"action_prohibited" | b"posting_to_general_channel_denied" => gone("Slack’s admins do not let this webhook post in its channel."),
        b"invalid_payload" | b"invalid_blocks" | b"no_text" => Outcome::Refused("Slack could not read this message.".into()),
        _ => return None,
    })
}

impl Service {
    pub(super) async fn write_in_slack(&self, bot: &Secrets, email: &str, message: &[Paragraph]) -> Result<(), Outcome> {
        let email: String = byte_serialize(email.as_bytes()).collect();
        let found = self.call_slack(bot, &format!("users.lookupByEmail?email={email}"), None).await?;
        let user = found["user"]["id"].as_str().filter(|_| found["user"]["deleted"] != true);
        let mut body = payload(message);
        // A user's id as the channel opens their conversation with the app.
        body["channel"] = user.ok_or_else(|| Outcome::Refused(NOT_FOUND.into()))?.into();
        self.call_slack(bot, "chat.postMessage", Some(&body)).await.map(drop)
    }

    /// The Web API answers most errors with 200 and `"ok": false`.
    async fn call_slack(&self, bot: &Secrets, method: &str, body: Option<&Value>) -> Result<Value, Outcome> {
        let answer = self.send_out(request(&format!("{}/{method}", bot.url), Some(&bot.token), body)).await?;
        if !answer.status().is_success() {
            return Err(self.judge(&answer));
        }
        let json = json_of(&answer);
        if json["ok"] == true { Ok(json) } else { Err(explain(json["error"].as_str())) }
    }
}

fn explain(error: Option<&str>) -> Outcome {
    let gone = |why: &str| Outcome::Gone(why.into());
    match error {
        None => Outcome::failed("This address does not respond like Slack’s API. Check the address."),
        Some("users_not_found") => Outcome::Refused(NOT_FOUND.into()),
        Some("not_authed" | "invalid_auth" | "account_inactive" | "token_revoked" | "token_expired" | "not_allowed_token_type") => {
            gone("Slack does not accept the token. Use the app’s Bot User OAuth Token, which starts with xoxb-.")
        }
        Some("missing_scope") => {
            gone("The Slack app needs the scopes chat:write, users:read and users:read.email. Add them, and reinstall it.")
        }
        Some("messages_tab_disabled") => gone("The Slack app’s Messages tab is off. Turn it on under App Home."),
        Some("channel_not_found" | "is_archived" | "restricted_action" | "no_permission") => {
            Outcome::Refused("Slack does not let the bot write to this person.".into())
        }
        Some("msg_too_long" | "msg_blocks_too_long" | "invalid_blocks" | "invalid_arguments") => {
            Outcome::Refused("Slack could not read this message.".into())
        }
        Some("ratelimited" | "rate_limited") => Outcome::failed("Slack asks for fewer messages."),
        Some(_) => Outcome::failed("Slack could not take the message just now."),
    }
}
