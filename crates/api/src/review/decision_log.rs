//! The decisions across the caller's teams.

use model::decision_log::{DecisionFilter, DecisionList, LogEntry};
use model::page::Page;

use crate::designs::record::DecisionLog;
use crate::rest::Route::Get;
use crate::rest::{Answer, ToSchema};

operations! {
    /// Lists the merges and the rejected and deferred designs, newest first, 50 per page.
    #[derive(ToSchema)]
    GetDecisionLog {
        /// The `next` value of the previous page.
        after: Option<String>,
    } -> Page<LogEntry>, rest: {
        route: Get("/decisions"), id: "list_team_decisions", tag: "decisions",
        summary: "List the decisions of the token's team, newest first, 50 per page.",
        answer: Answer::json::<Self, DecisionLog>(200, "One page"),
    };

    /// Lists the same decisions as their page shows them, 50 at a time. An imported one stands at its own date.
    #[derive(Default)]
    ListDecisionRows {
        /// A team's slug. Without it, all of the caller's teams.
        team: Option<String>,
        /// Words that must all be in a decision's title, summary, number or author, or in the reason for its design's end.
        #[serde(default)]
        search: String,
        status: Option<DecisionFilter>,
        after: Option<String>,
    } -> DecisionList, rpc: "/rpc/decision_log/rows", continue_as: true;
}
