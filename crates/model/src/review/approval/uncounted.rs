//! The approvals that stand but do not count, and why. Every place that shows an approval takes this from the gate.

use serde::{Deserialize, Serialize};

use super::{IneligibleReason, VerdictOutcome, is_replaced};
use crate::account::Person;
use crate::gate::GateFacts;
use crate::ids::AccountId;
use crate::review::{Review, ReviewStatus, Verdict};
use crate::sentence::list_names;

/// Why an approval does not count for the newest revision, or not for all of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Uncounted {
    Author,
    Ineligible(IneligibleReason),
    TextChanged,
    AcceptedTextChanged,
    /// It still counts for the other sections.
    SectionsChanged,
}

impl Uncounted {
    /// Returns whether the approval counts for nothing.
    pub fn is_total(self) -> bool {
        self != Self::SectionsChanged
    }

    /// Returns the words that follow "Bo’s approval".
    pub fn phrase(self) -> String {
        let reason = match self {
            Self::SectionsChanged => return "counts only for the sections that have not changed since".into(),
            Self::Author => "it is by an author",
            Self::Ineligible(IneligibleReason::Machine) => "it is by a machine account",
            Self::Ineligible(IneligibleReason::Token) => "it was not given in a browser",
            Self::Ineligible(why) => &format!("the reviewer is {} now", why.phrase()),
            Self::TextChanged => "the text has changed since",
            Self::AcceptedTextChanged => "the accepted text has changed since",
        };
        format!("does not count: {reason}")
    }

    /// Returns the sentence that stands under the approval.
    pub fn note(self) -> String {
        format!("This approval {}.", self.phrase())
    }
}

/// An approval that does not count in full.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct UncountedApproval {
    /// Its place among all verdicts, oldest first.
    pub index: usize,
    pub by: AccountId,
    pub revision: i32,
    pub why: Uncounted,
}

impl GateFacts {
    /// Leaves out the approvals that were replaced, withdrawn or dismissed, and those of people who have left. Oldest first.
    pub fn uncounted_approvals(&self) -> Vec<UncountedApproval> {
        let parts = self.coverage();
        let approvals = self.verdicts.iter().enumerate().filter(|(_, one)| one.verdict == Verdict::Approve);
        let uncounted = approvals.filter(|(index, _)| !is_replaced(&self.verdicts, *index)).filter_map(|(index, one)| {
            let covered = parts.iter().filter(|part| part.by.contains(&index)).count();
            let why = match one.outcome {
                VerdictOutcome::Withdrawn | VerdictOutcome::Dismissed | VerdictOutcome::ReviewerLeft => return None,
                _ if self.is_author(one.by.id) => Uncounted::Author,
                VerdictOutcome::Ineligible(why) => Uncounted::Ineligible(why),
                VerdictOutcome::Active if covered == parts.len() => return None,
                VerdictOutcome::Active if covered > 0 => Uncounted::SectionsChanged,
                VerdictOutcome::Active if self.newest_revision() == Some(one.revision) || self.conflicts.outdates(one.revision) => {
                    Uncounted::AcceptedTextChanged
                }
                VerdictOutcome::Active => Uncounted::TextChanged,
            };
            Some(UncountedApproval { index, by: one.by.id?, revision: one.revision, why })
        });
        uncounted.collect()
    }
}

/// Returns "Approved by Bo. Cy’s approval does not count: the text has changed since." The reviews are newest first.
pub fn say_approvals(reviews: &[Review]) -> String {
    let approvals = || reviews.iter().rev().filter(|review| review.verdict == Verdict::Approve);
    let counted = approvals().filter(|review| review.standing == ReviewStatus::Stands && review.uncounted.is_none());
    let approvers: Vec<&Person> = counted.map(|review| &review.by).collect();
    let approved = (!approvers.is_empty()).then(|| format!("Approved by {}.", list_names(approvers.iter().copied())));
    let others = approvals().filter(|review| approvers.iter().all(|approver| approver.id != review.by.id));
    let uncounted = others.filter_map(|review| Some(format!("{}’s approval {}.", review.by.name, review.uncounted?.phrase())));
    approved.into_iter().chain(uncounted).reduce(|all, next| format!("{all} {next}")).unwrap_or_else(|| "Nobody has approved.".into())
}
