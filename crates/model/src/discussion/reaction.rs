//! Emoji reactions to comments. They never count as reviews.

use serde::{Deserialize, Serialize};

/// An emoji reaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Reaction {
    ThumbsUp,
    ThumbsDown,
    Party,
    Heart,
    Eyes,
}

impl Reaction {
    /// Every reaction, in display order.
    pub const ALL: [Self; 5] = [Self::ThumbsUp, Self::ThumbsDown, Self::Party, Self::Heart, Self::Eyes];

    /// Returns the value used in the database.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::ThumbsUp => "thumbs_up",
            Self::ThumbsDown => "thumbs_down",
            Self::Party => "party",
            Self::Heart => "heart",
            Self::Eyes => "eyes",
        }
    }

    pub fn emoji(self) -> &'static str {
        match self {
            Self::ThumbsUp => "👍",
            Self::ThumbsDown => "👎",
            Self::Party => "🎉",
            Self::Heart => "❤️",
            Self::Eyes => "👀",
        }
    }

    /// Returns the label for screen readers.
    pub fn name(self) -> &'static str {
        match self {
            Self::ThumbsUp => "Thumbs up",
            Self::ThumbsDown => "Thumbs down",
            Self::Party => "Party",
            Self::Heart => "Heart",
            Self::Eyes => "Eyes",
        }
    }
}

impl std::str::FromStr for Reaction {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|reaction| reaction.as_str() == word).ok_or_else(|| format!("“{word}” is not a reaction"))
    }
}

/// The people who left the same reaction on a comment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ReactionSummary {
    pub reaction: Reaction,
    pub count: u32,
    /// Their names as a phrase: the first few, then "and N others".
    pub who: String,
    /// Whether the caller is among them.
    pub mine: bool,
}
