//! The "Approved" requirement: whether enough people approved the changes, and the sentences that explain it.

use std::collections::BTreeSet;

use super::requirements::{met, not_applicable, unmet};
use super::{GateFacts, Requirement, RequirementName};
use crate::account::Person;
use crate::approval::{ChangeLocation, Coverage, SubmittedVerdict, current_verdicts, is_current};
use crate::policy::ApprovalScope;
use crate::review::Verdict;
use crate::sentence::{join_with_others, list_names};

/// The number of sections that a sentence lists before "and N others".
const MAX_LISTED: usize = 4;

/// Checks that every part has as many approvals as the policy requires.
pub(super) fn approved(facts: &GateFacts) -> Requirement {
    let name = RequirementName::Approved;
    let Some(newest) = facts.newest_revision() else {
        return unmet(name, "There is no revision to approve yet.", "An editor can send it for review.");
    };
    let covered = facts.coverage();
    if covered.is_empty() {
        return not_applicable(name, format!("Revision {newest} is the same as the accepted text."));
    }
    let needed = usize::from(facts.policy.approvals);
    let unapproved: Vec<&Coverage<'_>> =
        covered.iter().filter(|covered| distinct_reviewers(facts, covered.by.iter().copied()).len() < needed).collect();
    let mark = mark_after(facts, &facts.after_operator_reset, "reset their password")
        + &mark_after(facts, &facts.after_operator_link, "linked a new sign-in to their account");
    if unapproved.is_empty() {
        return met(
            name,
            format!("{} approved {}.{mark}", list_names(approvers(facts, &covered)), describe_approved(facts, &covered, newest)),
        );
    }
    unmet(
        name,
        explain_unapproved(facts, &covered, &unapproved, newest) + &facts.ineligible_notes() + &mark,
        who_can_approve(facts, &unapproved),
    )
}

/// Returns how many approvals the part with the fewest still needs.
pub(super) fn missing_approvals(facts: &GateFacts) -> usize {
    let fewest = facts.coverage().iter().map(|covered| distinct_reviewers(facts, covered.by.iter().copied()).len()).min();
    fewest.map_or(0, |given| usize::from(facts.policy.approvals).saturating_sub(given))
}

/// Names the approvals that the operator could have given in someone else's name.
fn mark_after(facts: &GateFacts, verdicts: &[usize], act: &str) -> String {
    let is_approval = |index: &usize| facts.verdicts[*index].verdict == Verdict::Approve && is_current(&facts.verdicts, *index);
    let people = distinct_reviewers(facts, verdicts.iter().copied().filter(is_approval));
    if people.is_empty() { String::new() } else { format!(" {} approved after the operator {act}.", list_names(people)) }
}

/// Returns the distinct reviewers of the verdicts at these indexes.
fn distinct_reviewers(facts: &GateFacts, submitted: impl IntoIterator<Item = usize>) -> Vec<&Person> {
    let mut people: Vec<&Person> = Vec::new();
    for index in submitted {
        let by = &facts.verdicts[index].by;
        if !people.iter().any(|one| one.id == by.id) {
            people.push(by);
        }
    }
    people
}

/// Returns everyone whose approval covers at least one part, in order of approval.
fn approvers<'a>(facts: &'a GateFacts, covered: &[Coverage<'_>]) -> Vec<&'a Person> {
    distinct_reviewers(facts, covered.iter().flat_map(|covered| covered.by.iter().copied()).collect::<BTreeSet<usize>>())
}

/// Returns whether the person's approval covers this part.
fn approves(facts: &GateFacts, person: &Person, covered: &Coverage<'_>) -> bool {
    covered.by.iter().any(|&index| facts.verdicts[index].by.id == person.id)
}

/// Describes what was approved: "revision 2".
fn describe_approved(facts: &GateFacts, covered: &[Coverage<'_>], newest: i32) -> String {
    let on: BTreeSet<i32> = covered.iter().flat_map(|covered| &covered.by).map(|&index| facts.verdicts[index].revision).collect();
    match (facts.policy.cover, on.first()) {
        (ApprovalScope::Whole, Some(identical)) if !on.contains(&newest) => {
            format!("revision {identical}, which is identical to revision {newest}")
        }
        (ApprovalScope::BySection, Some(older)) if *older != newest => format!("all changes in revision {newest}"),
        _ => format!("revision {newest}"),
    }
}

/// Explains why the revision is not approved, naming the approvals that come closest.
fn explain_unapproved(facts: &GateFacts, covered: &[Coverage<'_>], unapproved: &[&Coverage<'_>], newest: i32) -> String {
    let needed = usize::from(facts.policy.approvals);
    let all = if needed == 1 { String::new() } else { format!(" {needed} approvals are needed.") };
    let (approvers, outdated) = (approvers(facts, covered), last_outdated(facts, unapproved));
    if approvers.is_empty() && outdated.is_none() {
        return format!("{}{all}", explain_no_approvals(facts, newest));
    }
    if facts.policy.cover == ApprovalScope::BySection {
        let need = if unapproved.len() == 1 { "needs" } else { "need" };
        let older = outdated.map_or_else(String::new, |(reviewers, _)| format!(" {reviewers} approved an earlier revision."));
        return format!("In revision {newest}, {} still {need} approval.{all}{older}", list_parts(unapproved));
    }
    let more = match needed.saturating_sub(approvers.len()) {
        1 => "1 more approval is needed".to_owned(),
        more => format!("{more} more approvals are needed"),
    };
    match outdated {
        Some((reviewers, number)) if approvers.is_empty() && facts.conflicts.outdates(number) => {
            format!("{reviewers} approved revision {number}, but an approval does not outlast a conflict.{all}")
        }
        Some((reviewers, number)) if facts.is_revision_behind() => {
            format!("{reviewers} approved revision {number}, but the accepted text has changed since.{all}")
        }
        Some((reviewers, number)) if approvers.is_empty() => {
            format!("{reviewers} approved revision {number}, but it has changed since. Revision {newest} is not approved yet.{all}")
        }
        Some((reviewers, number)) => {
            format!(
                "{} approved revision {newest}. {more}. {reviewers} approved revision {number}, before it changed.",
                list_names(approvers)
            )
        }
        None => format!("{} approved revision {newest}. {more}.", list_names(approvers)),
    }
}

/// Explains that no approval counts, and mentions any approvals by authors.
fn explain_no_approvals(facts: &GateFacts, newest: i32) -> String {
    let approvals = current_verdicts(&facts.verdicts).filter(|submitted| submitted.verdict == Verdict::Approve);
    let authors: Vec<&Person> = approvals.map(|submitted| &submitted.by).filter(|by| facts.is_author(by.id)).collect();
    if authors.is_empty() && !facts.ineligible_notes().is_empty() {
        format!("Revision {newest} is not approved.")
    } else if authors.is_empty() {
        format!("Nobody has approved revision {newest} yet.")
    } else {
        format!("Only {} approved it, and an author's approval does not count.", list_names(authors))
    }
}

/// Returns the names behind outdated approvals of the unapproved parts, and the newest revision that any of them approved.
///
/// If the policy requires approval of the whole revision, only the approvers of that revision are named.
fn last_outdated(facts: &GateFacts, unapproved: &[&Coverage<'_>]) -> Option<(String, i32)> {
    // Deduplicated, because one approval can be outdated for hundreds of sections.
    let outdated: BTreeSet<usize> = unapproved
        .iter()
        .flat_map(|covered| covered.outdated.iter().copied().filter(|&index| !approves(facts, &facts.verdicts[index].by, covered)))
        .collect();
    let outdated: Vec<&SubmittedVerdict> = outdated.into_iter().map(|index| &facts.verdicts[index]).collect();
    let number = outdated.iter().map(|submitted| submitted.revision).max()?;
    let listed = outdated.iter().filter(|submitted| facts.policy.cover == ApprovalScope::BySection || submitted.revision == number);
    Some((list_names(listed.map(|submitted| &submitted.by)), number))
}

/// Lists the parts that need approval.
fn list_parts(unapproved: &[&Coverage<'_>]) -> String {
    let named = unapproved.iter().take(MAX_LISTED).map(|covered| match covered.location {
        ChangeLocation::Whole => "the text".into(),
        ChangeLocation::Title => "the title".into(),
        ChangeLocation::Section(path, _) => {
            let heading = path.last().map_or_else(|| "the opening text".to_owned(), |heading| format!("“{heading}”"));
            if covered.removed { format!("the removal of {heading}") } else { heading }
        }
    });
    join_with_others(named.collect(), unapproved.len().saturating_sub(MAX_LISTED))
}

/// Says who can approve: people who can carry an approval forward, then requested reviewers who have not approved, or else anyone eligible.
fn who_can_approve(facts: &GateFacts, unapproved: &[&Coverage<'_>]) -> String {
    if facts.is_revision_behind() {
        return "An editor must send a new revision first.".into();
    }
    let done = |person: &Person| unapproved.iter().all(|covered| approves(facts, person, covered));
    let carries = |person: &Person| !done(person) && person.id.is_some_and(|account| facts.carry_forward_source(account).is_some());
    let forward: Vec<&Person> = distinct_reviewers(facts, 0..facts.verdicts.len()).into_iter().filter(|person| carries(person)).collect();
    let requested: Vec<&Person> =
        facts.awaited_reviewers.iter().filter(|person| !facts.is_author(person.id) && !done(person) && !forward.contains(person)).collect();
    let who = match requested.len() {
        0 => "Anyone who may comment and has not written in this text can approve it.".into(),
        1 => {
            format!("{} was asked to review. Anyone else who has not written in this text can also approve it.", list_names(requested))
        }
        _ => {
            format!("{} were asked to review. Anyone else who has not written in this text can also approve it.", list_names(requested))
        }
    };
    if forward.is_empty() {
        return who;
    }
    format!("Only the wording has changed, so {} can carry their approval forward. {who}", list_names(forward))
}
