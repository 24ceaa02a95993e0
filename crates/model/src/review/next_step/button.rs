//! The filled button of a proposal's page.

use super::Step;
use crate::ids::AccountId;
use crate::proposal::{ProposalPage, ProposalState};
use crate::role::Permission;

/// What the filled button does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MainAction {
    ResolveConflicts,
    /// Goes to the first point that waits for an answer.
    Answer,
    Send,
    Finish,
    Merge,
    /// Opens the checks, which have the reviewers.
    AskReviewer,
    ShowChecks,
    Reopen,
    Propose,
}

impl ProposalPage {
    /// Returns whether the caller, who is `me`, has opened it, taken it over or written in it.
    pub fn is_author(&self, me: AccountId) -> bool {
        self.wrote || self.took_over || self.by.id == Some(me)
    }

    pub fn may(&self, permission: Permission) -> bool {
        self.role.may(permission) && !self.archived
    }

    /// Returns the caller's step, if they have one.
    pub fn own_step(&self) -> Option<Step> {
        self.next.as_ref().filter(|next| next.is_yours).map(|next| next.step)
    }

    /// Returns the button for the caller's step. Somebody without a step is offered to merge if nobody is awaited, or else to review.
    pub fn main_action(&self, me: AccountId) -> Option<MainAction> {
        let (is_editor, is_author) = (self.may(Permission::Write), self.is_author(me));
        match (self.state, self.own_step()) {
            _ if self.retired.is_some() => None,
            (ProposalState::Merged, _) => is_editor.then_some(MainAction::Propose),
            (ProposalState::Closed, _) => is_editor.then_some(MainAction::Reopen),
            (_, Some(Step::ResolveConflicts)) => Some(MainAction::ResolveConflicts),
            (_, Some(Step::Send | Step::Revise)) => Some(MainAction::Send),
            (_, Some(Step::Answer)) if is_author => Some(MainAction::Answer),
            (_, Some(Step::SendAnswers)) if is_editor => Some(MainAction::Send),
            (_, Some(Step::Review)) => Some(MainAction::Finish),
            (_, Some(Step::Merge)) => Some(MainAction::Merge),
            (_, Some(Step::AskReviewer)) => Some(MainAction::AskReviewer),
            (_, Some(Step::MeetChecks)) => Some(MainAction::ShowChecks),
            (ProposalState::Draft, _) => None,
            _ if self.can_merge_now() && self.awaited.is_empty() => Some(MainAction::Merge),
            _ => self.can_judge(me).then_some(MainAction::Finish),
        }
    }

    /// Returns the plain button: Send beside Answer, Merge while a review is awaited, and the other one for somebody who can both review
    /// and merge. `has_answers` says that the caller sees unsent answers.
    pub fn second_action(&self, me: AccountId, has_answers: bool) -> Option<MainAction> {
        match self.main_action(me) {
            Some(MainAction::Answer) if self.edited || self.is_outdated() || has_answers => Some(MainAction::Send),
            Some(MainAction::Merge) => self.can_judge(me).then_some(MainAction::Finish),
            _ => self.can_merge_now().then_some(MainAction::Merge),
        }
    }

    fn can_merge_now(&self) -> bool {
        self.mergeable && !self.edited && !self.archived
    }

    /// Returns whether the newest revision still lacks a verdict that the caller could give.
    fn can_judge(&self, me: AccountId) -> bool {
        let has_judged = self.verdict.is_some_and(|(_, number)| Some(number) == self.newest_revision());
        !self.is_author(me) && !has_judged && self.may(Permission::Discuss)
    }
}
