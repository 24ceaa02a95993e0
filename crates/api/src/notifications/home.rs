//! Home, and the actions in its rows.

use model::home::Home;
use model::ids::ProposalId;

use self::answers::HomeList;
use crate::rest::Route::Get;
use crate::rest::{Answer, ToSchema};

pub mod answers;

operations! {
    /// Returns the caller's Home.
    #[derive(ToSchema)]
    GetHome {
        /// Lists every open proposal of the caller's teams, not only those that they write, review, watch or own.
        #[serde(default)]
        all_teams: bool,
        /// How many rows of each kind to look for: 20 to 640.
        #[serde(default)]
        rows: u32,
    } -> Home, rpc: "/rpc/home/get", rest: {
        route: Get("/home"), id: "get_home", tag: "proposals",
        summary: "List what needs you, is ready, is stuck, waits or was decided.",
        answer: Answer::json::<Self, HomeList>(200, "The rows of Home"),
    };

    /// Ends the caller's turn in a proposal, or undoes that.
    SetTurnDone { proposal: ProposalId, done: bool } -> (), rpc: "/rpc/home/done";

    /// Reminds the people whom a proposal waits for. Role: commenter. Conflicts: `not-in-review`, `nobody-to-nudge`, `nudged-today`.
    Nudge { proposal: ProposalId } -> (), rpc: "/rpc/home/nudge";
}
