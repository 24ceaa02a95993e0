//! What happens when somebody leaves: their work goes to a successor, and they can be erased.

use std::collections::BTreeMap;

use model::account::Person;
use model::hand_over::{ErasurePlan, Holdings};
use model::ids::AccountId;

/// The id of a successor for each team's slug. It can be empty, or [`model::hand_over::NOBODY`].
pub type Successors = BTreeMap<String, String>;

operations! {
    /// Lists what a member or a former member holds in a team. Role: admin.
    GetHoldings { team: String, account: AccountId } -> Holdings, rpc: "/rpc/hand_over/holdings";

    /// Lists the people who have left or are suspended, and still hold something in a team. Role: admin.
    ListLeavers { team: String } -> Vec<Person>, rpc: "/rpc/hand_over/leavers";

    /// Passes what somebody holds in a team to a successor, and takes them out of it if they leave. Role: admin. Conflicts: `last-admin`.
    HandOver {
        team: String,
        account: AccountId,
        /// A member's id, or empty for nobody.
        #[serde(default)]
        successor: String,
        #[serde(default)]
        leaves: bool,
    } -> (), rpc: "/rpc/hand_over/team";

    /// Makes the member with this name or address a design's owner. Role: admin, or an editor who owns it.
    SetDesignOwner { team: String, number: i32, email: String } -> (), rpc: "/rpc/designs/set_owner", continue_as: true;

    /// Lists what somebody holds in all teams. Operator only.
    ListHoldings { account: AccountId } -> Vec<Holdings>, rpc: "/rpc/hand_over/account";

    /// Suspends an account, and passes on what it holds. Operator only. Conflicts: `oneself`.
    SuspendAndHandOver { account: AccountId, #[serde(default)] successors: Successors } -> (), rpc: "/rpc/hand_over/suspend";

    /// Says what erasing somebody would leave behind. Operator only.
    PlanErasure { account: AccountId } -> ErasurePlan, rpc: "/rpc/hand_over/plan_erasure";

    /// Erases a person's name and address for good. `confirm` must be their address. Operator only. Conflicts: `oneself`, `last-admin`.
    ErasePerson { account: AccountId, confirm: String, #[serde(default)] successors: Successors } -> (), rpc: "/rpc/hand_over/erase";
}
