//! The bodies of the REST answers about members, groups, labels and rules. Clients rely on them, so fields may only be added.

use model::group::Group;
use model::label::Label;
use model::owner::Owner;
use model::page::Page;
use model::policy::Policy;
use model::team::{Member, Team};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::rest::{PersonRef, ToSchema, all};

/// What a merge needs.
#[derive(Serialize, Deserialize, ToSchema)]
#[expect(clippy::struct_excessive_bools, reason = "each is a rule of its own")]
pub struct MergeRules {
    /// How many people who are no authors must approve.
    pub approvals: u8,
    /// What an approval covers: `whole` or `by_section`.
    pub cover: String,
    /// Whether a request for changes blocks the merge.
    pub changes_block: bool,
    /// Whether an open blocking thread does.
    pub threads_block: bool,
    /// Whether an architecture error does.
    pub architecture: bool,
    /// Whether the owners of changed sections must approve.
    pub owners: bool,
    /// The days between the last approval and the merge.
    pub comment_days: u8,
    /// Whether approvals count only from a browser.
    pub browser_approvals: bool,
    /// Whether a machine account's approval counts.
    pub machine_approvals: bool,
}

impl From<Policy> for MergeRules {
    fn from(policy: Policy) -> Self {
        let Policy { approvals, changes_block, threads_block, owners, architecture, .. } = policy;
        let (cover, comment_days) = (policy.cover.as_str().into(), policy.comment_days.unwrap_or_default());
        Self {
            approvals,
            cover,
            changes_block,
            threads_block,
            architecture,
            owners,
            comment_days,
            browser_approvals: policy.needs_browser(),
            machine_approvals: policy.machine_approvals,
        }
    }
}

impl From<Team> for MergeRules {
    fn from(team: Team) -> Self {
        team.policy.into()
    }
}

/// One page of members.
#[derive(Serialize, ToSchema)]
pub struct MemberList {
    /// By name.
    items: Vec<MemberItem>,
    /// Pass it as `after` to get the next page. Null on the last page.
    next: Option<String>,
}

impl From<Page<Member>> for MemberList {
    fn from(Page { items, next }: Page<Member>) -> Self {
        Self { items: all(items), next }
    }
}

#[derive(Serialize, ToSchema)]
pub struct MemberItem {
    id: Uuid,
    name: String,
    email: String,
    /// `viewer`, `commenter`, `editor` or `admin`.
    role: &'static str,
    suspended: bool,
}

impl From<Member> for MemberItem {
    fn from(Member { account, name, email, role, suspended, .. }: Member) -> Self {
        Self { id: account.0, name, email, role: role.as_str(), suspended }
    }
}

/// A team's groups.
#[derive(Serialize, ToSchema)]
pub struct GroupList {
    items: Vec<GroupItem>,
}

impl From<Vec<Group>> for GroupList {
    fn from(groups: Vec<Group>) -> Self {
        Self { items: groups.into_iter().map(|Group { name, members, .. }| GroupItem { name, members: all(members) }).collect() }
    }
}

#[derive(Serialize, ToSchema)]
pub struct GroupItem {
    /// Without its `@`.
    name: String,
    members: Vec<PersonRef>,
}

/// The labels that have rules or owners.
#[derive(Serialize, ToSchema)]
pub struct LabelList {
    items: Vec<LabelItem>,
}

impl From<Vec<Label>> for LabelList {
    fn from(labels: Vec<Label>) -> Self {
        let item = |Label { name, policy, owners }| LabelItem { name, rules: Option::map(policy, MergeRules::from), owners: all(owners) };
        Self { items: labels.into_iter().map(item).collect() }
    }
}

#[derive(Serialize, ToSchema)]
pub struct LabelItem {
    name: String,
    /// Null if the team's rules apply.
    rules: Option<MergeRules>,
    owners: Vec<OwnerItem>,
}

/// Somebody who must approve changes.
#[derive(Serialize, Deserialize, ToSchema)]
pub struct OwnerItem {
    /// A person's name, or a group's with its `@`.
    pub name: String,
    /// A section's heading, or a label with its `#`.
    pub of: String,
}

impl From<Owner> for OwnerItem {
    fn from(Owner { name, heading, .. }: Owner) -> Self {
        Self { name, of: heading }
    }
}
