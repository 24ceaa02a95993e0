//! Rules that turn a provider's groups into a team's members. They apply whenever someone signs in through the provider.

use model::ids::{AccountId, RuleId};
use model::rule::{NewRule, TeamRules};

operations! {
    /// Lists a team's rules. Role: admin.
    ListRules { team: String } -> TeamRules, rpc: "/rpc/rules/list";

    /// Adds a rule. Role: admin. Conflicts: `too-many-rules`.
    AddRule { team: String, rule: NewRule } -> (), rpc: "/rpc/rules/add";

    /// Removes a rule. Role: admin.
    RemoveRule { team: String, rule: RuleId } -> (), rpc: "/rpc/rules/remove";

    /// Lets the rules decide about a member from their next sign-in on. Role: admin.
    HandToRules { team: String, account: AccountId } -> (), rpc: "/rpc/rules/hand_over";
}
