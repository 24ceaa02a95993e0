//! What a merge still needs, in a few words each, as one person reads it.

use serde::{Deserialize, Serialize};

use super::approved::missing_approvals;
use super::comment_time::describe_wait;
use super::need_details::{detail, detail_of_approver};
use super::owners::pending_owners;
use super::{Gate, GateFacts, RequirementName};
use crate::account::Person;
use crate::approval::current_verdicts;
use crate::ids::AccountId;
use crate::proposal::ProposalState;
use crate::review::Verdict;

/// What changes the text comes first, because it asks for new approvals.
const ORDER: [RequirementName; 11] = [
    RequirementName::AuthorsKnown,
    RequirementName::BaseCurrent,
    RequirementName::ConflictsResolved,
    RequirementName::TextAsRevised,
    RequirementName::NoChangesRequested,
    RequirementName::Approved,
    RequirementName::NoBlockingThread,
    RequirementName::OwnersApproved,
    RequirementName::NoArchitectureError,
    RequirementName::PracticesMet,
    RequirementName::CommentTime,
];

/// One thing that is left before the merge. An approval that would meet several requirements is one thing.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Need {
    pub requirement: RequirementName,
    /// "Approval by @security".
    pub words: String,
    /// One short line: "They own “Storage”."
    pub detail: String,
}

/// A person or group whose own approval is needed.
pub(super) struct Approver<'a> {
    pub requirement: RequirementName,
    /// `None` for a group.
    pub account: Option<AccountId>,
    pub name: &'a str,
}

impl Approver<'_> {
    /// Returns whether this is the person, and is named for a request for changes.
    fn is_objector(&self, person: &Person) -> bool {
        self.requirement == RequirementName::NoChangesRequested && self.account.is_some() && self.account == person.id
    }
}

impl Gate {
    /// Returns one line for each thing that is missing. `is_author` says whether `me` has opened the proposal or written in it.
    pub fn needs(&self, facts: &GateFacts, me: AccountId, is_author: bool) -> Vec<(RequirementName, String)> {
        self.things_left(facts, me, is_author).into_iter().map(|need| (need.requirement, need.words)).collect()
    }

    /// Returns the same things as [`Self::needs`], each with its detail.
    pub fn things_left(&self, facts: &GateFacts, me: AccountId, is_author: bool) -> Vec<Need> {
        let named = self.named_approvers(facts);
        // The blocking comments of somebody who has requested changes are part of that person's row.
        let blocking = if self.lacks(RequirementName::NoBlockingThread) { facts.blocking.as_slice() } else { &[] };
        let (joined, apart): (Vec<_>, Vec<_>) = blocking.iter().cloned().partition(|(by, _)| named.iter().any(|one| one.is_objector(by)));
        let need = |requirement, words| Need { requirement, words, detail: detail(requirement, facts, me, &apart) };
        match facts.state {
            ProposalState::Draft => return vec![need(RequirementName::InReview, "Send it for review".into())],
            ProposalState::Merged | ProposalState::Closed => return Vec::new(),
            ProposalState::InReview => {}
        }
        let approval = |one: &Approver<'_>| {
            let comments = joined.iter().find(|(by, _)| one.is_objector(by)).map_or(0, |(_, count)| *count);
            Need {
                requirement: one.requirement,
                words: describe_approver(one, &named, me),
                detail: detail_of_approver(one, facts, me, comments),
            }
        };
        let lines = |name: RequirementName| match name {
            RequirementName::NoChangesRequested | RequirementName::OwnersApproved => {
                named.iter().filter(|one| one.requirement == name).map(approval).collect()
            }
            RequirementName::Approved => Vec::from_iter(other_approvals(facts, &named).map(|words| need(name, words))),
            RequirementName::NoBlockingThread if apart.is_empty() => Vec::new(),
            RequirementName::NoBlockingThread => vec![need(name, describe_blocking(&apart, me))],
            // Sending the edits is the revision that a resolved conflict needs.
            RequirementName::ConflictsResolved if facts.conflicts.open == 0 && self.lacks(RequirementName::TextAsRevised) => Vec::new(),
            _ => vec![need(name, describe(name, facts, is_author))],
        };
        ORDER.into_iter().filter(|name| self.lacks(*name)).flat_map(lines).collect()
    }

    fn lacks(&self, name: RequirementName) -> bool {
        self.requirements.iter().any(|requirement| requirement.name == name && !requirement.passes())
    }

    /// Returns those who requested changes, then the owners who have not approved, each once.
    fn named_approvers<'a>(&self, facts: &'a GateFacts) -> Vec<Approver<'a>> {
        let objectors = current_verdicts(&facts.verdicts).filter(|submitted| submitted.verdict == Verdict::RequestChanges);
        let objectors =
            objectors.map(|one| Approver { requirement: RequirementName::NoChangesRequested, account: one.by.id, name: &one.by.name });
        let owners = if facts.owners.is_empty() { Vec::new() } else { pending_owners(facts, &facts.coverage_by_section()) };
        let owners = owners.into_iter().map(|owner| {
            let account = owner.accounts.first().copied().filter(|_| !owner.name.starts_with('@'));
            Approver { requirement: RequirementName::OwnersApproved, account, name: &owner.name }
        });
        let mut named: Vec<Approver<'a>> = Vec::new();
        for one in objectors.chain(owners).filter(|one| self.lacks(one.requirement)) {
            if named.iter().all(|other| (other.account, other.name) != (one.account, one.name)) {
                named.push(one);
            }
        }
        named
    }
}

/// Uses the first name, unless two of the named share it.
fn describe_approver(one: &Approver<'_>, named: &[Approver<'_>], me: AccountId) -> String {
    if one.account == Some(me) {
        return "Your approval".into();
    }
    let first = one.name.split(' ').next().unwrap_or_default();
    let is_clear = named.iter().filter(|other| other.name.split(' ').next() == Some(first)).count() == 1;
    format!("Approval by {}", if is_clear { first } else { one.name })
}

/// Counts the approvals that are still missing once the named people have given theirs.
fn other_approvals(facts: &GateFacts, named: &[Approver<'_>]) -> Option<String> {
    let counting = named.iter().filter(|one| one.account.is_some() && !facts.is_author(one.account)).count();
    let missing = missing_approvals(facts).saturating_sub(counting);
    let more = if missing < usize::from(facts.policy.approvals) { "more " } else { "" };
    match missing {
        0 => None,
        1 => Some(format!("One {more}approval")),
        _ => Some(format!("{missing} {more}approvals")),
    }
}

pub(super) fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

fn describe_blocking(blocking: &[(Person, usize)], me: AccountId) -> String {
    match blocking {
        [(by, 1)] if by.id == Some(me) => "Your blocking comment".into(),
        [(by, count)] if by.id == Some(me) => format!("Your {count} blocking comments"),
        all => counted(all.iter().map(|(_, count)| count).sum(), "blocking comment"),
    }
}

fn describe(name: RequirementName, facts: &GateFacts, is_author: bool) -> String {
    match name {
        RequirementName::AuthorsKnown => "An admin to name the authors".into(),
        RequirementName::BaseCurrent if facts.base < facts.version => "The newest accepted text".into(),
        RequirementName::BaseCurrent | RequirementName::ConflictsResolved => match facts.conflicts.open {
            0 if is_author => "Send a new revision".into(),
            0 => "A new revision".into(),
            1 => "1 conflict".into(),
            open => format!("{open} conflicts"),
        },
        RequirementName::TextAsRevised if is_author => "Send your edits".into(),
        RequirementName::TextAsRevised => "A revision with the latest edits".into(),
        RequirementName::NoArchitectureError => counted(facts.architecture_errors.as_ref().map_or(0, Vec::len), "architecture error"),
        RequirementName::PracticesMet => {
            counted(facts.practices.iter().flatten().filter(|question| question.blocker().is_some()).count(), "checklist answer")
        }
        RequirementName::CommentTime => describe_wait(facts),
        _ => name.unmet_title().into(),
    }
}
