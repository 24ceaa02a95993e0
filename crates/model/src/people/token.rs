//! Bearer tokens for programs.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::role::Permission;
use crate::ids::{TeamId, TokenId};

/// What a token may do, within its account's permissions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Scope {
    Read,
    /// Also comments, opens proposals, and edits those that its account opened. It never approves, sends for review or merges.
    Draft,
    /// Also sends those proposals for review and answers their points. It never approves, resolves a point or merges.
    Agent,
    /// Everything that its account may do in texts, reviews and merges.
    Write,
    /// Also changes the labels that have merge rules. Only an admin can have it.
    Admin,
}

/// The token behind a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct UsedToken {
    pub id: TokenId,
    pub team: TeamId,
    pub scope: Scope,
}

impl Scope {
    /// Least first.
    pub const ALL: [Self; 5] = [Self::Read, Self::Draft, Self::Agent, Self::Write, Self::Admin];

    /// Returns the least scope that includes a permission.
    pub fn needed_for(permission: Permission) -> Self {
        match permission {
            Permission::Read => Self::Read,
            Permission::Discuss | Permission::Propose => Self::Draft,
            Permission::Judge | Permission::Write | Permission::Administer => Self::Write,
        }
    }

    /// Returns the value used in the database, on the command line and in forms.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Draft => "draft",
            Self::Agent => "agent",
            Self::Write => "write",
            Self::Admin => "admin",
        }
    }
}

impl std::str::FromStr for Scope {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        let known = Self::ALL.into_iter().find(|scope| scope.as_str() == word);
        known.ok_or_else(|| format!("“{word}” is not a scope: choose read, draft, agent, write or admin"))
    }
}

/// A token as its owner sees it. The secret is shown only once, on creation.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ApiToken {
    pub id: TokenId,
    pub name: String,
    /// The secret's first characters.
    pub hint: String,
    /// The slug of the team that it works in.
    pub team: String,
    pub scope: Scope,
    #[serde(with = "time::serde::rfc3339")]
    pub created: OffsetDateTime,
    #[serde(with = "time::serde::rfc3339::option")]
    pub expires: Option<OffsetDateTime>,
    /// When it was last used.
    #[serde(with = "time::serde::rfc3339::option")]
    pub used: Option<OffsetDateTime>,
}
