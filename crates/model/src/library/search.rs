//! The places at which a search found its words.

use serde::{Deserialize, Serialize};

/// The part of a design that has the words.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum HitKind {
    /// Its title or number.
    Title,
    Text,
    /// The summary or reason of a merge, or why a proposal was rejected or deferred.
    Decision,
    /// A published comment.
    Thread,
}

impl HitKind {
    /// Every kind, in the order in which a design's hits are listed.
    pub const ALL: [Self; 4] = [Self::Title, Self::Text, Self::Decision, Self::Thread];

    /// Returns the value used in queries and REST.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Title => "title",
            Self::Text => "text",
            Self::Decision => "decision",
            Self::Thread => "thread",
        }
    }
}

impl std::str::FromStr for HitKind {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|kind| kind.as_str() == word).ok_or_else(|| format!("“{word}” is not a kind of search hit"))
    }
}

/// One place in a design that has the words.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchHit {
    pub kind: HitKind,
    /// The words in their context, as escaped HTML with `<mark>`.
    pub snippet: String,
    /// An in-app link to the place.
    pub link: String,
}
