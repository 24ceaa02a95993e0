//! The "Approved by owners" requirement: the owner of each changed section must approve it.

use super::requirements::{met, not_applicable, unmet};
use super::{GateFacts, Requirement, RequirementName};
use crate::approval::Coverage;
use crate::owner::{Owner, owned_changes};
use crate::sentence::join_with_others;

/// The number of owners that a sentence lists before "and N others".
const MAX_LISTED: usize = 4;

/// Checks that each owner approved every change in their sections. Any member can approve for a group.
pub(super) fn owners_approved(facts: &GateFacts) -> Requirement {
    let name = RequirementName::OwnersApproved;
    let changed = if facts.owners.is_empty() { Vec::new() } else { facts.coverage_by_section() };
    let affected: Vec<&Owner> = owned_changes(&facts.owners, &changed).into_iter().map(|(owner, _)| owner).collect();
    if affected.is_empty() {
        return not_applicable(name, "None of the changed sections has an owner.");
    }
    if !facts.policy.owners {
        let owners = owner_names(&affected);
        return not_applicable(name, format!("It changes sections owned by {owners}. The current rules do not require their approval."));
    }
    let pending = pending_owners(facts, &changed);
    if pending.is_empty() {
        return met(name, format!("{} approved the changes in their sections.", owner_names(&affected)));
    }
    let sections = join_list(pending.iter().map(|owner| format!("“{}” (owned by {})", owner.heading, owner.name)));
    unmet(name, format!("Not approved yet: {sections}.{}", facts.ineligible_notes()), who_can_approve(facts, &pending))
}

/// Returns the owners who have not approved all changes in their sections.
pub(super) fn pending_owners<'a>(facts: &'a GateFacts, changed: &[Coverage<'_>]) -> Vec<&'a Owner> {
    let owned = owned_changes(&facts.owners, changed).into_iter();
    owned.filter(|(owner, changes)| !changes.iter().all(|changed| approves(facts, owner, changed))).map(|(owner, _)| owner).collect()
}

/// Returns whether someone who can act for the owner approved the change. Authors' approvals are already excluded from the coverage.
fn approves(facts: &GateFacts, owner: &Owner, changed: &Coverage<'_>) -> bool {
    let approvers = changed.by.iter().filter_map(|&index| facts.verdicts[index].by.id);
    approvers.into_iter().any(|approver| owner.accounts.contains(&approver))
}

/// Says which owners can still approve, and why the others cannot. Only an admin can unblock those.
fn who_can_approve(facts: &GateFacts, pending: &[&Owner]) -> String {
    let able = |owner: &&Owner| owner.accounts.iter().any(|account| !facts.authors.contains(account));
    let (able, unable): (Vec<&Owner>, Vec<&Owner>) = pending.iter().copied().partition(able);
    let mut sentences = Vec::new();
    if !able.is_empty() {
        sentences.push(format!("{} can approve it.", owner_names(&able)));
    }
    let (vacant, authors): (Vec<&Owner>, Vec<&Owner>) = unable.iter().copied().partition(|owner| owner.accounts.is_empty());
    let (groups, people): (Vec<&Owner>, Vec<&Owner>) = authors.into_iter().partition(|owner| owner.name.starts_with('@'));
    if !groups.is_empty() {
        sentences.push(format!("Everyone in {} has written in this text, so none of them can approve it.", owner_names(&groups)));
    }
    if !people.is_empty() {
        sentences.push(format!("{} wrote in this text and cannot approve it.", owner_names(&people)));
    }
    if !vacant.is_empty() {
        sentences.push(format!("No one can approve for {} right now.", owner_names(&vacant)));
    }
    if !unable.is_empty() {
        sentences.push("An admin can name another owner or override this.".into());
    }
    sentences.join(" ")
}

/// Lists the owners' names without duplicates.
fn owner_names(owners: &[&Owner]) -> String {
    let mut names: Vec<String> = owners.iter().map(|owner| owner.name.clone()).collect();
    names.sort_unstable();
    names.dedup();
    join_list(names.into_iter())
}

fn join_list(all: impl ExactSizeIterator<Item = String>) -> String {
    let others = all.len().saturating_sub(MAX_LISTED);
    join_with_others(all.take(MAX_LISTED).collect(), others)
}
