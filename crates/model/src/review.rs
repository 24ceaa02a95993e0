//! Revisions, reviews and the decision. A review is one person's verdict on one revision.

pub mod approval;
pub mod decision;
pub mod decision_log;
pub mod gate;
pub mod incoming;
pub mod next_step;
pub mod outline;
pub mod practice;
pub mod request;
pub mod revision;
pub mod section;
pub mod share;
pub mod status;

use serde::{Deserialize, Serialize};
use time::{Date, OffsetDateTime, Weekday};

use super::account::Person;
use super::approval::{IneligibleReason, Uncounted};
use super::ids::ReviewId;
use super::sentence::say_day;

/// A reviewer's verdict on a revision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Verdict {
    Approve,
    /// Blocks the merge until this reviewer approves or withdraws it.
    RequestChanges,
    /// Neither approves nor blocks.
    Comment,
}

impl Verdict {
    /// Returns what its reviewer did, to stand before "revision 2".
    pub fn past_tense(self) -> &'static str {
        match self {
            Self::Approve => "approved",
            Self::RequestChanges => "requested changes on",
            Self::Comment => "reviewed",
        }
    }

    pub const ALL: [Self; 3] = [Self::Approve, Self::RequestChanges, Self::Comment];

    /// Returns the value used in the database and REST.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Approve => "approve",
            Self::RequestChanges => "request_changes",
            Self::Comment => "comment",
        }
    }
}

impl std::str::FromStr for Verdict {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL
            .into_iter()
            .find(|verdict| verdict.as_str() == word)
            .ok_or_else(|| format!("“{word}” is not a verdict: choose approve, request_changes or comment"))
    }
}

/// The status of a review.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum ReviewStatus {
    /// It is current.
    Stands,
    /// The reviewer submitted a later review.
    Replaced,
    /// The reviewer withdrew it.
    Withdrawn,
    /// An admin dismissed it.
    Dismissed { by: Person, reason: String },
    /// The reviewer left the team.
    Lapsed,
    /// It is an approval that does not count while the reviewer cannot review.
    Barred(IneligibleReason),
}

/// A published review.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Review {
    pub id: ReviewId,
    pub by: Person,
    pub revision: i32,
    pub verdict: Verdict,
    /// The summary, rendered.
    pub summary_html: String,
    /// The summary as Markdown.
    pub summary: String,
    #[serde(with = "time::serde::rfc3339")]
    #[cfg_attr(feature = "typescript", ts(as = "String"))]
    pub at: OffsetDateTime,
    pub standing: ReviewStatus,
    /// Set for an approval that has not ended, and does not count in full.
    pub uncounted: Option<Uncounted>,
    /// The revision that this approval was carried forward from.
    pub carried_from: Option<i32>,
    /// Whether it was given after the operator reset the reviewer's password, or linked a new sign-in to their account.
    pub after_operator_reset: bool,
}

/// An approval that its reviewer can carry forward to the newest revision.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct CarriableApproval {
    /// The approved revision.
    pub from: i32,
    /// The newest revision.
    pub to: i32,
    /// The people who marked the later revisions as changing only wording: "Ada and Bo".
    pub says: String,
}

/// A person who was asked to review, or who reviewed without being asked.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Reviewer {
    pub person: Person,
    /// Why they are a reviewer: "Asked by Ada; in @security".
    pub why: String,
    /// What sets them apart from someone who was simply asked, in a word or two: "for @security". Often empty.
    pub note: String,
    /// Whether the next revision will request their review.
    pub asked: bool,
    /// Whether the newest revision is waiting for them.
    pub awaited: bool,
    /// When the wait began.
    #[serde(with = "time::serde::rfc3339::option")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<String>"))]
    pub since: Option<OffsetDateTime>,
    /// Their current verdict and its revision.
    pub verdict: Option<(Verdict, i32)>,
    /// Set if their last word is an approval that does not count in full.
    pub uncounted: Option<Uncounted>,
    /// The heading paths of the sections that they were asked to read. Empty for everything.
    pub sections: Vec<Vec<String>>,
    /// Whether they have written in the newest revision, so that their approval cannot count.
    pub wrote: bool,
}

/// A person whose turn it is for something other than a review, such as an author who has to respond to one.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct PendingTurn {
    pub person: Person,
    /// The reason: "Rita requested changes on revision 2".
    pub why: String,
    #[serde(with = "time::serde::rfc3339")]
    #[cfg_attr(feature = "typescript", ts(as = "String"))]
    pub since: OffsetDateTime,
}

/// A proposal's reviewers, reviews and gate.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ReviewBoard {
    pub reviewers: Vec<Reviewer>,
    /// The people whose turn it is for something else, sorted by name. Empty once the gate is met.
    pub owed: Vec<PendingTurn>,
    /// All reviews, newest first.
    pub reviews: Vec<Review>,
    /// The caller's approval, if they can carry it forward.
    pub carriable: Option<CarriableApproval>,
    pub gate: super::gate::Gate,
    /// A summary of the practice questions, such as "4 of 11 answered"; `None` if there are no questions.
    pub practices: Option<String>,
    /// Changes accepted since the newest revision was sent.
    pub arrived: Option<super::incoming::IncomingChanges>,
    /// `None` before the first revision.
    pub shares: Option<super::share::Shares>,
    /// Only for admins, and only while the gate waits for them to name authors.
    pub returned: Option<ReturnedText>,
    /// Each unmet requirement in a few words for the caller, such as "Your approval". A draft needs only to be sent.
    pub needs: Vec<(super::gate::RequirementName, String)>,
    /// The same things, each with a line that says why.
    pub things_left: Vec<super::gate::Need>,
    /// What the newest revision was sent with; `None` before the first.
    pub request: Option<RequestNote>,
    /// When the reviews are due, while someone is awaited.
    pub due: Option<Day>,
    /// The due date that the next revision keeps unless its sender chooses another.
    pub standing_due: Option<Day>,
    /// The next five working days in the team's time zone, as choices for a due date.
    pub next_days: Vec<Day>,
    /// Who will be asked to review on joining the team.
    pub invited: Vec<crate::sharing::Invitee>,
}

/// A date in the team's time zone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Day {
    /// `2027-01-31`.
    pub date: String,
    /// As people say it: "tomorrow", "Tuesday", "31 January".
    pub words: String,
}

impl Day {
    pub fn new(date: Date, today: Date) -> Self {
        Self { date: date.to_string(), words: say_day(date, today) }
    }

    /// Returns the five working days after today.
    pub fn next_working_days(today: Date) -> Vec<Self> {
        let days = std::iter::successors(today.next_day(), |day| day.next_day());
        days.filter(|day| !matches!(day.weekday(), Weekday::Saturday | Weekday::Sunday)).take(5).map(|day| Self::new(day, today)).collect()
    }
}

/// What the sender of a revision wants from the caller.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct RequestNote {
    pub revision: i32,
    pub by: Person,
    /// Rendered and sanitised; empty if there is no note.
    pub html: String,
    /// The sections that the caller was asked to read, as far as that revision has them: the heading and its `id`.
    pub sections: Vec<(String, String)>,
    /// The reading time of those sections with their subsections.
    pub minutes: u32,
}

/// Text whose authors are unknown: browsers sent it back after a restore from a backup, or it came from a file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ReturnedText {
    /// The seq of its last edit.
    pub seq: i64,
    /// The e-mail addresses of the people whose browsers sent it.
    pub senders: Vec<String>,
    /// Whether all of it came from files, whose authors may all be outside the team.
    pub is_from_files: bool,
}
