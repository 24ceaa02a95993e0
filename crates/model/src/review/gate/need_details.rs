//! The second line of a thing that is left: why it is needed, short enough for one line of the checks.

use super::architecture::without_rule_ids;
use super::needs::{Approver, counted};
use super::owners::pending_owners;
use super::{GateFacts, RequirementName};
use crate::account::Person;
use crate::approval::current_verdicts;
use crate::ids::AccountId;
use crate::owner::Owner;
use crate::sentence::{join_with_others, list_names};

/// `blocking` are the blocking comments that have a row of their own, counted by starter.
pub(super) fn detail(name: RequirementName, facts: &GateFacts, me: AccountId, blocking: &[(Person, usize)]) -> String {
    let newest = facts.newest_revision().unwrap_or_default();
    match name {
        RequirementName::InReview => "Nobody can approve a draft.".into(),
        RequirementName::AuthorsKnown => "Authors cannot approve, so Quorum must know who they are.".into(),
        RequirementName::BaseCurrent if facts.base < facts.version => {
            format!("Quorum is adding amendment v{} to this proposal.", facts.version)
        }
        RequirementName::BaseCurrent => format!("Amendment v{} was merged after revision {newest}.", facts.version),
        RequirementName::ConflictsResolved if facts.conflicts.open > 0 => "The accepted text has changed there too.".into(),
        RequirementName::ConflictsResolved => format!("A conflict was resolved after revision {newest}."),
        RequirementName::TextAsRevised => format!("The text or title has changed since revision {newest}."),
        RequirementName::Approved | RequirementName::OwnersApproved | RequirementName::NoChangesRequested => who_approves(facts),
        RequirementName::NoBlockingThread if blocking.iter().all(|(by, _)| by.id == Some(me)) => "Resolve what has been answered.".into(),
        RequirementName::NoBlockingThread => format!("Started by {}.", list_names(blocking.iter().map(|(by, _)| by))),
        RequirementName::NoArchitectureError => {
            format!("{}.", first_and_others(facts.architecture_errors.iter().flatten().map(|error| without_rule_ids(error))))
        }
        RequirementName::PracticesMet => {
            let open = facts.practices.iter().flatten().filter(|one| one.blocker().is_some());
            first_and_others(open.map(|one| format!("“{}”", one.question.asks)))
        }
        RequirementName::CommentTime if facts.comment_time_end().is_some() => "Anyone can still object until then.".into(),
        RequirementName::CommentTime => "The time starts when no approval is missing.".into(),
    }
}

/// Says why this person or group has to approve. `blocking` counts the blocking comments that go with their request for changes.
pub(super) fn detail_of_approver(one: &Approver<'_>, facts: &GateFacts, me: AccountId, blocking: usize) -> String {
    let subject = if one.account == Some(me) { "You" } else { "They" };
    if one.requirement == RequirementName::NoChangesRequested {
        let revision = current_verdicts(&facts.verdicts).find(|given| given.by.id == one.account).map_or(0, |given| given.revision);
        return match blocking {
            0 => format!("{subject} requested changes on revision {revision}."),
            count => format!("{subject} requested changes, with {}.", counted(count, "blocking comment")),
        };
    }
    let mut owners = pending_owners(facts, &facts.coverage_by_section());
    owners.retain(|owner| owner.name == one.name);
    let owned = |owner: &&Owner| if owner.label { format!("designs with {}", owner.heading) } else { format!("“{}”", owner.heading) };
    let is_able = owners.iter().flat_map(|owner| &owner.accounts).any(|account| !facts.authors.contains(account));
    format!("{subject} own {}{}.", first_and_others(owners.iter().map(owned)), if is_able { "" } else { ", but cannot approve this" })
}

fn who_approves(facts: &GateFacts) -> String {
    let reviewers = facts.verdicts.iter().map(|given| &given.by);
    match list_names(reviewers.filter(|by| by.id.is_some_and(|account| facts.carry_forward_source(account).is_some()))) {
        nobody if nobody.is_empty() => "From anyone who has not written in it.".into(),
        names => format!("{names} can carry their approval forward."),
    }
}

fn first_and_others(mut all: impl Iterator<Item = String>) -> String {
    let first = Vec::from_iter(all.next());
    join_with_others(first, all.count())
}
