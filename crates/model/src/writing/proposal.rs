//! Proposals: live drafts that would change a design's accepted text.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::account::Person;
use crate::design::DesignState;
use crate::ids::{DesignId, ProposalId};
use crate::markup::Markup;
use crate::next_step::NextStep;
use crate::pull_request::PullRequest;
use crate::review::Verdict;
use crate::revision::RevisionSummary;
use crate::role::Role;
use crate::section::Heading;
use crate::status::Status;
use crate::unsent_answers::UnsentAnswers;

pub mod landing;
pub mod mode;
pub mod refresh;
pub mod view;
pub mod why;

/// The number of the proposal that a design is created with.
pub const FIRST_PROPOSAL: i32 = 1;

/// A proposal's state: draft → in review → merged or closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum ProposalState {
    /// Not sent for review yet.
    Draft,
    /// Has at least one revision.
    InReview,
    /// Became the accepted text; permanently read-only.
    Merged,
    /// Closed without merging; can be reopened.
    Closed,
}

impl ProposalState {
    /// Returns the label shown to users.
    pub fn label(self) -> &'static str {
        match self {
            Self::Draft => "Draft",
            Self::InReview => "In review",
            Self::Merged => "Merged",
            Self::Closed => "Closed",
        }
    }

    pub const ALL: [Self; 4] = [Self::Draft, Self::InReview, Self::Merged, Self::Closed];

    /// Returns the value used in the database, URLs and REST.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Draft => "draft",
            Self::InReview => "in_review",
            Self::Merged => "merged",
            Self::Closed => "closed",
        }
    }

    /// Returns whether somebody's new comments and suggestions join their unsent review.
    pub fn joins_review(self, is_author: bool) -> bool {
        self == Self::InReview && !is_author
    }

    /// Returns whether its text can still change.
    pub fn is_open(self) -> bool {
        matches!(self, Self::Draft | Self::InReview)
    }
}

impl std::str::FromStr for ProposalState {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|state| state.as_str() == word).ok_or_else(|| format!("“{word}” is not a proposal state"))
    }
}

/// The decision with which a proposal was closed, while its design had no accepted text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum ClosedAs {
    /// It will not be built.
    Rejected,
    /// Not now.
    Deferred,
}

impl ClosedAs {
    pub const ALL: [Self; 2] = [Self::Rejected, Self::Deferred];

    /// Returns the label shown to users.
    pub fn label(self) -> &'static str {
        match self {
            Self::Rejected => "Rejected",
            Self::Deferred => "Deferred",
        }
    }

    /// Returns the value used in the database and REST.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Rejected => "rejected",
            Self::Deferred => "deferred",
        }
    }
}

impl std::str::FromStr for ClosedAs {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        let known = Self::ALL.into_iter().find(|closed| closed.as_str() == word);
        known.ok_or_else(|| format!("“{word}” is not a way to close a proposal: choose rejected or deferred"))
    }
}

/// A row in a design's list of proposals.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ProposalSummary {
    pub id: ProposalId,
    /// The 2 in P-2.
    pub number: i32,
    pub title: String,
    /// The reason for the change.
    pub why: String,
    pub state: ProposalState,
    pub status: Status,
    pub closed_as: Option<ClosedAs>,
    /// The person who opened it.
    pub by: Person,
    #[serde(with = "time::serde::rfc3339")]
    pub created: OffsetDateTime,
    /// The newest revision's number, or 0 if it was never sent.
    pub revision: i32,
    /// Whether the gate is met, but an asked reviewer's verdict is still awaited. Pages then show In review instead of Ready.
    pub awaited: bool,
}

/// What a proposal's page needs in every mode.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent of each other")]
pub struct ProposalPage {
    /// Also the name of its socket.
    pub id: ProposalId,
    /// The 2 in P-2.
    pub number: i32,
    pub title: String,
    /// The reason for the change.
    pub why: String,
    pub state: ProposalState,
    /// The person who opened it.
    pub by: Person,
    pub design: DesignId,
    /// The 12 in D-12.
    pub design_number: i32,
    pub design_title: String,
    /// Whether the design's title follows the text's first heading.
    pub title_follows: bool,
    /// The design's state if it is withdrawn or superseded.
    pub retired: Option<DesignState>,
    /// The design's pull requests, while this page is also the design's.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub pull_requests: Vec<PullRequest>,
    /// The design's newest accepted version.
    pub version: i32,
    /// The design's first accepted version.
    pub first_version: Option<i32>,
    /// The lowest number that the next revision may have.
    pub revision_floor: i32,
    /// The version that it is based on. Lower than `version` until the newer merges have reached it.
    pub base: i32,
    /// The person who put the text on hold, if any.
    pub held_by: Option<Person>,
    pub close_reason: Option<String>,
    pub closed_as: Option<ClosedAs>,
    /// The version that it became, if merged.
    pub merged_version: Option<i32>,
    /// Whether the design is archived, which makes the proposal read-only.
    pub archived: bool,
    /// Whether the design came with a byte order mark or line endings other than LF, so that there are two ways to export it.
    pub imported: bool,
    /// "Ada · 21 Aug 2025 · Imported", if the proposal came with an archive.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub credit: Option<String>,
    /// Whether only the design's readers can see it. Devices then store no copy.
    pub restricted: bool,
    /// The caller's role in the team.
    pub role: Role,
    /// Whether the caller has written in it, so that their approval does not count.
    pub wrote: bool,
    /// Whether the caller is the successor of the person who opened it.
    pub took_over: bool,
    /// Whether the caller was asked to review it.
    pub asked: bool,
    /// Whether the caller was asked to take a look, and has not yet.
    pub asked_to_look: bool,
    /// Whether the caller may merge and the newest revision meets the gate.
    pub mergeable: bool,
    /// Whether the newest revision meets the gate, leaving later edits aside.
    pub ready: bool,
    /// Whether the live text or the title differs from the newest revision.
    pub edited: bool,
    /// Whether a current review requests changes on the newest revision.
    pub changes_requested: bool,
    /// The newest revision on which the caller submitted a review of any kind.
    /// Reviews from before the newest revision's accepted version are left out, so the next review starts from that version.
    pub last_reviewed: Option<i32>,
    /// The caller's current approval or request for changes, and its revision.
    pub verdict: Option<(Verdict, i32)>,
    /// Newest first.
    pub revisions: Vec<RevisionSummary>,
    /// Includes detached threads.
    pub open_threads: u32,
    /// The number of unresolved conflicts with the accepted text.
    pub conflicts: u32,
    /// The newest revision at the time the last conflict was resolved, or 0.
    pub resolved_after: i32,
    /// `None` once it is merged, closed or archived.
    pub next: Option<NextStep>,
    /// Set in a draft that began with edits of the caller's which a merge left out.
    pub left_out: Option<LeftOut>,
    /// The number of the open proposal to which this one's merge moved the caller's edits, and the UTF-16 offset of their end there.
    pub moved_edits: Option<(i32, u32)>,
    /// The number of the proposal to which this one's merge moved the later edits, which its editor still shows.
    pub rest: Option<i32>,
    /// The asked reviewers whose verdict is still awaited.
    pub awaited: Vec<Person>,
    /// Empty unless the proposal is open.
    pub byline: crate::next_step::Byline,
    /// Who has asked the caller to take a look, until the caller has written or commented.
    pub look_from: Option<Person>,
}

impl ProposalPage {
    /// Returns whether the proposal is simply the design: until the first merge, a design has no other.
    pub fn is_design(&self) -> bool {
        self.version == 0
    }

    pub fn status(&self) -> Status {
        Status::of(self.state, self.closed_as).reviewed(self.ready && !self.edited, self.changes_requested)
    }

    pub fn next_revision(&self) -> i32 {
        crate::numbering::next_number(self.newest_revision().unwrap_or(0), self.revision_floor)
    }

    /// Returns the newest revision's number, or `None` if it was never sent for review.
    pub fn newest_revision(&self) -> Option<i32> {
        self.revisions.first().map(|revision| revision.number)
    }

    /// Returns the version that a revision was based on, if another one has been accepted since.
    pub fn superseded_base(&self, revision: i32) -> Option<i32> {
        let base = self.revisions.iter().find(|one| one.number == revision)?.base;
        (base < self.merged_version.map_or(self.version, |own| own - 1)).then_some(base)
    }

    /// Returns whether a version was accepted or a conflict was resolved after the newest revision was sent.
    pub fn is_outdated(&self) -> bool {
        self.newest_revision().is_some_and(|newest| newest <= self.resolved_after || self.superseded_base(newest).is_some())
    }

    /// Returns whether the caller may suggest changes. A hold does not prevent suggestions.
    pub fn can_suggest(&self) -> bool {
        self.state.is_open() && !self.archived && self.role.may(crate::role::Permission::Discuss)
    }

    /// Returns whether the caller may edit the text.
    pub fn can_write(&self) -> bool {
        self.state.is_open() && !self.archived && self.held_by.is_none() && self.role.may(crate::role::Permission::Write)
    }
}

/// A rendered snapshot of a text.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct RenderedText {
    /// Sanitised HTML; text runs carry `data-s` (UTF-16 offset in the source), blocks `data-b` (`start-end`).
    pub html: Markup,
    /// The outline.
    pub headings: Vec<Heading>,
    /// Its seq in the proposal's document, if it can be commented on: set for the live text and revisions.
    pub seq: Option<i64>,
    /// Length of the source in UTF-16 units.
    pub length: u32,
    /// The word count, excluding code.
    pub words: u32,
}

impl RenderedText {
    /// Returns whether laying out the whole text in one go would cause a noticeable delay.
    pub fn is_long(&self) -> bool {
        self.length > 100_000
    }

    /// Returns a copy without the HTML, for hydration. The page already contains the HTML, and sending it twice is slow.
    #[must_use]
    pub fn without_html(&self) -> Self {
        Self { html: Markup::default(), ..self.clone() }
    }

    /// Returns the reading time, rounded up to whole minutes; 0 for an empty text.
    pub fn reading_minutes(&self) -> u32 {
        crate::outline::reading_minutes(self.words)
    }
}

/// A merge that left later edits out.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct LeftOut {
    pub by: Person,
    pub revision: i32,
    pub version: i32,
}

/// The result of a merge.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MergeResult {
    /// The version that the revision became.
    pub version: i32,
    /// The number of the new proposal that holds the edits made after the revision, if any.
    pub rest: Option<i32>,
    /// Only a token's merge has any, so pages do not get them.
    #[serde(skip)]
    pub unsent_answers: Option<UnsentAnswers>,
}
