//! What a merge does with each point that is still open.

use serde::{Deserialize, Serialize};

use super::Risk;
use crate::account::Person;
use crate::ids::{AccountId, ThreadId};
use crate::thread::Kind;

/// The most characters of a decision's summary.
pub const MAX_SUMMARY: usize = 2000;

/// The most characters of a risk's or a follow-up's words, and of the reason for retiring a risk.
pub const MAX_WORDS: usize = 500;

/// The most risks that one merge can add. Nobody would read more at the top of a design.
pub const MAX_ADDED_RISKS: usize = 50;

/// What becomes of an open point.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Fate {
    /// The design is accepted in spite of it. The thread stays open.
    Risk,
    /// Someone is to deal with it by a date.
    FollowUp,
    /// Pages call it Settled. The thread is resolved, and the decision lists it among the resolved ones. Older decisions store this fate.
    Dropped,
}

impl Fate {
    pub const ALL: [Self; 3] = [Self::Dropped, Self::Risk, Self::FollowUp];

    /// Returns the fate of an open point in a decision from before points were sorted.
    pub fn default_for(kind: Kind) -> Self {
        if kind == Kind::Nit { Self::Dropped } else { Self::Risk }
    }
}

/// The fate of one open point, as a merge is given it and as the decision stores it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ThreadOutcome {
    /// A decision stores a risk that was added at the merge under an id that no thread has.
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

impl ThreadOutcome {
    pub fn risk(thread: ThreadId, words: String) -> Self {
        Self { thread, fate: Fate::Risk, words, person: None, due: None }
    }
}

/// What the person who merges chooses from.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct MergeChoices {
    /// Those of meetings, day by day, and then those of the review. Otherwise oldest first.
    pub points: Vec<OpenPoint>,
    /// Who can take a follow-up, by name.
    pub people: Vec<Person>,
    /// The design's newest summary, which an amendment confirms or rewrites.
    pub summary: Option<String>,
    /// The risks of earlier merges that still stand.
    pub risks: Vec<Risk>,
    /// Whether the merge asks if the amendment is built too: an earlier version is built, or the amendment describes what was built.
    pub asks_built: bool,
    /// Whether the amendment began with the answer that the design was built differently.
    pub describes_built: bool,
    /// The comments that go to the new proposal, with their answers, if the revision is merged without the later edits.
    pub moving: Vec<ThreadId>,
    /// Why the revision cannot be merged without the later edits.
    pub needs_later_edits: Option<String>,
    /// Those that the decision will keep.
    pub disagreements: Vec<super::Disagreement>,
    /// The revision's unticked tasks that have no follow-up yet, each with a person and a date in case it gets one.
    pub tasks: Vec<super::TaskFollowUp>,
    /// The design's re-check date, as `2027-01-31`.
    pub review_by: Option<String>,
}

/// A point that is open before the merge, or that a meeting concluded or an author declined.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct OpenPoint {
    pub kind: Kind,
    /// The person who started it.
    pub by: Person,
    /// What it suggests, or else the beginning of its first comment.
    pub words: String,
    /// What becomes of it unless the person who merges chooses otherwise. Any fate has a person and a date, in case they choose a follow-up.
    pub outcome: ThreadOutcome,
    /// Whether nobody has said yet what becomes of it, so that the page asks.
    pub needs_choice: bool,
    /// The day of the meeting that concluded it, as `2027-01-31`.
    pub meeting: Option<String>,
    /// "Done", "Won't do" or "Dismissed", if that is how it ended.
    pub tag: Option<String>,
    /// The words of that meeting or that answer.
    pub said: String,
}
