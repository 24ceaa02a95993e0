//! Links that show one revision to someone outside the team.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::ids::{ProposalId, ShareId};

/// What a link allows. Each kind includes the ones before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum ShareKind {
    /// Anyone who has the link reads the text.
    Read,
    /// One person, who can also ask questions.
    Comment,
    /// One person, who can also approve or request changes, once.
    SignOff,
}

impl ShareKind {
    pub const ALL: [Self; 3] = [Self::Read, Self::Comment, Self::SignOff];

    /// Returns the value used in the database and in forms.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Comment => "comment",
            Self::SignOff => "sign_off",
        }
    }

    /// Returns the words after "can".
    pub fn verb(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Comment => "comment on",
            Self::SignOff => "sign off",
        }
    }
}

impl std::str::FromStr for ShareKind {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|kind| kind.as_str() == word).ok_or_else(|| format!("“{word}” is not a kind of link"))
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewShare {
    pub proposal: ProposalId,
    pub revision: i32,
    pub kind: ShareKind,
    /// The guest's name and address; ignored for a read link.
    #[serde(default)]
    pub name: String,
    #[serde(default)]
    pub email: String,
    pub days: u16,
}

/// A link, as the team sees it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Share {
    pub id: ShareId,
    /// "Guest Rita Ray, rita@bank.example, approved revision 3".
    pub summary: String,
    /// Who shared it, and why it no longer works if it does not.
    pub status: String,
    /// Whether the guest has approved or requested changes.
    pub is_answered: bool,
    /// The guest's words.
    pub answer: String,
    /// When it expires; `None` if it no longer works.
    #[serde(with = "time::serde::rfc3339::option")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<String>"))]
    pub expires: Option<OffsetDateTime>,
    /// The kind, name and address for asking the same guest about the newest revision, if they have not been asked yet.
    pub again: Option<(ShareKind, String, String)>,
}

/// A proposal's links, and what the caller can add.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Shares {
    pub proposal: ProposalId,
    /// The revision that a new link shows: the newest, or the one that was merged.
    pub revision: i32,
    /// Newest first.
    pub links: Vec<Share>,
    /// The kinds that the caller can create.
    pub kinds: Vec<ShareKind>,
    pub may_revoke: bool,
}
