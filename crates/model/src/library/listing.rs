//! The list on a team's page: what its address asks for, and its rows.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::design::DesignFilter;
use super::search::{Correction, Incomplete};
use super::standing::Stage;
use crate::account::Person;
use crate::page::Page;
use crate::status::Status;

/// Every status belongs to exactly one of these.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum StatusFilter {
    Draft,
    /// Also Changes requested.
    InReview,
    Ready,
    /// Also Implemented.
    Accepted,
    /// Also Deferred and Closed.
    Rejected,
    /// Also Withdrawn.
    Superseded,
}

impl StatusFilter {
    pub const ALL: [Self; 6] = [Self::Draft, Self::InReview, Self::Ready, Self::Accepted, Self::Rejected, Self::Superseded];

    /// Returns the filter that a proposal with this status passes.
    pub fn of(status: Status) -> Self {
        match status {
            Status::Draft => Self::Draft,
            Status::InReview | Status::ChangesRequested => Self::InReview,
            Status::Ready => Self::Ready,
            Status::Accepted => Self::Accepted,
            Status::Rejected | Status::Deferred | Status::Closed => Self::Rejected,
        }
    }

    /// Returns the label shown to users.
    pub fn label(self) -> &'static str {
        match self {
            Self::Draft => "Draft",
            Self::InReview => "In review",
            Self::Ready => "Ready",
            Self::Accepted => "Accepted",
            Self::Rejected => "Rejected",
            Self::Superseded => "Superseded",
        }
    }

    /// Returns the value used in URLs and queries.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Draft => "draft",
            Self::InReview => "in_review",
            Self::Ready => "ready",
            Self::Accepted => "accepted",
            Self::Rejected => "rejected",
            Self::Superseded => "superseded",
        }
    }
}

/// Of equal designs, the one with the higher number comes first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Sort {
    /// The latest first.
    #[default]
    Activity,
    /// The highest first.
    Number,
    /// From A to Z.
    Title,
}

impl Sort {
    pub const ALL: [Self; 3] = [Self::Activity, Self::Number, Self::Title];

    /// Returns the label shown to users.
    pub fn label(self) -> &'static str {
        match self {
            Self::Activity => "Last activity",
            Self::Number => "Number",
            Self::Title => "Title",
        }
    }

    /// Returns the value used in URLs and queries.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Activity => "activity",
            Self::Number => "number",
            Self::Title => "title",
        }
    }
}

/// All of it is in the page's address.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ListQuery {
    pub filter: DesignFilter,
    /// A design passes by its own status, or by that of any open proposal.
    pub status: Option<StatusFilter>,
    /// Without one, results come best first, and designs by their last activity.
    pub sort: Option<Sort>,
    /// Whether to leave mistyped words as they are.
    pub exact: bool,
}

impl ListQuery {
    pub fn has_words(&self) -> bool {
        !self.filter.search.trim().is_empty()
    }
}

/// One page of the list.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Listing {
    pub page: Page<ListedRow>,
    /// The number of rows on all pages.
    pub total: u32,
    pub corrections: Vec<Correction>,
    pub incomplete: Option<Incomplete>,
    /// Those of the designs that the caller can read, sorted.
    pub labels: Vec<String>,
    /// Whether the caller can read any design of the team, archived ones included.
    pub has_designs: bool,
}

/// A design, or a comment that a search has found.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ListedRow {
    /// Unique in the list.
    pub key: String,
    /// An in-app link.
    pub link: String,
    /// `None` if unknown.
    pub author: Option<Person>,
    pub title: Words,
    /// "D-12 · Ada King".
    pub from: String,
    pub is_restricted: bool,
    /// The decision, what the design waits for, or the passage that was found.
    pub line: Words,
    /// What follows the line, and is not cut with it.
    pub notes: Vec<RowNote>,
    /// `None` for a comment.
    pub stage: Option<Stage>,
    pub when: When,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Words {
    Plain(String),
    /// Escaped HTML whose only element is `<mark>`.
    Marked(String),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RowNote {
    /// "Amended twice."
    Plain(String),
    /// "1 proposal in review", and where it leads.
    Link(String, String),
    RecheckOverdue,
    /// The words of the search that the row lacks.
    Missing(Vec<String>),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum When {
    At(#[serde(with = "time::serde::rfc3339")] OffsetDateTime),
    /// An imported design's own date, as exactly as it is known. Empty if unknown.
    Dated(String),
}
