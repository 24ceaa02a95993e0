//! Accounts, sessions and the caller of a request.

mod names;

use std::net::IpAddr;

pub use names::{browser_name, initials};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::role::Role;
use super::token::UsedToken;
use crate::ids::{AccountId, TeamId};

/// The password rule, shown next to the field.
pub const PASSWORD_HINT: &str = "12 to 128 characters. A few unrelated words are easy to remember.";

/// How the answer to a sign-up begins if all is well, and only the code is missing.
pub const CODE_REQUEST: &str = "Enter the code that we are sending to";

/// A person as others see them. A removed account's name is "former member".
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Person {
    /// `None` for a former member.
    pub id: Option<AccountId>,
    pub name: String,
    /// As the author of something: the name of the token that it came by, or of whoever continued as this sample person.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub via: Option<String>,
}

impl Person {
    #[must_use]
    pub fn via(self, via: Option<String>) -> Self {
        Self { via, ..self }
    }

    /// Returns "Ada", or "Ada, via laptop agent".
    pub fn signature(&self) -> String {
        self.via.as_ref().map_or_else(|| self.name.clone(), |via| format!("{}, via {via}", self.name))
    }
}

/// The authenticated account behind a request. The entry point resolves it once per request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caller {
    pub account: AccountId,
    pub name: String,
    pub email: String,
    /// Whether the account operates this instance: it creates teams and suspends accounts.
    pub operator: bool,
    /// Set for requests with a token, whose team and scope limit what the caller may do.
    pub token: Option<UsedToken>,
    /// Where a browser's request came from, for the record of security events.
    pub address: Option<IpAddr>,
    /// Who really acts, if the account is a sample person as whom somebody continues.
    pub played_by: Option<AccountId>,
}

/// The signed-in user, as the shell around every page shows them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Me {
    pub account: AccountId,
    pub name: String,
    pub email: String,
    /// Whether the account operates this instance.
    pub operator: bool,
    /// Whether the server is still closed to others after a restore.
    pub is_server_closed: bool,
    /// Their own teams and then the open ones, each sorted by name.
    pub teams: Vec<Membership>,
    /// The number of rows under Needs you on their Home, shown in the sidebar and the page title.
    pub waiting: u32,
    /// The proposals of those rows, ordered by id. A change to one of them may change the number.
    pub needs: Vec<crate::ids::ProposalId>,
    /// The designs in which they acted last.
    pub recent: Vec<RecentDesign>,
    /// The sample team, if they loaded it.
    pub sample: Option<super::sample::Sample>,
}

/// A link in the sidebar.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct RecentDesign {
    pub title: String,
    pub link: String,
}

/// A team that the user can read, and their role in it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Membership {
    pub team: TeamId,
    /// The team's name in URLs.
    pub slug: String,
    pub name: String,
    pub role: Role,
    /// False if the user reads it only because it is open.
    pub is_member: bool,
    /// Whether devices may store offline copies of the team's texts.
    pub device_copies: bool,
    /// The letters before the numbers of its designs, if they are not `D`.
    pub prefix: Option<String>,
    pub state: super::team_life::TeamState,
    /// Its earlier names in URLs, which lead to it.
    pub former_slugs: Vec<String>,
    /// Whether the user is the team's only member, and nobody else can read it.
    pub is_alone: bool,
}

/// A browser in which the user is signed in.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct BrowserSession {
    /// The key that `end_session` takes. It is not the cookie's secret.
    pub key: String,
    pub user_agent: String,
    /// The IP address of its last request.
    pub address: String,
    /// When it signed in.
    #[serde(with = "time::serde::rfc3339")]
    pub since: OffsetDateTime,
    /// When it was last seen.
    #[serde(with = "time::serde::rfc3339")]
    pub seen: OffsetDateTime,
    /// Whether this session made the current request.
    pub current: bool,
}

/// What an invitation's page shows before sign-up.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InvitationPreview {
    /// The team's name.
    pub team: String,
    pub role: Role,
    /// The name of the person who sent the invitation.
    pub by: String,
    /// The invited e-mail address, used to prefill the form.
    pub email: Option<String>,
    /// The path of what the invited person is asked to read.
    pub design: Option<String>,
}
