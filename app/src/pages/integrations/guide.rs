//! What the forms say about each kind of connection. `docs/integrations.md` has the same steps at more length.

use model::integration::ConnectionKind;

pub(super) struct Guide {
    /// Where to get the address or the token.
    pub steps: &'static str,
    /// The label and the hint of the address.
    pub address: (&'static str, &'static str),
    pub is_address_optional: bool,
    /// The label of the token, if it needs one.
    pub token: Option<&'static str>,
}

pub(super) fn guide(kind: ConnectionKind) -> Guide {
    let (address, token) = match kind {
        ConnectionKind::Webhook => (("Receiver’s URL", "Such as https://example.org/quorum."), None),
        ConnectionKind::SlackChannel => (("Webhook URL", "It starts with https://hooks.slack.com/services/."), None),
        ConnectionKind::MattermostChannel => (("Webhook URL", "Such as https://chat.example.org/hooks/…"), None),
        ConnectionKind::TeamsChannel => (("Workflow URL", ""), None),
        ConnectionKind::SlackBot => (("API address", "Leave it empty, except for GovSlack: https://slack-gov.com/api"), Some("Bot token")),
        ConnectionKind::MattermostBot => (("Mattermost’s address", "Such as https://chat.example.org."), Some("Bot token")),
        ConnectionKind::Github => (
            ("Server’s address", "Leave it empty for github.com. For GitHub Enterprise, paste any of its addresses."),
            Some("Access token"),
        ),
        ConnectionKind::Gitea => {
            (("Server’s address", "Such as https://git.example.org. If it is served below a path, end with /api/v1."), Some("Access token"))
        }
        ConnectionKind::Gitlab => (
            ("Server’s address", "Leave it empty for gitlab.com. If yours is served below a path, end with /api/v4."),
            Some("Access token"),
        ),
    };
    let is_address_optional = matches!(kind, ConnectionKind::SlackBot | ConnectionKind::Github | ConnectionKind::Gitlab);
    Guide { steps: steps(kind), address, is_address_optional, token }
}

fn steps(kind: ConnectionKind) -> &'static str {
    match kind {
        ConnectionKind::Webhook => {
            "Enter the address of a program that accepts JSON by POST. Next you get the secret with which it can check Quorum’s signature."
        }
        ConnectionKind::SlackChannel => {
            "At api.slack.com/apps, create an app and switch on Incoming Webhooks. Add a webhook for the channel, and copy its URL."
        }
        ConnectionKind::MattermostChannel => {
            "In Mattermost, open Integrations → Incoming Webhooks. Add a webhook for the channel, and copy its URL."
        }
        ConnectionKind::TeamsChannel => {
            "In the channel’s menu, choose Workflows → “Send webhook alerts to a channel”, save it and copy its link. \
             The Workflow belongs to the person who creates it and stops when they leave, so give it a co-owner."
        }
        ConnectionKind::SlackBot => {
            "At api.slack.com/apps, create an app with the bot scopes chat:write, users:read and users:read.email, and install it. \
             Copy the Bot User OAuth Token from OAuth & Permissions. It starts with xoxb-."
        }
        ConnectionKind::MattermostBot => {
            "In Mattermost, open Integrations → Bot Accounts, add a bot and copy its token. Add the bot to your Mattermost team. \
             It must be allowed to see people’s e-mail addresses."
        }
        ConnectionKind::Github => {
            "In GitHub, open Settings → Developer settings → Personal access tokens. Create a fine-grained token for your repositories \
             with the permissions “Commit statuses: Read and write” and “Pull requests: Read-only”. \
             A merge queue also needs “Contents: Read-only”."
        }
        ConnectionKind::Gitea => {
            "As someone who may write to the repositories, open Settings → Applications. Generate a token with the permission \
             “repository: Read and Write”."
        }
        ConnectionKind::Gitlab => {
            "In the project or its group, open Settings → Access tokens. Create a token with the scope “api” and the role Maintainer."
        }
    }
}

/// Says where the signing secret goes.
pub(super) fn secret_steps(kind: ConnectionKind) -> &'static str {
    match kind {
        ConnectionKind::Github => {
            "In the repository or its organisation, open Settings → Webhooks. Add a webhook with this URL, this secret \
             and the events “Pull requests” and “Merge groups”."
        }
        ConnectionKind::Gitea => {
            "In the repository or its organisation, open Settings → Webhooks. Add a webhook with this URL and this secret. \
             Under Custom Events, tick “Pull Request” and “Pull Request Synchronized”. If Quorum is on a private network, add its host \
             to ALLOWED_HOST_LIST in app.ini."
        }
        ConnectionKind::Gitlab => {
            "In the project, open Settings → Webhooks. Add a webhook with this URL, this secret as its secret token, \
             and merge request and pipeline events. If Quorum is on a private network, GitLab’s administrator must allow it under \
             Admin → Settings → Network → Outbound requests."
        }
        _ => "Give this secret to your receiver. Any Standard Webhooks library can check Quorum’s signature with it.",
    }
}
