//! The gate: the requirements that a proposal must meet to merge, each with its state, the reason and who can meet it.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::approval::{
    AcceptedSnapshot, Coverage, CoverageInput, EditorialRevision, IneligibleReason, RevisionSnapshot, SubmittedVerdict, VerdictOutcome,
    carry_forward_source, compute_coverage, is_replaced, shows_every_change,
};
use super::practice::QuestionStatus;
use crate::account::Person;
use crate::conflict::ConflictFacts;
use crate::ids::AccountId;
use crate::owner::Owner;
use crate::policy::{ApprovalScope, Policy};
use crate::proposal::ProposalState;

mod approved;
mod architecture;
mod blocking;
mod comment_time;
mod need_details;
mod needs;
mod owners;
mod practices;
mod requirements;

pub use blocking::DismissedComment;
pub use comment_time::CommentTimeFacts;
pub use needs::Need;

/// The evaluated requirements of a proposal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Gate {
    /// In display order.
    pub requirements: Vec<Requirement>,
}

/// An evaluated requirement.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Requirement {
    pub name: RequirementName,
    pub state: RequirementStatus,
    /// A sentence or two that explain the state. For an overridden requirement, what was missing.
    pub why: String,
    /// Who can meet it, and how. Empty unless it is unmet.
    pub who: String,
    /// An admin's override for this revision, even if it is no longer needed.
    pub overridden: Option<Override>,
    /// The open blocking comments that an admin has taken off the gate, oldest dismissal first. Empty for other requirements.
    pub dismissed: Vec<DismissedComment>,
    /// When it will be met, if only time is missing.
    #[serde(with = "time::serde::rfc3339::option")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<String>"))]
    pub until: Option<OffsetDateTime>,
}

/// The state of a requirement.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum RequirementStatus {
    /// It blocks the merge.
    Unmet,
    /// It is not met, but an admin allowed the revision to merge anyway.
    Overridden,
    Met,
    /// The policy or the text does not require it.
    NotApplicable,
}

/// An admin's override of a requirement.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Override {
    pub by: Person,
    pub reason: String,
    #[serde(with = "time::serde::rfc3339")]
    #[cfg_attr(feature = "typescript", ts(as = "String"))]
    pub at: OffsetDateTime,
}

/// The requirements of a proposal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum RequirementName {
    /// It was sent for review and is neither merged nor closed.
    InReview,
    /// Enough non-authors approved the changes.
    Approved,
    /// Each owner approved the changes in their sections.
    OwnersApproved,
    /// There is no current request for changes.
    NoChangesRequested,
    /// No blocking thread is open.
    NoBlockingThread,
    /// Every architecture error is fixed or accepted.
    NoArchitectureError,
    /// The live text matches the newest revision.
    TextAsRevised,
    /// The proposal is based on the design's newest version, and its newest revision shows how it differs from that.
    BaseCurrent,
    /// Every high-risk question is met or not applicable.
    PracticesMet,
    /// An admin has named who wrote the text that browsers sent back after a restore from a backup. Listed only while it is unmet.
    AuthorsKnown,
    /// Every conflict with the accepted text is resolved, and a revision was sent since. Listed only while it is unmet.
    ConflictsResolved,
    /// The time for comments after the last approval has passed. Listed only if the policy has one.
    CommentTime,
}

impl RequirementName {
    /// The requirements that every gate lists, in display order.
    pub const ALL: [Self; 9] = [
        Self::InReview,
        Self::Approved,
        Self::OwnersApproved,
        Self::NoChangesRequested,
        Self::NoBlockingThread,
        Self::NoArchitectureError,
        Self::TextAsRevised,
        Self::BaseCurrent,
        Self::PracticesMet,
    ];

    /// Returns the value used in the database, forms and REST.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::InReview => "in_review",
            Self::Approved => "approved",
            Self::OwnersApproved => "owners_approved",
            Self::NoChangesRequested => "no_changes_requested",
            Self::NoBlockingThread => "no_blocking_thread",
            Self::NoArchitectureError => "no_architecture_error",
            Self::TextAsRevised => "text_as_revised",
            Self::BaseCurrent => "base_current",
            Self::PracticesMet => "practices_met",
            Self::AuthorsKnown => "authors_known",
            Self::ConflictsResolved => "conflicts_resolved",
            Self::CommentTime => "comment_time",
        }
    }

    /// Returns the label shown to users.
    pub fn title(self) -> &'static str {
        match self {
            Self::InReview => "In review",
            Self::Approved => "Approved",
            Self::OwnersApproved => "Approved by owners",
            Self::NoChangesRequested => "No changes requested",
            Self::NoBlockingThread => "No blocking comment open",
            Self::NoArchitectureError => "No error in the architecture",
            Self::TextAsRevised => "Text matches the latest revision",
            Self::BaseCurrent => "Up to date with the accepted text",
            Self::PracticesMet => "Checklist answered",
            Self::AuthorsKnown => "Authors known",
            Self::ConflictsResolved => "Conflicts resolved",
            Self::CommentTime => "Time for comments",
        }
    }

    /// Returns the label for when it is not met.
    pub fn unmet_title(self) -> &'static str {
        match self {
            Self::InReview => "Needs to be in review",
            Self::Approved => "Needs approval",
            Self::OwnersApproved => "Needs the owners’ approval",
            Self::NoChangesRequested => "Changes were requested",
            Self::NoBlockingThread => "A blocking comment is open",
            Self::NoArchitectureError => "The architecture has an error",
            Self::TextAsRevised => "Needs a revision with the latest edits",
            Self::BaseCurrent => "Needs the newest accepted text",
            Self::PracticesMet => "Needs answers to the checklist",
            Self::AuthorsKnown => "Needs its authors named",
            Self::ConflictsResolved => "Needs its conflicts resolved and sent",
            Self::CommentTime => "Needs time for comments",
        }
    }

    /// Returns whether an admin may override it. Only matters of opinion qualify, never that the merged text is the reviewed text.
    pub fn can_be_overridden(self) -> bool {
        !matches!(self, Self::InReview | Self::TextAsRevised | Self::BaseCurrent | Self::AuthorsKnown | Self::ConflictsResolved)
    }
}

impl std::str::FromStr for RequirementName {
    type Err = String;

    fn from_str(word: &str) -> Result<Self, String> {
        let mut names = Self::ALL.into_iter().chain([Self::AuthorsKnown, Self::ConflictsResolved, Self::CommentTime]);
        names.find(|name| name.as_str() == word).ok_or_else(|| format!("“{word}” is not a requirement"))
    }
}

/// Everything the gate depends on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GateFacts {
    pub policy: Policy,
    pub state: ProposalState,
    /// The version that the proposal became, if merged.
    pub merged_version: Option<i32>,
    /// Oldest first, ending with the newest revision; empty if never sent. Includes every revision whose approvals may still count.
    pub revisions: Vec<RevisionSnapshot>,
    /// The run of wording-only revisions at the end, oldest first.
    pub editorial: Vec<EditorialRevision>,
    /// The base versions of the revisions and the proposal. Needed only for approval by section and for section owners.
    pub accepted: Vec<AcceptedSnapshot>,
    pub owners: Vec<Owner>,
    /// All verdicts on all revisions, oldest first.
    pub verdicts: Vec<SubmittedVerdict>,
    /// The indexes of the verdicts that were given after the operator reset the reviewer's password.
    pub after_operator_reset: Vec<usize>,
    /// The same, after the operator linked a new sign-in to the reviewer's account.
    pub after_operator_link: Vec<usize>,
    /// The authors of the newest revision.
    pub authors: Vec<AccountId>,
    /// The people whose browsers sent back text after a restore from a backup, as long as its authors are unknown.
    pub returned_by: Vec<Person>,
    /// Set while text from a file has unknown authors, with the names that match no member.
    pub outsiders: Option<Vec<String>>,
    pub conflicts: ConflictFacts,
    /// `None` if the policy has no time for comments, or nothing was sent.
    pub comment_time: Option<CommentTimeFacts>,
    /// The reviewers that the newest revision is waiting for.
    pub awaited_reviewers: Vec<Person>,
    /// The people who started open blocking threads that are not dismissed, with the number of threads each.
    pub blocking: Vec<(Person, usize)>,
    /// The other open blocking threads, oldest dismissal first.
    pub dismissed: Vec<DismissedComment>,
    /// The design's practice questions; `None` if it has no kind.
    pub practices: Option<Vec<QuestionStatus>>,
    /// Labels of the newest revision's architecture errors that are neither fixed nor accepted; `None` if it has no architecture.
    pub architecture_errors: Option<Vec<String>>,
    /// Admins' overrides for the newest revision.
    pub overrides: Vec<(RequirementName, Override)>,
    /// Whether the committed text at the proposal's head matches the newest revision.
    pub text_as_revised: bool,
    /// The accepted version that the proposal is based on.
    pub base: i32,
    /// The design's newest accepted version.
    pub version: i32,
}

impl GateFacts {
    /// Returns the newest revision's number.
    pub fn newest_revision(&self) -> Option<i32> {
        self.revisions.last().map(|revision| revision.number)
    }

    /// Returns whether an account has written in the newest revision.
    pub fn is_author(&self, account: Option<AccountId>) -> bool {
        account.is_some_and(|account| self.authors.contains(&account))
    }

    /// Returns whether a version has reached the proposal since its newest revision, so that no approval of that revision can cover a merge.
    /// The way on is a new revision, even of the same text.
    pub fn is_revision_behind(&self) -> bool {
        self.revisions.last().is_some_and(|newest| newest.base < self.base) && !shows_every_change(self.coverage_input(self.policy.cover))
    }

    /// Returns the revision from which `account` can carry an approval forward to the newest revision.
    pub fn carry_forward_source(&self, account: AccountId) -> Option<i32> {
        carry_forward_source(&self.verdicts, &self.editorial, &self.authors, account)
            .filter(|from| !self.conflicts.outdates(*from) && !self.is_revision_behind())
    }

    /// Returns the parts of the newest revision that need approval, with their approvals.
    pub fn coverage(&self) -> Vec<Coverage<'_>> {
        self.coverage_with(self.policy.cover)
    }

    /// Returns the coverage by section under any policy. If the policy requires approval of the whole revision, only such approvals count.
    pub fn coverage_by_section(&self) -> Vec<Coverage<'_>> {
        let mut sections = self.coverage_with(ApprovalScope::BySection);
        if self.policy.cover == ApprovalScope::Whole {
            let whole: Vec<usize> = self.coverage().into_iter().flat_map(|whole| whole.by).collect();
            for section in &mut sections {
                section.by.clone_from(&whole);
            }
        }
        sections
    }

    /// Returns a sentence, with a leading space, for each approval that would count if its reviewer could review.
    fn ineligible_notes(&self) -> String {
        let mut sentences = Vec::new();
        for (index, submitted) in self.verdicts.iter().enumerate() {
            if let VerdictOutcome::Ineligible(why) = submitted.outcome
                && !is_replaced(&self.verdicts, index)
            {
                let name = &submitted.by.name;
                sentences.push(match why {
                    IneligibleReason::Machine => format!(" {name} is a machine account, and the merge rules do not count its approval."),
                    _ => format!(" {name} is now {}, so their approval does not count.", why.phrase()),
                });
            }
        }
        sentences.concat()
    }

    fn coverage_input(&self, scope: ApprovalScope) -> CoverageInput<'_> {
        let Self { revisions, accepted, authors, .. } = self;
        // Earlier releases merged a revision with an older base, and those approvals stay what they were.
        let merged = revisions.last().filter(|_| self.state == ProposalState::Merged && scope == ApprovalScope::Whole);
        CoverageInput { scope, revisions, accepted, base: merged.map_or(self.base, |merged| merged.base), authors }
    }

    fn coverage_with(&self, scope: ApprovalScope) -> Vec<Coverage<'_>> {
        let mut parts = compute_coverage(&self.verdicts, self.coverage_input(scope));
        for Coverage { by, outdated, .. } in &mut parts {
            outdated.extend(by.extract_if(.., |index| self.conflicts.outdates(self.verdicts[*index].revision)));
        }
        parts
    }
}

impl Gate {
    /// Evaluates every requirement and applies the overrides.
    pub fn evaluate(facts: &GateFacts) -> Self {
        let evaluated = [
            requirements::in_review(facts),
            approved::approved(facts),
            owners::owners_approved(facts),
            requirements::no_changes_requested(facts),
            blocking::no_blocking_thread(facts),
            architecture::no_architecture_error(facts),
            requirements::text_as_revised(facts),
            requirements::base_current(facts),
            practices::practices_met(facts),
        ];
        let evaluated = requirements::authors_known(facts).into_iter().chain(requirements::conflicts_resolved(facts)).chain(evaluated);
        let evaluated = evaluated.chain(comment_time::comment_time(facts));
        Self { requirements: evaluated.map(|requirement| requirement.with_override(facts)).collect() }
    }

    /// Returns whether nothing blocks the merge.
    pub fn is_met(&self) -> bool {
        self.requirements.iter().all(Requirement::passes)
    }

    /// Returns the reasons of all unmet requirements as one paragraph, for the error of a refused merge.
    pub fn unmet_reasons(&self) -> String {
        let unmet = self.requirements.iter().filter(|requirement| !requirement.passes());
        unmet.map(|requirement| requirement.why.as_str()).collect::<Vec<_>>().join(" ")
    }
}

impl Requirement {
    /// Returns whether it allows the merge.
    pub fn passes(&self) -> bool {
        self.state != RequirementStatus::Unmet
    }

    /// Applies an admin's override, if there is one.
    fn with_override(mut self, facts: &GateFacts) -> Self {
        let entry = facts.overrides.iter().find(|(name, _)| *name == self.name && name.can_be_overridden());
        self.overridden = entry.map(|(_, entry)| entry.clone()).or(self.overridden);
        if self.overridden.is_some() && self.state == RequirementStatus::Unmet {
            self.state = RequirementStatus::Overridden;
            self.who.clear();
        }
        self
    }
}

#[cfg(test)]
mod tests;
