//! What a merge does with each point that is still open.

use serde::{Deserialize, Serialize};

use crate::account::Person;
use crate::ids::{AccountId, ThreadId};
use crate::thread::Kind;

/// The most characters of a decision's summary.
pub const MAX_SUMMARY: usize = 2000;

/// The most characters of a risk's or a follow-up's words.
pub const MAX_WORDS: usize = 500;

/// What becomes of an open point.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Fate {
    /// The design is accepted in spite of it. The thread stays open.
    Risk,
    /// Someone is to deal with it by a date.
    FollowUp,
    /// Nothing is done about it. The thread is resolved.
    Dropped,
}

impl Fate {
    pub const ALL: [Self; 3] = [Self::Risk, Self::FollowUp, Self::Dropped];

    /// Returns the fate of a point that nobody has sorted.
    pub fn default_for(kind: Kind) -> Self {
        if kind == Kind::Nit { Self::Dropped } else { Self::Risk }
    }
}

/// The fate of one open point, as a merge is given it and as the decision stores it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ThreadOutcome {
    pub thread: ThreadId,
    pub fate: Fate,
    /// The risk, or what is to be done. If empty, the thread's first comment stands for it.
    #[serde(default)]
    pub words: String,
    /// Who follows up.
    #[serde(default)]
    pub person: Option<AccountId>,
    /// The follow-up's date as `2027-01-31`, in the team's time zone.
    #[serde(default)]
    pub due: Option<String>,
}

/// What the person who merges chooses from.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct MergeChoices {
    /// Oldest first.
    pub points: Vec<OpenPoint>,
    /// Who can take a follow-up, by name.
    pub people: Vec<Person>,
}

/// A point that is open before the merge.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct OpenPoint {
    pub kind: Kind,
    /// The person who started it.
    pub by: Person,
    /// What it suggests, or else the beginning of its first comment.
    pub words: String,
    /// What becomes of it unless the person who merges chooses otherwise. Any fate has a person and a date, in case they choose a follow-up.
    pub outcome: ThreadOutcome,
}
