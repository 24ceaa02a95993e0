//! What a search finds, and the earlier decisions that resemble a proposal.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::design::{DesignState, DesignSummary};
use super::standing::Standing;
use crate::account::Person;
use crate::proposal::ClosedAs;

/// The part of a design that has the words.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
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

    /// Returns the value used in REST.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Title => "title",
            Self::Text => "text",
            Self::Decision => "decision",
            Self::Thread => "thread",
        }
    }
}

/// One place in a design that has the words.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SearchHit {
    pub kind: HitKind,
    /// The words in their context, as escaped HTML with `<mark>`.
    pub snippet: String,
    /// An in-app link to the place.
    pub link: String,
}

/// One page of a ranked search, best first.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SearchResults {
    pub items: Vec<SearchResult>,
    /// The number of results on all pages.
    pub total: u32,
    /// The same for each team that has any, in the order of their best results.
    pub teams: Vec<TeamTotal>,
    /// The words that were replaced, because nothing that the caller can read has them.
    pub corrections: Vec<Correction>,
    /// An opaque cursor to pass as `after`; `None` on the last page.
    pub next: Option<String>,
    pub incomplete: Option<Incomplete>,
}

/// Why a search may have missed something.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Incomplete {
    pub reason: IncompleteReason,
    /// Says what happened, and what to do.
    pub message: String,
}

impl Incomplete {
    /// Takes the number of designs that wait to be indexed, and returns `None` if there are none.
    pub fn indexing(designs: usize) -> Option<Self> {
        let waiting = if designs == 1 { "1 design is".to_owned() } else { format!("{designs} designs are") };
        let message = format!("{waiting} still being indexed, so results may be missing. Try again shortly.");
        (designs > 0).then_some(Self { reason: IncompleteReason::Indexing, message })
    }

    pub fn limit(message: impl Into<String>) -> Self {
        Self { reason: IncompleteReason::Limit, message: message.into() }
    }
}

/// Whether designs wait to be indexed, or the search stopped at a limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum IncompleteReason {
    Indexing,
    Limit,
}

impl IncompleteReason {
    pub const ALL: [Self; 2] = [Self::Indexing, Self::Limit];

    /// Returns the value used in REST.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Indexing => "indexing",
            Self::Limit => "limit",
        }
    }
}

/// How many results a team has.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TeamTotal {
    /// The team's slug.
    pub team: String,
    pub total: u32,
}

/// A mistyped word, and the word that was searched for in its place.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Correction {
    pub typed: String,
    pub used: String,
}

/// A row of a ranked search: a design, or a comment on one. Each `_html` field is escaped HTML whose only element is `<mark>`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SearchResult {
    /// The team's slug.
    pub team: String,
    /// The design, or the one that the comment is on. Its `hits` are the places that have the words, best first.
    pub design: DesignSummary,
    /// Set if the row is a comment or a reviewer's summary.
    pub comment: Option<FoundComment>,
    /// The first line: the design's title, or the comment's words without quotation marks.
    pub title_html: String,
    /// The second line. A design has its decision, or else the matching passage after its heading. A comment has the words that it is
    /// on. Empty if there are none.
    pub detail_html: String,
    /// "Jonas disagreed.", on a design's row. It stands apart, so that a long second line is cut before it is.
    pub disagreed: Option<String>,
    /// The design's decision as plain text on one line, if it has one.
    pub decision: Option<String>,
    /// The words of the query, as typed, that the design or comment lacks.
    pub missing: Vec<String>,
    /// An in-app link to the match.
    pub link: String,
    /// When the comment was written or the design decided; for an undecided design, its last change.
    #[serde(with = "time::serde::rfc3339")]
    #[cfg_attr(feature = "typescript", ts(as = "String"))]
    pub at: OffsetDateTime,
    /// Higher is better. Comparable only within one search.
    pub score: f64,
    /// The words that the design leads with, if it was amended.
    pub today: Option<String>,
}

/// What a comment's row has that a design's row lacks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FoundComment {
    pub by: Person,
    /// Whether it is the summary of a review.
    pub is_review: bool,
}

/// The decided designs that resemble a proposal, most alike first.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RelatedDesigns {
    pub items: Vec<EarlierDecision>,
    pub incomplete: Option<Incomplete>,
}

/// A decided design that resembles a proposal: a row of "Decided before".
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct EarlierDecision {
    /// The 12 in D-12. It is in the proposal's team.
    pub number: i32,
    pub title: String,
    pub state: DesignState,
    /// Set if it was rejected or deferred. Its state is then `proposed` or `withdrawn`.
    pub closed_as: Option<ClosedAs>,
    /// Its founding decision, or why it was rejected or deferred, as plain text on one line. Where none was written, as for an imported
    /// design, it is the start of the text.
    pub decision: String,
    /// When it was decided.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// Whether it was imported without a date, so that `at` is only the time of the import.
    pub is_undated: bool,
    /// An in-app link to the design.
    pub link: String,
    /// How alike the two texts are, from 0 to 1.
    pub score: f64,
    /// The words that the design leads with, if it was amended.
    pub today: Option<String>,
    pub standing: Standing,
    /// [`Standing::line`] as plain text. Where nobody wrote any words, the start of the text stands for them.
    pub line: String,
}
