//! Ranked search, and the earlier decisions that resemble a proposal.

use model::ids::ProposalId;
use model::search::{EarlierDecision, Incomplete, RelatedDesigns, SearchResults};
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::rest::Route::Get;
use crate::rest::{Answer, ToSchema, all, enums};
use crate::standing::brief::StandingItem;

operations! {
    /// Returns the six best results of up to 50 teams, ranked as one library. Skips a team that the caller cannot read.
    SearchTeams {
        /// Their slugs. Of equal results, that of the earlier team comes first.
        teams: Vec<String>,
        query: String,
        /// Whether to leave mistyped words as they are.
        #[serde(default)]
        exact: bool,
    } -> SearchResults, rpc: "/rpc/search/teams", typescript: true;

    /// Lists up to five other decided designs of the team that resemble a proposal's title and the first 300 words of its latest text,
    /// most alike first. Empty without a good match.
    #[derive(ToSchema)]
    ListRelatedDesigns {
        /// The proposal's id
        #[schema(value_type = Uuid)]
        proposal: ProposalId,
    } -> RelatedDesigns, rpc: "/rpc/search/related", continue_as: true, rest: {
        route: Get("/proposals/{id}/related"), id: "list_related_designs", tag: "proposals",
        summary: "List up to five decided designs that resemble a proposal, rejected ones too.",
        answer: Answer::json::<Self, RelatedList>(200, "The designs, each with its decision"),
    };
}

/// The decided designs that resemble a proposal.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RelatedList {
    /// Most alike first. Empty without a good match.
    pub items: Vec<RelatedItem>,
    /// Only if designs may be missing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub incomplete: Option<IncompleteSearch>,
}

impl From<RelatedDesigns> for RelatedList {
    fn from(RelatedDesigns { items, incomplete }: RelatedDesigns) -> Self {
        Self { items: all(items), incomplete: incomplete.map(Into::into) }
    }
}

/// Why a search may have missed designs.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct IncompleteSearch {
    #[schema(value_type = enums::IncompleteReasons, inline)]
    pub reason: String,
    /// Says in plain words what happened, and what to do.
    pub message: String,
}

impl From<Incomplete> for IncompleteSearch {
    fn from(Incomplete { reason, message }: Incomplete) -> Self {
        Self { reason: reason.as_str().into(), message }
    }
}

/// A decided design that resembles a proposal.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct RelatedItem {
    /// The design's number: 12 for D-12.
    pub number: i32,
    /// The design's title.
    pub title: String,
    pub standing: StandingItem,
    #[schema(value_type = enums::DesignStates, inline)]
    pub state: String,
    /// `rejected` or `deferred` if it was closed that way, otherwise null.
    pub closed_as: Option<String>,
    /// Its founding decision, or why it was rejected or deferred. Where none was written, the start of its text.
    pub decision: String,
    /// If it was amended: its current summary, or else what its newest amendment changed. No approval covers these words.
    pub today: Option<String>,
    /// When it was decided.
    #[serde(with = "time::serde::rfc3339")]
    pub decided: OffsetDateTime,
    /// The path of its page.
    pub link: String,
    /// How alike the two texts are, from 0 to 1.
    pub score: f64,
}

impl From<EarlierDecision> for RelatedItem {
    fn from(EarlierDecision { number, title, state, closed_as, decision, today, at, link, score, standing, .. }: EarlierDecision) -> Self {
        Self {
            number,
            title,
            standing: standing.into(),
            state: state.as_str().into(),
            closed_as: closed_as.map(|closed_as| closed_as.as_str().into()),
            decision,
            today,
            decided: at,
            link,
            score,
        }
    }
}
