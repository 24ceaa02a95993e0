//! Whether a team is at work, archived or about to be deleted.

use serde::{Deserialize, Serialize};
use time::{Duration, OffsetDateTime};

/// How long a team's deletion can be undone.
pub const GRACE: Duration = Duration::days(30);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum TeamState {
    #[default]
    Active,
    /// Everybody only reads.
    Archived,
    /// Only its admins read it, until it is removed after [`GRACE`].
    Deleted,
}

impl TeamState {
    /// Returns the value used in the database and in forms.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Active => "active",
            Self::Archived => "archived",
            Self::Deleted => "deleted",
        }
    }

    /// Says what follows when a team enters this state.
    pub fn consequence(self) -> &'static str {
        match self {
            Self::Active => "Everybody gets their role back, and reviews go on where they stopped.",
            Self::Archived => {
                "Everybody can still read and export the team’s designs, but nobody can change anything. Reviews and reminders pause, \
                guest links stop working and invitations end. Accepted designs still let pull requests pass. An admin can undo this."
            }
            Self::Deleted => {
                "The team disappears for everybody but its admins, and pull requests can no longer name its designs. An admin can export \
                it or undo this for 30 days. Then its designs, comments, pictures and audit record are removed for good."
            }
        }
    }
}

impl std::str::FromStr for TeamState {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        let found = [Self::Active, Self::Archived, Self::Deleted].into_iter().find(|state| state.as_str() == word);
        found.ok_or_else(|| format!("“{word}” is not a state of a team"))
    }
}

/// A team's state, as one of its readers sees it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TeamLife {
    pub state: TeamState,
    /// When a deleted team is removed for good.
    #[serde(with = "time::serde::rfc3339::option")]
    pub removed_at: Option<OffsetDateTime>,
    /// Whether the reader is an admin, which their role does not say while the team is archived.
    pub may_change: bool,
}
