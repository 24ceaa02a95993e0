//! Rules that turn a provider's groups into a team's members.

use serde::{Deserialize, Serialize};

use super::role::Role;
use crate::ids::RuleId;
use crate::sign_in::ProviderLink;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Rule {
    pub id: RuleId,
    /// The provider's name.
    pub provider: String,
    /// One of the provider's groups, or `*` for everybody.
    pub value: String,
    pub role: Role,
    /// The name of the team's group that matching people also join.
    pub group: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NewRule {
    /// The provider's slug.
    pub provider: String,
    pub value: String,
    pub role: Role,
    /// A group's name, or empty.
    pub group: String,
}

/// A team's rules, and what a new one can refer to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TeamRules {
    pub rules: Vec<Rule>,
    pub providers: Vec<ProviderLink>,
    pub groups: Vec<String>,
    pub misses: Vec<RuleMiss>,
}

/// A rule whose group the provider has sent for nobody, or also sends in other capitals. It names no person and no other group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RuleMiss {
    pub rule: RuleId,
    /// The same name as the provider writes it, unless the team has a rule for that too.
    pub sent_as: Option<String>,
}
