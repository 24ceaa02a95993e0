//! "Approved by owners": whether each owner of a section that would change approved that, and the sentences that say who has not.

use super::requirements::{met, not_applicable, unmet};
use super::{Facts, Requirement, RequirementName};
use crate::model::approval::Covered;
use crate::model::owner::Owner;
use crate::model::sentence::and_others;

/// How many owners a sentence names before it counts the rest.
const NAMED: usize = 4;

/// An approval of each owner for everything that changes in their section; a group's from any of its members.
pub(super) fn owners_approved(facts: &Facts) -> Requirement {
    let name = RequirementName::OwnersApproved;
    let changed = if facts.owners.is_empty() { Vec::new() } else { facts.sections() };
    let theirs = |owner: &Owner| changed.iter().filter(|changed| owner.owns(changed.place)).collect::<Vec<_>>();
    let concerned: Vec<&Owner> = facts.owners.iter().filter(|owner| !theirs(owner).is_empty()).collect();
    if concerned.is_empty() {
        return not_applicable(name, "It changes no section that somebody owns.");
    }
    if !facts.policy.owners {
        return not_applicable(name, format!("It changes sections of {}. Here that does not need their approval.", names(&concerned)));
    }
    let approved = |owner: &Owner| theirs(owner).into_iter().all(|changed| approves(facts, owner, changed));
    let lacking: Vec<&Owner> = concerned.iter().copied().filter(|owner| !approved(owner)).collect();
    if lacking.is_empty() {
        return met(name, format!("{} approved what changes in their sections.", names(&concerned)));
    }
    let sections = listed(lacking.iter().map(|owner| format!("“{}” by {}", owner.heading, owner.name)));
    unmet(name, format!("Not approved yet: {sections}.{}", facts.barred()), who_can_approve(facts, &lacking))
}

/// Whether somebody who can speak for the owner approved it. That authors cannot is seen to where approvals are counted.
fn approves(facts: &Facts, owner: &Owner, changed: &Covered<'_>) -> bool {
    let givers = changed.by.iter().filter_map(|&index| facts.given[index].by.id);
    givers.into_iter().any(|giver| owner.accounts.contains(&giver))
}

/// Those who lack, but for whom everybody has written in it, or nobody is there: then only an admin can help.
fn who_can_approve(facts: &Facts, lacking: &[&Owner]) -> String {
    let able = |owner: &&Owner| owner.accounts.iter().any(|account| !facts.authors.contains(account));
    let (able, barred): (Vec<&Owner>, Vec<&Owner>) = lacking.iter().copied().partition(able);
    let mut sentences = Vec::new();
    if !able.is_empty() {
        sentences.push(format!("{} can approve it.", names(&able)));
    }
    if !barred.is_empty() {
        let barred = names(&barred);
        sentences.push(format!("Nobody who has not written in it can for {barred}: an admin can name another owner, or override this."));
    }
    sentences.join(" ")
}

/// Whose sections they are, each once.
fn names(owners: &[&Owner]) -> String {
    let mut names: Vec<String> = owners.iter().map(|owner| owner.name.clone()).collect();
    names.sort_unstable();
    names.dedup();
    listed(names.into_iter())
}

fn listed(all: impl ExactSizeIterator<Item = String>) -> String {
    let others = all.len().saturating_sub(NAMED);
    and_others(all.take(NAMED).collect(), others)
}
