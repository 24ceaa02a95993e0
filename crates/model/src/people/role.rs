//! Team roles and their permissions.

use serde::{Deserialize, Serialize};

/// A member's role. Each role includes the permissions of the roles before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Role {
    /// Reads, searches, exports, and sees history and votes.
    Viewer,
    /// Also comments, suggests and reviews. Their approval counts.
    Commenter,
    /// Also creates, writes, sends for review, renames, holds, closes, reopens, merges.
    Editor,
    /// Also manages members and policy, dismisses reviews, archives and deletes.
    Admin,
}

/// A permission that a role can have.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Permission {
    /// Read, search, export, see history and votes.
    Read,
    /// Comment and suggest.
    Discuss,
    /// Approve, request changes and resolve threads.
    Judge,
    /// Create designs and open proposals.
    Propose,
    /// Write, send for review, rename, hold, close, reopen, merge.
    Write,
    /// Manage members, invitations and policy; dismiss reviews; archive and delete.
    Administer,
}

impl Role {
    /// Every role, least privileged first.
    pub const ALL: [Self; 4] = [Self::Viewer, Self::Commenter, Self::Editor, Self::Admin];

    /// Returns whether this role has a permission.
    pub fn may(self, permission: Permission) -> bool {
        let needed = match permission {
            Permission::Read => Self::Viewer,
            Permission::Discuss | Permission::Judge => Self::Commenter,
            Permission::Propose | Permission::Write => Self::Editor,
            Permission::Administer => Self::Admin,
        };
        self >= needed
    }

    /// Returns the value used in the database, REST and forms.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Viewer => "viewer",
            Self::Commenter => "commenter",
            Self::Editor => "editor",
            Self::Admin => "admin",
        }
    }

    /// Returns the label shown to users.
    pub fn title(self) -> &'static str {
        match self {
            Self::Viewer => "Viewer",
            Self::Commenter => "Commenter",
            Self::Editor => "Editor",
            Self::Admin => "Admin",
        }
    }

    /// Returns the role with its article: "an editor".
    pub fn with_article(self) -> String {
        let article = if matches!(self, Self::Editor | Self::Admin) { "an" } else { "a" };
        format!("{article} {}", self.as_str())
    }

    /// Describes what the role allows, for the role picker.
    pub fn description(self) -> &'static str {
        match self {
            Self::Viewer => "reads everything",
            Self::Commenter => "also comments and reviews; their approval counts",
            Self::Editor => "also writes, sends for review and merges",
            Self::Admin => "also manages people and policy",
        }
    }
}

impl std::fmt::Display for Role {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.as_str())
    }
}

impl std::str::FromStr for Role {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL
            .into_iter()
            .find(|role| role.as_str() == word)
            .ok_or_else(|| format!("“{word}” is not a role: choose viewer, commenter, editor or admin"))
    }
}
