//! Turns the address that an admin pastes into the one that requests go to, or says what is wrong with it.

use model::integration::ConnectionKind::{self, MattermostBot, MattermostChannel, SlackBot, SlackChannel, TeamsChannel};
use url::Url;

use crate::{Error, Result};

const SLACK_API: &str = "https://slack.com/api";

pub fn address(kind: ConnectionKind, pasted: &str) -> Result<String> {
    let pasted = pasted.trim_matches(|letter: char| letter.is_whitespace() || "<>\"'`".contains(letter));
    if kind == SlackBot && pasted.is_empty() {
        return Ok(SLACK_API.into());
    }
    let whole = if pasted.contains("://") { pasted.to_owned() } else { format!("https://{pasted}") };
    // A word without a dot, such as a token in the wrong field, is no host.
    let url = Url::parse(&whole).ok().filter(|url| url.has_host() && pasted.contains(['.', '/']));
    let url = url.ok_or_else(|| Error::invalid("url", "Enter the whole address, starting with https://."))?;
    if let Some(mistake) = find_mistake(kind, &url) {
        return Err(Error::invalid("url", mistake));
    }
    let path = url.path().trim_end_matches('/');
    Ok(match kind {
        SlackBot if is_under(&url, "slack.com") => SLACK_API.into(),
        SlackBot => format!("{}{}/api", &url[..url::Position::BeforePath], path.trim_end_matches("/api")),
        MattermostBot => format!("{}{}", &url[..url::Position::BeforePath], mattermost_root(path)),
        _ => url.into(),
    })
}

fn find_mistake(kind: ConnectionKind, url: &Url) -> Option<&'static str> {
    let path = url.path();
    Some(match kind {
        SlackChannel if is_under(url, "slack.com") && !path.starts_with("/services/") => {
            "Use the address from Incoming Webhooks in your Slack app. It starts with https://hooks.slack.com/services/."
        }
        MattermostChannel if path.contains("/channels/") => {
            "This is a link to the channel. Use the address from Integrations → Incoming Webhooks."
        }
        TeamsChannel if is_under(url, "office.com") => {
            "Microsoft has retired these connectors. Add the workflow “Send webhook alerts to a channel”, and use its address."
        }
        TeamsChannel if is_under(url, "teams.microsoft.com") => {
            "This is a link to the channel. Add the workflow “Send webhook alerts to a channel”, and use its address."
        }
        SlackBot if path.starts_with("/services/") => {
            "This is a channel’s webhook. A bot needs only its token, so leave the address empty."
        }
        MattermostBot if path.contains("/hooks/") => "This is a channel’s webhook. A bot needs the address at which you open Mattermost.",
        _ => return None,
    })
}

fn is_under(url: &Url, domain: &str) -> bool {
    url.host_str().and_then(|host| host.strip_suffix(domain)).is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
}

/// Mattermost can live below a path. What follows that is its API, or a page such as `/team/channels/town-square`.
fn mattermost_root(path: &str) -> &str {
    let page = ["/channels/", "/messages/", "/integrations/", "/pl/"].iter().filter_map(|page| path.find(page)).min();
    match page {
        Some(start) => path[..start].rsplit_once('/').map_or("", |(root, _team)| root),
        None => path.trim_end_matches("/api/v4"),
    }
}
