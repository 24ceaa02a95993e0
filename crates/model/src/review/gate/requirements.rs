//! The gate's simpler requirements, and the constructors that all requirements share.

use super::{GateFacts, Requirement, RequirementName, RequirementStatus};
use crate::approval::current_verdicts;
use crate::conflict::describe_open;
use crate::proposal::ProposalState;
use crate::review::Verdict;
use crate::sentence::{join_with_others, list_names};

const NOTHING_ACCEPTED: &str = "The design has no accepted text yet.";
const UP_TO_DATE: &str = "It is based on the latest accepted text.";

/// Rewords a requirement that an older decision has stored, because the record itself never changes.
pub(super) fn reword_stored(requirement: &mut Requirement) {
    let Requirement { name, why, who, .. } = requirement;
    match name {
        RequirementName::NoBlockingThread => {
            *why = why.replace("blocking thread", "blocking comment").replace("blocking point", "blocking comment");
            *who = who.replace("a thread", "a comment").replace("a point", "a comment");
        }
        RequirementName::BaseCurrent if why.starts_with("It is based on") => *why = UP_TO_DATE.into(),
        RequirementName::BaseCurrent if why.starts_with("The design has no") => *why = NOTHING_ACCEPTED.into(),
        RequirementName::PracticesMet if why.starts_with("No questions are asked") => *why = "This design has no checklist.".into(),
        _ => {}
    }
}

pub(super) fn met(name: RequirementName, why: impl Into<String>) -> Requirement {
    let state = RequirementStatus::Met;
    Requirement { name, state, why: why.into(), who: String::new(), overridden: None, dismissed: Vec::new(), until: None }
}

pub(super) fn not_applicable(name: RequirementName, why: impl Into<String>) -> Requirement {
    Requirement { state: RequirementStatus::NotApplicable, ..met(name, why) }
}

/// Returns an unmet requirement. `who` says who can meet it.
pub(super) fn unmet(name: RequirementName, why: impl Into<String>, who: impl Into<String>) -> Requirement {
    Requirement { state: RequirementStatus::Unmet, who: who.into(), ..met(name, why) }
}

/// Checks that the proposal was sent for review and is neither merged nor closed.
pub(super) fn in_review(facts: &GateFacts) -> Requirement {
    let name = RequirementName::InReview;
    match (facts.state, facts.newest_revision()) {
        (ProposalState::InReview, Some(newest)) => met(name, format!("Revision {newest} is in review.")),
        (ProposalState::InReview | ProposalState::Draft, _) => {
            unmet(name, "It has not been sent for review.", "An editor can send it for review.")
        }
        (ProposalState::Merged, _) => unmet(name, "It is already merged.", "A merged text cannot be changed."),
        (ProposalState::Closed, _) => unmet(name, "It is closed.", "An editor can reopen it."),
    }
}

/// Returns the unmet requirement if text has no known authors, because any approval might then be an author's.
pub(super) fn authors_known(facts: &GateFacts) -> Option<Requirement> {
    let who = "An admin can name its authors, whose approvals then do not count.";
    let browsers = match facts.returned_by.len() {
        0 => return facts.outsiders.as_deref().map(|names| unmet(RequirementName::AuthorsKnown, describe_outsiders(names), who)),
        1 => "browser",
        _ => "browsers",
    };
    let why = format!(
        "Quorum was restored from a backup, and the {browsers} of {} sent back text that the backup lacked. Anyone may have written it.",
        list_names(&facts.returned_by)
    );
    Some(unmet(RequirementName::AuthorsKnown, why, who))
}

fn describe_outsiders(names: &[String]) -> String {
    if names.is_empty() {
        return "Its text came from a file whose authors are not known.".into();
    }
    let listed = join_with_others(names.iter().take(5).cloned().collect(), names.len().saturating_sub(5));
    format!("Its text came from a file by {listed}, who matched no member’s confirmed e-mail address at that time.")
}

/// Returns the unmet requirement while a conflict is open, and after that until a new revision is sent.
pub(super) fn conflicts_resolved(facts: &GateFacts) -> Option<Requirement> {
    let name = RequirementName::ConflictsResolved;
    if facts.conflicts.open > 0 {
        let who = "An editor can keep this proposal's words, take the accepted ones, or write the passage anew.";
        return Some(unmet(name, describe_open(facts.conflicts.open), who));
    }
    let newest = facts.newest_revision().filter(|newest| facts.conflicts.outdates(*newest))?;
    let why = format!("A conflict was resolved after revision {newest} was sent.");
    Some(unmet(name, why, "An editor can send a new revision, which needs new approvals."))
}

/// Checks that no revision has a current request for changes.
pub(super) fn no_changes_requested(facts: &GateFacts) -> Requirement {
    let name = RequirementName::NoChangesRequested;
    let requests: Vec<_> = current_verdicts(&facts.verdicts).filter(|submitted| submitted.verdict == Verdict::RequestChanges).collect();
    if requests.is_empty() {
        return met(name, "There are no open requests for changes.");
    }
    let reviewers = list_names(requests.iter().map(|submitted| &submitted.by));
    let mut numbers: Vec<i32> = requests.iter().map(|submitted| submitted.revision).collect();
    numbers.sort_unstable();
    numbers.dedup();
    let on = match numbers[..] {
        [one] => format!("revision {one}"),
        _ => "several revisions".into(),
    };
    if !facts.policy.changes_block {
        let why = format!("{reviewers} requested changes on {on}. Under the current rules, this does not block the merge.");
        return not_applicable(name, why);
    }
    let who = format!("{reviewers} can approve, or withdraw the request. An admin can dismiss it with a reason.");
    unmet(name, format!("{reviewers} requested changes on {on}."), who)
}

/// Checks that the live text and title match the newest revision, so that the approved text is the text that merges.
pub(super) fn text_as_revised(facts: &GateFacts) -> Requirement {
    let name = RequirementName::TextAsRevised;
    match facts.newest_revision() {
        None => unmet(name, "There is no revision to compare the text with.", "An editor can send it for review."),
        Some(newest) if facts.text_as_revised => met(name, format!("The text matches revision {newest}.")),
        Some(newest) => unmet(
            name,
            format!("The text or the title has changed since revision {newest}."),
            if facts.is_revision_behind() {
                "An editor can send a new revision.".into()
            } else {
                format!("An editor can send a new revision or restore revision {newest}.")
            },
        ),
    }
}

/// Checks that the proposal includes the design's newest accepted version, and that its reviewers can see how it differs from that.
pub(super) fn base_current(facts: &GateFacts) -> Requirement {
    let name = RequirementName::BaseCurrent;
    // Edits and conflicts already ask for a new revision, in requirements that nobody can override either.
    let unchanged = facts.newest_revision().filter(|newest| facts.text_as_revised && !facts.conflicts.outdates(*newest));
    match (facts.merged_version, facts.base, facts.version) {
        (Some(1), ..) => met(name, "It was merged."),
        (Some(version), ..) => met(name, format!("It was merged as amendment v{version}.")),
        (None, 0, 0) => met(name, NOTHING_ACCEPTED),
        (None, base, version) if base == version => match unchanged.filter(|_| facts.is_revision_behind()) {
            Some(newest) => unmet(
                name,
                format!("Amendment v{version} was merged after revision {newest} was sent."),
                "An editor can send a new revision, even with the same text.",
            ),
            None => met(name, UP_TO_DATE),
        },
        (None, _, version) => unmet(
            name,
            format!("Amendment v{version} was merged in the meantime and is not in this proposal yet."),
            "Quorum will add it automatically. An editor can then send a new revision.",
        ),
    }
}
