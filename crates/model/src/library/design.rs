//! Designs, their lists and their pages.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::lifecycle::Lifecycle;
use super::owner::Owner;
use super::policy::EffectivePolicy;
use super::search::SearchHit;
use super::standing::{Stage, Standing};
use crate::account::Person;
use crate::ids::DesignId;
use crate::practice::{ChecklistSummary, DesignKind};
use crate::proposal::{ProposalState, ProposalSummary};
use crate::review::Verdict;
use crate::role::Role;

/// A design's lifecycle state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum DesignState {
    /// No accepted text yet.
    #[default]
    Proposed,
    /// Has an accepted text.
    Accepted,
    /// Built as accepted.
    Implemented,
    /// Replaced by another design.
    Superseded,
    /// Abandoned.
    Withdrawn,
}

impl DesignState {
    /// Every state, in lifecycle order.
    pub const ALL: [Self; 5] = [Self::Proposed, Self::Accepted, Self::Implemented, Self::Superseded, Self::Withdrawn];

    /// Returns the value used in the database, URLs and REST.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Proposed => "proposed",
            Self::Accepted => "accepted",
            Self::Implemented => "implemented",
            Self::Superseded => "superseded",
            Self::Withdrawn => "withdrawn",
        }
    }
}

impl std::str::FromStr for DesignState {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        Self::ALL.into_iter().find(|state| state.as_str() == word).ok_or_else(|| format!("“{word}” is not a design state"))
    }
}

/// The proposal whose status a design's row shows.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct CurrentProposal {
    pub id: crate::ids::ProposalId,
    /// The 2 in P-2.
    pub number: i32,
    pub title: String,
    pub status: crate::status::Status,
    /// Whether the gate is met, but an asked reviewer's verdict is still awaited. Pages then show In review instead of Ready.
    pub awaited: bool,
}

/// A row in a team's list of designs.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct DesignSummary {
    pub id: DesignId,
    /// The 12 in D-12.
    pub number: i32,
    pub title: String,
    pub state: DesignState,
    /// The number and state of the newest open proposal.
    pub proposal: Option<(i32, ProposalState)>,
    /// The newest open proposal or, while nothing is accepted, the last one that was closed.
    pub current: Option<CurrentProposal>,
    /// Set while nothing is accepted or open, and a proposal was rejected or deferred.
    pub closed_as: Option<crate::proposal::ClosedAs>,
    /// The person who created it.
    pub owner: Person,
    /// The requested reviewers of the newest open proposal, with their current verdicts.
    pub reviewers: Vec<(Person, Option<Verdict>)>,
    /// Includes detached threads.
    pub open_threads: u32,
    /// Sorted.
    pub labels: Vec<String>,
    pub archived: bool,
    /// Whether its review date has passed.
    pub overdue: bool,
    /// The last change to its text or to any of these fields.
    #[serde(with = "time::serde::rfc3339")]
    #[cfg_attr(feature = "typescript", ts(as = "String"))]
    pub changed: OffsetDateTime,
    /// Set if it came with an archive. Lists then show these authors and this date, and not `owner` and `changed`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub imported: Option<super::origin::ImportFacts>,
    /// In search results, the places that have the words: its title or else its text, a decision, and a thread.
    pub hits: Vec<SearchHit>,
    #[cfg_attr(feature = "typescript", ts(skip))]
    pub standing: Standing,
    /// The stage of `standing`, with what its review has come to.
    pub stage: Stage,
}

/// The filter of a team's list of designs. All of it is stored in the URL.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct DesignFilter {
    /// Words to find in titles, texts, decisions and threads; the last word may be a prefix.
    #[serde(default)]
    pub search: String,
    /// Only designs in this state.
    #[serde(default)]
    pub state: Option<DesignState>,
    /// Only designs whose newest open proposal is in this state.
    #[serde(default)]
    pub proposal: Option<ProposalState>,
    /// Only designs with this label.
    #[serde(default)]
    pub label: Option<String>,
    /// Only designs that the caller owns.
    #[serde(default)]
    pub mine: bool,
    /// Only designs whose review date has passed.
    #[serde(default)]
    pub overdue: bool,
    /// Only archived designs, which are otherwise hidden.
    #[serde(default)]
    pub archived: bool,
    /// The `next` cursor of the previous page.
    #[serde(default)]
    pub after: Option<String>,
}

/// The data of a design's page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct DesignPage {
    pub id: DesignId,
    /// The 12 in D-12.
    pub number: i32,
    pub title: String,
    pub state: DesignState,
    pub life: Lifecycle,
    pub standing: Standing,
    /// The person who created it, or took it over.
    pub owner: Person,
    /// The members who have asked to read it, if it is restricted and the caller can let them.
    pub asking: Vec<Asker>,
    /// The proposal that stands for it, if the caller was asked to take a look and has not yet.
    pub look: Option<crate::ids::ProposalId>,
    /// The newest accepted version, or 0 if there is none.
    pub version: i32,
    /// An archived design is hidden from lists and read-only.
    pub archived: bool,
    /// The caller's role in the team.
    pub role: Role,
    /// Whether it has a decision, in which case it can never be deleted.
    pub decided: bool,
    /// Whether it was imported with a byte order mark or line endings other than LF, so that there are two ways to export it.
    pub imported: bool,
    /// Set if it came with an archive.
    pub origin: Option<super::origin::Origin>,
    /// Sorted.
    pub labels: Vec<String>,
    /// Its checklist.
    pub kind: Option<DesignKind>,
    /// The team's checklists.
    pub checklists: Vec<ChecklistSummary>,
    pub policy: EffectivePolicy,
    /// The owners of its sections.
    pub owners: Vec<Owner>,
    /// Who can read it; `None` if it is not restricted.
    pub readers: Option<Vec<Reader>>,
    /// The newest 50 proposals, newest first. `list_proposals` returns the rest.
    pub proposals: Vec<ProposalSummary>,
    /// Up to 50 that name it: the open ones, and then the newest.
    pub pull_requests: Vec<crate::pull_request::PullRequest>,
}

/// A member or a group that can read a restricted design.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Reader {
    pub id: crate::ids::ReaderId,
    /// A person's name, or `@group`.
    pub name: String,
}

/// A member who has asked to read a restricted design.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Asker {
    pub account: crate::ids::AccountId,
    pub name: String,
    pub email: String,
}

/// An entry in a design's history.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct HistoryEntry {
    /// `None` if Quorum did it.
    pub who: Option<Person>,
    /// The sentence that follows the name: "renamed it from “A” to “B”".
    pub what: String,
    /// An in-app link to the subject of the entry.
    pub link: Option<String>,
    /// An in-app link to the timeline of the proposal concerned.
    pub timeline: Option<String>,
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
}

/// A design as shown in autocompletion and in the preview of a reference such as D-12.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct DesignCard {
    /// The 12 in D-12.
    pub number: i32,
    pub title: String,
    pub state: DesignState,
    /// The number and state of the newest open proposal.
    pub proposal: Option<(i32, ProposalState)>,
    /// That proposal's id and status.
    pub status: Option<(crate::ids::ProposalId, crate::status::Status)>,
    /// The person who created it.
    pub owner: Person,
    pub archived: bool,
    /// Set if it came with an archive.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub imported: Option<super::origin::ImportFacts>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub moved_to: Option<super::lifecycle::ForeignDesign>,
    /// Whether the gate is met, but an asked reviewer's verdict is still awaited. Pages then show In review instead of Ready.
    pub awaited: bool,
    pub stage: Stage,
    /// [`Standing::line`] as plain text. Empty for a restricted design.
    pub line: String,
}

/// A design whose text refers to another design.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Backlink {
    /// Its team's slug, if a move has put the two designs in different teams.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub team: Option<String>,
    /// The 12 in D-12.
    pub number: i32,
    pub title: String,
    /// Whether the reference is in its accepted text. Otherwise it is only in its newest open proposal.
    pub accepted: bool,
    pub standing: Standing,
}

/// A newly created design and its first proposal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewDesignIds {
    /// The 12 in D-12.
    pub number: i32,
    pub proposal: crate::ids::ProposalId,
    pub proposal_number: i32,
}
