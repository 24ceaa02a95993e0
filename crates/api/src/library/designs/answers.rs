//! The bodies of the REST answers. Clients rely on them, so fields may only be added.

use model::design::DesignSummary;
use model::ids::ProposalId;
use model::lifecycle::{Clearance, PendingProposal};
use model::page::Page;
use model::proposal::ProposalSummary;
use model::search::{Correction, Incomplete, SearchHit, SearchResult, SearchResults};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;
use uuid::Uuid;

use super::imported::ImportedDesign;
use crate::rest::{ToSchema, all, enums};
use crate::reviews::answers::GateState;
use crate::search::IncompleteSearch;
use crate::standing::brief::StandingItem;

/// What listing a team's designs in REST comes to.
#[derive(Clone, Serialize, Deserialize)]
pub enum DesignListing {
    Listed(Page<DesignSummary>),
    /// The designs that have every word.
    Matched(Page<DesignSummary>, Option<Incomplete>),
    /// One row for each design.
    Ranked(SearchResults),
}

/// One page of designs.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct DesignList {
    /// Most recently changed first, or best match first when searching.
    pub items: Vec<DesignItem>,
    /// Pass it as `after` to get the next page. Null on the last page.
    pub next: Option<String>,
    /// With `query`: the number of designs on all pages.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub total: Option<u32>,
    /// With `query`: the words that were replaced, because nothing that you can read has them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub corrections: Option<Vec<CorrectedWord>>,
    /// Only if a search may have missed designs.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub incomplete: Option<IncompleteSearch>,
}

impl From<DesignListing> for DesignList {
    fn from(listing: DesignListing) -> Self {
        match listing {
            DesignListing::Listed(Page { items, next }) => {
                Self { items: all(items), next, total: None, corrections: None, incomplete: None }
            }
            DesignListing::Matched(page, incomplete) => {
                Self { incomplete: incomplete.map(Into::into), ..DesignListing::Listed(page).into() }
            }
            DesignListing::Ranked(SearchResults { items, total, corrections, next, incomplete, .. }) => {
                let item = |SearchResult { design, decision, today, missing, .. }| DesignItem {
                    decision,
                    today,
                    missing: Some(missing),
                    ..design.into()
                };
                let correction = |Correction { typed, used }| CorrectedWord { typed, used };
                let corrections = Some(corrections.into_iter().map(correction).collect());
                Self {
                    items: items.into_iter().map(item).collect(),
                    next,
                    total: Some(total),
                    corrections,
                    incomplete: incomplete.map(Into::into),
                }
            }
        }
    }
}

/// A mistyped word of a query.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct CorrectedWord {
    /// The word as it was typed.
    pub typed: String,
    /// The word that was searched for in its place.
    pub used: String,
}

impl From<DesignSummary> for DesignItem {
    fn from(summary: DesignSummary) -> Self {
        Self {
            number: summary.number,
            title: summary.title,
            standing: summary.standing.into(),
            state: summary.state.as_str().into(),
            closed_as: summary.closed_as.map(|closed_as| closed_as.as_str().into()),
            closed: summary.state == model::design::DesignState::Proposed && summary.proposal.is_none(),
            owner: summary.owner.name,
            open_threads: summary.open_threads,
            labels: summary.labels,
            archived: summary.archived,
            overdue: summary.overdue,
            changed: summary.changed,
            hits: summary.hits.into_iter().map(DesignHit::from).collect(),
            imported: summary.imported.map(Into::into),
            decision: None,
            today: None,
            missing: None,
        }
    }
}

/// A design in a list.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct DesignItem {
    /// The design's number: 12 for D-12.
    pub number: i32,
    /// The design's title.
    pub title: String,
    pub standing: StandingItem,
    #[schema(value_type = enums::DesignStates, inline)]
    pub state: String,
    /// `rejected` or `deferred` if nothing is accepted or open and a proposal was closed that way, otherwise null.
    pub closed_as: Option<String>,
    /// Whether it is still `proposed` but has no open proposal, as after a rejection.
    pub closed: bool,
    /// The owner's name.
    pub owner: String,
    /// The number of open threads.
    pub open_threads: u32,
    /// The design's labels, in order.
    pub labels: Vec<String>,
    /// Whether it is archived and hidden from lists.
    pub archived: bool,
    /// Whether its re-check date has passed.
    pub overdue: bool,
    /// When it last changed.
    #[serde(with = "time::serde::rfc3339")]
    pub changed: OffsetDateTime,
    /// When searching, the places that have the words: its title or else its text, a decision, and a thread. Otherwise empty.
    pub hits: Vec<DesignHit>,
    /// Only for a design that came with an archive.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub imported: Option<ImportedDesign>,
    /// With `query`: its founding decision, or why it was rejected or deferred, if somebody wrote that.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub decision: Option<String>,
    /// With `query`, if it was amended: its current summary, or else what its newest amendment changed. No approval covers these words.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub today: Option<String>,
    /// With `query`: the words that it lacks.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub missing: Option<Vec<String>>,
}

/// A place in a design that has the words of a search.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct DesignHit {
    #[schema(value_type = enums::HitKinds, inline)]
    pub kind: String,
    /// The words in their context, as escaped HTML whose only element is `<mark>`.
    pub snippet: String,
    /// The path of the page that opens at this place.
    pub link: String,
}

impl From<SearchHit> for DesignHit {
    fn from(SearchHit { kind, snippet, link }: SearchHit) -> Self {
        Self { kind: kind.as_str().into(), snippet, link }
    }
}

// The client also stores this in checkouts, so a new field needs a default.
/// A proposal's id and number.
#[derive(Clone, Copy, Serialize, Deserialize, ToSchema)]
pub struct ProposalRef {
    /// The proposal's id, also used for its socket at `/sync/{id}`.
    pub id: Uuid,
    /// The number within its design: 1 for P-1.
    pub number: i32,
}

impl From<(ProposalId, i32)> for ProposalRef {
    fn from((id, number): (ProposalId, i32)) -> Self {
        Self { id: id.0, number }
    }
}

/// A newly created design.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct CreatedDesign {
    /// The design's number: 12 for D-12.
    pub number: i32,
    /// Its first proposal, which holds the live text.
    pub proposal: ProposalRef,
    /// Possible problems in the text. It was imported anyway.
    pub warnings: Vec<String>,
    /// Present if it was created restricted.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub restricted: bool,
}

/// One page of proposals.
#[derive(Serialize, ToSchema)]
pub struct ProposalList {
    /// Newest first.
    items: Vec<ProposalItem>,
    /// Pass it as `after` to get the next page. Null on the last page.
    next: Option<String>,
}

impl From<Page<ProposalSummary>> for ProposalList {
    fn from(page: Page<ProposalSummary>) -> Self {
        let item = |ProposalSummary { id, number, title, why, state, closed_as, by, created, revision, .. }| ProposalItem {
            id: id.0,
            number,
            title,
            why,
            state: state.as_str().into(),
            closed_as: closed_as.map(|closed_as| closed_as.as_str().into()),
            by: by.name,
            created,
            revision,
        };
        Self { items: page.items.into_iter().map(item).collect(), next: page.next }
    }
}

/// A proposal in a list.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct ProposalItem {
    /// The id to use in `/proposals/{id}` and `/sync/{id}`.
    pub id: Uuid,
    /// The number within its design: 2 for P-2.
    pub number: i32,
    /// The proposal's title.
    pub title: String,
    /// The reason for the change.
    pub why: String,
    #[schema(value_type = enums::ProposalStates, inline)]
    pub state: String,
    /// `rejected` or `deferred` if it was closed that way, otherwise null.
    pub closed_as: Option<String>,
    /// Who opened it.
    pub by: String,
    /// When it was opened.
    #[serde(with = "time::serde::rfc3339")]
    pub created: OffsetDateTime,
    /// The latest revision, to use in a review or merge. 0 if it was never sent for review.
    pub revision: i32,
}

/// Whether code that depends on a design may proceed.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct DesignGate {
    /// The design's number: 12 for D-12.
    pub number: i32,
    /// The design's title.
    pub title: String,
    /// True if the design has an accepted text, is not superseded, withdrawn or archived, and its re-check date has not passed.
    /// A named version must also be the accepted one, and a named proposal must be merged.
    /// A design that was moved passes while the new design does.
    pub passes: bool,
    /// The reason, as a sentence.
    pub why: String,
    #[schema(value_type = enums::DesignStates, inline)]
    pub state: String,
    /// `rejected` or `deferred` if nothing is accepted or open and a proposal was closed that way, otherwise null.
    pub closed_as: Option<String>,
    /// The latest accepted version, or 0 if there is none.
    pub version: i32,
    /// Whether an import accepted that version, so that it has no votes.
    pub imported: bool,
    /// The date by which it should be reviewed again, in the team's time zone.
    pub review_by: Option<String>,
    /// The number of the design that replaced it.
    pub successor: Option<i32>,
    /// Open proposals to change it, newest first. Only one that the request names affects `passes`.
    pub proposals: Vec<OpenProposal>,
}

impl From<Clearance> for DesignGate {
    fn from(design: Clearance) -> Self {
        let (passes, why) = (design.blocker().is_none(), design.why());
        let Clearance { number, title, state, lifecycle, version, imported, closed_as, proposals, .. } = design;
        let open = |PendingProposal { id, number, title, state, gate }: PendingProposal| OpenProposal {
            id: id.0,
            number,
            title,
            state: state.as_str().into(),
            gate: gate.into(),
        };
        Self {
            passes,
            why,
            number,
            title,
            state: state.as_str().into(),
            closed_as: closed_as.map(|closed_as| closed_as.as_str().into()),
            version,
            imported,
            review_by: lifecycle.review_by,
            successor: lifecycle.successor.map(|successor| successor.number),
            proposals: proposals.into_iter().map(open).collect(),
        }
    }
}

/// A proposal that is not merged yet.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct OpenProposal {
    /// The id to use in `/proposals/{id}` and `/sync/{id}`.
    pub id: Uuid,
    /// The number within its design: 2 for P-2.
    pub number: i32,
    /// The proposal's title.
    pub title: String,
    #[schema(value_type = enums::ProposalStates, inline)]
    pub state: String,
    /// The requirements it must meet to merge.
    pub gate: GateState,
}
