//! What the next step depends on. Lists load it for many proposals at once, so it holds only a summary of the gate.

use time::Duration;

use crate::account::{Caller, Person};
use crate::approval::{SubmittedVerdict, UncountedApproval};
use crate::gate::{Gate, RequirementName};
use crate::ids::AccountId;

/// A review in which nobody has taken a turn for this long is stuck. A weekend is shorter.
pub const STUCK_AFTER: Duration = Duration::days(3);

/// An open proposal, as one person may know it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent of each other")]
pub struct StepFacts {
    pub viewer: Viewer,
    /// The newest revision, or 0 for a draft.
    pub revision: i32,
    /// The lowest number that the next revision may have.
    pub revision_floor: i32,
    /// The opener and then the writers, as far as they can still edit it.
    pub authors: Vec<Person>,
    /// If no author is left, the design's owner, or else the team's admins.
    pub stand_ins: Vec<Person>,
    /// Whether the live text or the title differs from the newest revision.
    pub is_edited: bool,
    /// Whether a version was accepted or a conflict was resolved after the newest revision was sent.
    pub is_outdated: bool,
    pub conflicts: usize,
    /// `None` if the newest revision meets the gate.
    pub obstacle: Option<Obstacle>,
    /// All verdicts on all revisions, oldest first.
    pub verdicts: Vec<GivenVerdict>,
    /// The approvals that the gate does not count in full.
    pub uncounted: Vec<UncountedApproval>,
    pub points: Vec<OpenPoints>,
    /// The first few awaited reviewers. The viewer is among them if they are awaited.
    pub awaited: Vec<Person>,
    /// How many more there are.
    pub more_awaited: usize,
    /// The group that the only awaited reviewer was asked for.
    pub awaited_for: Option<String>,
    /// Whether the due date has passed.
    pub is_overdue: bool,
    /// Whether nobody has taken a turn for [`STUCK_AFTER`].
    pub is_stuck: bool,
    /// How many invited people will be asked to review when they join.
    pub invited: usize,
    /// Whether the viewer sees unsent answers that the authors share.
    pub has_shared_answers: bool,
}

impl StepFacts {
    /// A token neither sees nor sends other authors' answers.
    #[must_use]
    pub fn seen_by(self, caller: &Caller) -> Self {
        Self { has_shared_answers: self.has_shared_answers && caller.token.is_none(), ..self }
    }

    /// Returns the people who take the authors' steps.
    pub(super) fn drivers(&self) -> &[Person] {
        if self.authors.is_empty() { &self.stand_ins } else { &self.authors }
    }

    /// Returns whether the proposal waits for a review, whatever the gate says. Once the review is late, the authors choose.
    pub(super) fn waits_for_review(&self) -> bool {
        !self.awaited.is_empty() && !self.is_overdue && !self.is_stuck
    }

    /// Returns whether the viewer sees an unsent answer to these points.
    pub(super) fn is_drafted(&self, points: &OpenPoints) -> bool {
        points.has_own_answer || (points.has_shared_answer && self.has_shared_answers)
    }

    pub(super) fn has_answers(&self) -> bool {
        self.viewer.has_answers || self.has_shared_answers
    }

    /// Stands for the invited reviewers, whose addresses only admins may know.
    pub(super) fn invited_reviewers(&self) -> Option<Person> {
        let name = match self.invited {
            0 => return None,
            1 => "an invited person".to_owned(),
            count => format!("{count} invited people"),
        };
        Some(Person { id: None, name, via: None })
    }
}

/// The person who is shown the step. Only they know of their drafts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Viewer {
    pub account: AccountId,
    pub may_edit: bool,
    /// How many drafts their review would publish.
    pub drafts: usize,
    /// Whether they have drafted Done or Won't do.
    pub has_answers: bool,
}

/// A verdict, with what has happened to its reviewer's points since.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GivenVerdict {
    pub submitted: SubmittedVerdict,
    /// Whether one of those points was answered or resolved after it.
    pub is_answered: bool,
    /// Whether its reviewer can still review.
    pub can_review: bool,
}

/// Unresolved points that are in the same state. Follow-ups are left out, because they are for after the merge.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent of each other")]
pub struct OpenPoints {
    /// Who started them; `None` if that person cannot take a turn, like a guest or a former member.
    pub by: Option<Person>,
    pub assignee: Option<Person>,
    pub is_answered: bool,
    pub is_blocking: bool,
    /// Whether the viewer has drafted Done or Won't do, and whether another author has shared one with the viewer.
    pub has_own_answer: bool,
    pub has_shared_answer: bool,
    pub count: usize,
}

/// What keeps the newest revision from its merge. Of several, the first here counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Obstacle {
    Approval,
    /// A requirement that no review will meet.
    Check,
    /// A request for changes, or a blocking point.
    Objection,
    CommentTime,
}

impl Gate {
    /// Returns `None` if the gate is met.
    pub fn obstacle(&self) -> Option<Obstacle> {
        let unmet = self.requirements.iter().filter(|requirement| !requirement.passes());
        let obstacles = unmet.map(|requirement| match requirement.name {
            RequirementName::Approved | RequirementName::OwnersApproved => Obstacle::Approval,
            RequirementName::NoChangesRequested | RequirementName::NoBlockingThread => Obstacle::Objection,
            RequirementName::CommentTime => Obstacle::CommentTime,
            _ => Obstacle::Check,
        });
        obstacles.min()
    }
}
