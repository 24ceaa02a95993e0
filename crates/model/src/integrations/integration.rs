//! A team's connections to other services, and what was sent to them.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::account::Person;
use crate::ids::ConnectionId;

mod delivery;

pub use delivery::{Delivery, DeliveryState};

/// Why a connection is off while its key is missing. The database has these words, and the key's return is matched against them.
pub const WRONG_KEY: &str =
    "Its secrets were sealed with a key that this server does not have. Put that key into QUORUM_SECRETS_KEY, or add the connection again.";

/// The types of event that a webhook can choose. The feed has the same.
pub const EVENT_TYPES: [&str; 14] = [
    "design.created",
    "design.changed",
    "design.state",
    "design.gate",
    "proposal.opened",
    "proposal.edited",
    "proposal.sent",
    "proposal.reviewed",
    "proposal.discussed",
    "proposal.turn",
    "proposal.gate",
    "proposal.merged",
    "proposal.closed",
    "proposal.reopened",
];

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ConnectionKind {
    #[default]
    Webhook,
    SlackChannel,
    MattermostChannel,
    TeamsChannel,
    /// Sends direct messages.
    SlackBot,
    MattermostBot,
    Github,
    /// Also Forgejo.
    Gitea,
    Gitlab,
}

/// What a kind of connection is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    Webhook,
    Channel,
    DirectMessages,
    CodeHost,
}

impl ConnectionKind {
    pub const ALL: [Self; 9] = [
        Self::Webhook,
        Self::SlackChannel,
        Self::MattermostChannel,
        Self::TeamsChannel,
        Self::SlackBot,
        Self::MattermostBot,
        Self::Github,
        Self::Gitea,
        Self::Gitlab,
    ];

    /// Returns the value used in the database and in forms.
    pub fn as_str(self) -> &'static str {
        self.describe().0
    }

    pub fn title(self) -> &'static str {
        self.describe().1
    }

    pub fn purpose(self) -> Purpose {
        self.describe().2
    }

    /// Returns whether a token fills its `Authorization` header. The other kinds can be given any value for it.
    pub fn has_token(self) -> bool {
        matches!(self.purpose(), Purpose::DirectMessages | Purpose::CodeHost)
    }

    fn describe(self) -> (&'static str, &'static str, Purpose) {
        match self {
            Self::Webhook => ("webhook", "Webhook", Purpose::Webhook),
            Self::SlackChannel => ("slack_channel", "Slack channel", Purpose::Channel),
            Self::MattermostChannel => ("mattermost_channel", "Mattermost channel", Purpose::Channel),
            Self::TeamsChannel => ("teams_channel", "Teams channel", Purpose::Channel),
            Self::SlackBot => ("slack_bot", "Slack direct messages", Purpose::DirectMessages),
            Self::MattermostBot => ("mattermost_bot", "Mattermost direct messages", Purpose::DirectMessages),
            Self::Github => ("github", "GitHub", Purpose::CodeHost),
            Self::Gitea => ("gitea", "Gitea or Forgejo", Purpose::CodeHost),
            Self::Gitlab => ("gitlab", "GitLab", Purpose::CodeHost),
        }
    }
}

impl std::str::FromStr for ConnectionKind {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|kind| kind.as_str() == word).ok_or_else(|| format!("“{word}” is not a kind of integration"))
    }
}

/// A connection without its secrets.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts")]
pub struct Connection {
    pub id: ConnectionId,
    pub kind: ConnectionKind,
    /// What an admin has called it.
    pub name: Option<String>,
    pub added_by: Option<Person>,
    /// Who answers for it in place of the admin who added it.
    pub taken_over_by: Option<Person>,
    /// Whether the admin who answers for it has left, is suspended or is no longer an admin.
    pub orphaned: bool,
    /// The part of its address that is no secret.
    pub label: String,
    /// For a webhook, the types of event that it gets; `None` means all.
    pub types: Option<Vec<String>>,
    /// For a code host, whether a pull request must name a design.
    pub requires_design: bool,
    /// For a code host, the address to which it sends its own webhook.
    pub inbound_url: Option<String>,
    /// Why it is switched off.
    pub off: Option<String>,
    /// Why its last attempt failed, while none has succeeded since.
    pub problem: Option<String>,
    /// Whether an admin has given it an `Authorization` header.
    pub has_authorization: bool,
    /// Whether none of the server's keys opens its secrets.
    pub lacks_key: bool,
    /// For a code host, when its last event came.
    #[serde(with = "time::serde::rfc3339::option")]
    pub last_event_at: Option<OffsetDateTime>,
    /// When the last event about a pull request came.
    #[serde(with = "time::serde::rfc3339::option")]
    pub last_pull_request_at: Option<OffsetDateTime>,
}

impl Connection {
    /// Returns whether a code host has sent only other events, as a webhook for pushes does.
    pub fn misses_pull_requests(&self) -> bool {
        self.last_event_at.is_some() && self.last_pull_request_at.is_none()
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Connections {
    pub items: Vec<Connection>,
    /// Whether the server has a key to seal secrets with. Without one, nothing can be connected.
    pub has_key: bool,
}

/// A connection with its signing secret, which is shown only now.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewSecret {
    pub connection: Connection,
    /// `None` for chat, which signs nothing.
    pub secret: Option<String>,
}
