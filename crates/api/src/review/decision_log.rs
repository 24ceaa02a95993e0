//! The decisions across the caller's teams.

use model::decision_log::{DecisionChart, LogEntry};
use model::page::Page;
use utoipa::ToSchema;

use crate::designs::record::DecisionLog;
use crate::rest::Answer;
use crate::rest::Route::Get;

operations! {
    /// Lists the merges and the rejected and deferred designs, newest first, 50 per page.
    #[derive(ToSchema)]
    GetDecisionLog {
        /// The `next` value of the previous page.
        after: Option<String>,
    } -> Page<LogEntry>, rpc: "/rpc/decision_log/list", rest: {
        route: Get("/decisions"), id: "list_team_decisions", tag: "decisions",
        summary: "List the decisions of the token's team, newest first, 50 per page.",
        answer: Answer::json::<Self, DecisionLog>(200, "One page"),
    };

    /// Counts and draws the same decisions for each of the last twelve weeks.
    GetDecisionChart {} -> DecisionChart, rpc: "/rpc/decision_log/chart";
}
