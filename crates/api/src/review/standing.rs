//! What holds today for a design, and retiring its risks.

use model::decision::Standing;
use model::design::DesignState;
use model::ids::RiskId;
use model::lifecycle::Lifecycle;
use serde::{Deserialize, Serialize};

use self::answers::DesignStanding;
use crate::rest::Route::{Get, Post};
use crate::rest::{Answer, ToSchema};

pub mod answers;

/// A design's decisions, with the state that says whether they still apply.
#[derive(Clone, Serialize, Deserialize)]
pub struct StandingAndState {
    pub standing: Standing,
    pub title: String,
    pub state: DesignState,
    /// The reason that was given for the latest change of state.
    pub state_reason: Option<String>,
    pub lifecycle: Lifecycle,
    pub archived: bool,
}

operations! {
    /// Adds up a design's decisions: the first, the risks and follow-ups of every merge, and the amendments.
    GetStanding { team: String, number: i32 } -> Standing, rpc: "/rpc/designs/standing", continue_as: true;

    /// [`GetStanding`], and the design's state.
    #[derive(ToSchema)]
    DescribeStanding {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
    } -> StandingAndState, rest: {
        route: Get("/teams/{slug}/designs/{number}/standing"), id: "get_standing", tag: "decisions",
        summary: "Get what holds today: a design's state, first decision, risks, follow-ups and amendments.",
        answer: Answer::json::<Self, DesignStanding>(200, "What holds today"),
    };

    /// Records that a risk no longer applies, and resolves its thread. The decision stays as it is. Role: editor. Conflicts: `retired`.
    #[derive(ToSchema)]
    #[schema(as = Retiring, description = "Why a risk no longer applies.")]
    RetireRisk {
        /// The team's slug
        team: String,
        /// 12 for design D-12
        number: i32,
        /// The risk's id
        #[schema(value_type = Uuid)]
        risk: RiskId,
        /// Plain text of at most 500 characters.
        reason: String,
    } -> (), rpc: "/rpc/designs/retire_risk", continue_as: true, rest: {
        route: Post("/teams/{slug}/designs/{number}/risks/{risk}/retire"), id: "retire_risk", tag: "decisions",
        summary: "Record that a risk no longer applies. This cannot be undone.",
        conflicts: Some("`retired`: somebody has retired it already; `archived`"),
    };

    /// Says what holds after the newest amendment, whose merge did not say. Role: editor. Conflicts: `base-moved`, `summarised`.
    UpdateSummary { team: String, number: i32, version: i32, words: String } -> (), rpc: "/rpc/designs/update_summary", continue_as: true,
        limit: LongForm;
}
