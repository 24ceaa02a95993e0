//! Messages to channels in Slack, Mattermost and Teams, and direct messages from a bot in the first two.

use http::Request;
use http::header::{AUTHORIZATION, CONTENT_TYPE};
use model::account::Caller;
use model::integration::{ConnectionKind, Purpose};
use serde_json::Value;
use time::Duration;

pub use self::address::address;
use self::message::Paragraph;
use super::attempt::Outcome;
use super::secrets::Opened;
use crate::{Result, Service};

mod address;
mod channel;
mod direct;
mod mattermost;
mod message;
mod size;
mod slack;
mod teams;

type Answer = http::Response<Vec<u8>>;

/// Returns the events that a connection gets. A bot gets none, because its messages come from the inbox.
pub(crate) fn event_types(kind: ConnectionKind) -> Vec<String> {
    let types: &[&str] = if kind.purpose() == Purpose::Channel { &channel::EVENTS } else { &[] };
    types.iter().map(|&kind| kind.to_owned()).collect()
}

/// Returns how long a connection rests after a message. Slack takes one a second in each channel.
pub(crate) fn pause_after(kind: ConnectionKind) -> Option<Duration> {
    (kind == ConnectionKind::SlackChannel).then_some(Duration::SECOND)
}

impl Service {
    /// Sends a test to a channel, or from a bot to the caller.
    pub(crate) async fn test_chat(&self, chat: &Opened, caller: &Caller) -> Result<Outcome> {
        if chat.row.kind.purpose() == Purpose::Channel {
            return Ok(self.post(chat, self.test_message(chat)).await);
        }
        Ok(match db::direct_messages::find_address(&self.db, caller.account).await? {
            Some(email) => self.write_to(chat, &email, &[self.test_message(chat)]).await,
            None => Outcome::Refused(
                "The test goes to you, and a bot finds people only by a confirmed address. Confirm your e-mail address in Settings.".into(),
            ),
        })
    }

    fn test_message(&self, chat: &Opened) -> Paragraph {
        let text = match chat.row.kind.purpose() {
            Purpose::Channel => "This channel gets a message when a revision is sent for review, and one for the decision.",
            _ => "This bot writes to people when it is their turn.",
        };
        Paragraph::new("Test from Quorum", self.config.links.page(&format!("/teams/{}/settings/integrations", chat.row.slug)), text)
    }

    async fn post(&self, channel: &Opened, message: Paragraph) -> Outcome {
        let (body, read): (Value, fn(&Answer) -> Option<Outcome>) = match channel.row.kind {
            ConnectionKind::SlackChannel => (slack::payload(&[message]), slack::read_webhook_answer),
            ConnectionKind::MattermostChannel => (mattermost::payload(&[message]), mattermost::read_webhook_answer),
            _ => (teams::payload(&message), teams::read_answer),
        };
        match self.send_authorized(&channel.secrets, request(&channel.secrets.url, None, Some(&body))).await {
            Ok(answer) if answer.status().is_success() && answer.body().trim_ascii_start().starts_with(b"<") => {
                Outcome::failed("This address shows a web page. Use the address of the channel’s webhook.")
            }
            Ok(answer) => read(&answer).unwrap_or_else(|| self.judge(&answer)),
            Err(failure) => failure,
        }
    }

    async fn write_to(&self, bot: &Opened, email: &str, message: &[Paragraph]) -> Outcome {
        let sent = match bot.row.kind {
            ConnectionKind::SlackBot => self.write_in_slack(&bot.secrets, email, message).await,
            _ => self.write_in_mattermost(&bot.secrets, email, message).await,
        };
        sent.err().unwrap_or_else(|| Outcome::Delivered("The direct message was sent.".into()))
    }
}

/// Builds a POST of JSON, or a GET if there is no body.
fn request(url: &str, token: Option<&str>, body: Option<&Value>) -> http::Result<Request<Vec<u8>>> {
    let mut request = match body {
        Some(_) => Request::post(url).header(CONTENT_TYPE, "application/json; charset=utf-8"),
        None => Request::get(url),
    };
    if let Some(token) = token {
        request = request.header(AUTHORIZATION, format!("Bearer {token}"));
    }
    request.body(body.map_or_default(|body| body.to_string().into_bytes()))
}

/// Returns an answer's JSON, or null.
fn json_of(answer: &Answer) -> Value {
    serde_json::from_slice(answer.body()).unwrap_or_default()
}
