//! Gives each person at most one step, and orders the steps by how much they hold the proposal up.

use super::{GivenVerdict, Obstacle, Step, StepFacts, Viewer};
use crate::account::Person;
use crate::ids::AccountId;
use crate::review::Verdict;
use crate::thread::TurnState;

/// A step and the people who have to take it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Turn {
    pub step: Step,
    /// Empty if it falls to any editor, because no author, owner or admin is left.
    pub people: Vec<Person>,
}

impl Turn {
    pub(super) fn is_for(&self, viewer: Viewer) -> bool {
        if self.people.is_empty() { viewer.may_edit } else { self.people.iter().any(|person| person.id == Some(viewer.account)) }
    }
}

impl StepFacts {
    /// Returns at least one turn, the most pressing first.
    pub fn turns(&self) -> Vec<Turn> {
        let mut turns = Vec::new();
        let urgent = self.step_for_the_text();
        // Answering comes before sending.
        if urgent == Some(Step::Send) && self.revision > 0 {
            add(&mut turns, Step::Answer, self.answerers());
        }
        match urgent {
            Some(step) if self.drivers().is_empty() => turns.push(Turn { step, people: Vec::new() }),
            Some(step) => add(&mut turns, step, self.drivers()),
            None => {}
        }
        if self.revision == 0 {
            return turns;
        }
        add(&mut turns, Step::Answer, self.answerers());
        if urgent.is_none() && self.objections().any(|given| !self.is_awaited(&given.submitted.by) && !self.is_met(given)) {
            add(
                &mut turns,
                Step::Revise,
                self.drivers().iter().filter(|author| self.objections().any(|given| given.submitted.by != **author)),
            );
        }
        // Authors who edit or answer hold nothing up until somebody has requested changes.
        let is_with_authors =
            urgent.is_some_and(|step| step != Step::Send || self.is_outdated) || (self.objections().next().is_some() && !self.is_overdue);
        let (before, reviewers) = (turns.len(), self.reviewers());
        add(&mut turns, Step::Review, &reviewers);
        if turns.len() > before && !is_with_authors {
            turns.rotate_right(1);
        }
        // A reviewer who has to answer a point first is still going to review.
        let is_reviewed = !reviewers.is_empty();
        add(&mut turns, Step::Check, self.points.iter().filter(|points| points.is_answered).filter_map(|points| points.by.as_ref()));
        let rest = match self.obstacle {
            Some(Obstacle::Approval) if !is_reviewed => Some(Step::AskReviewer),
            Some(Obstacle::Check) => Some(Step::MeetChecks),
            Some(Obstacle::Objection) if !is_reviewed && !self.is_blocked_by_a_turn() => Some(Step::MeetChecks),
            Some(Obstacle::CommentTime) => Some(Step::MergeLater),
            _ => None,
        };
        match rest {
            Some(step) if !turns.is_empty() => add(&mut turns, step, self.drivers()),
            _ if turns.is_empty() => turns.push(Turn { step: rest.unwrap_or(Step::MeetChecks), people: self.drivers().to_vec() }),
            _ => {}
        }
        self.add_drafts(&mut turns);
        turns
    }

    /// Returns the most pressing turn that the viewer can remind others of. That is never a step which the viewer shares, and somebody
    /// whose own review is awaited reminds nobody.
    pub fn turn_to_nudge(&self) -> Option<Turn> {
        if self.reviewers().iter().any(|reviewer| reviewer.id == Some(self.viewer.account)) {
            return None;
        }
        let is_for_others = |turn: &Turn| !turn.is_for(self.viewer) && turn.people.iter().any(|person| person.id.is_some());
        self.turns().into_iter().find(|turn| turn.step != Step::MergeLater && is_for_others(turn))
    }

    /// Returns what all authors have to do before any answer counts.
    fn step_for_the_text(&self) -> Option<Step> {
        match self.obstacle {
            _ if self.conflicts > 0 => Some(Step::ResolveConflicts),
            _ if self.revision == 0 || self.is_edited => Some(Step::Send),
            None => (!self.waits_for_review()).then_some(Step::Merge),
            Some(_) => self.is_outdated.then_some(Step::Send),
        }
    }

    /// Counts the points that wait for this person's answer, or for anybody's. Nobody answers their own point, or a drafted one.
    pub(super) fn unanswered(&self, to: Option<AccountId>, from: Option<AccountId>) -> usize {
        let authors: Vec<AccountId> = self.drivers().iter().filter_map(|author| author.id).collect();
        let waiting = self.points.iter().filter(|points| {
            let (by, assignee) = (points.by.as_ref().and_then(|by| by.id), points.assignee.as_ref().and_then(|to| to.id));
            let turn = TurnState { by, assignee, ..TurnState::default() }.whose_turn(&authors);
            let is_theirs = turn.into_iter().any(|account| Some(account) != by && to.is_none_or(|to| to == account));
            !points.is_answered && !self.is_drafted(points) && is_theirs && (from.is_none() || from == by)
        });
        waiting.map(|points| points.count).sum()
    }

    fn answerers(&self) -> impl Iterator<Item = &Person> {
        let assignees = self.points.iter().filter_map(|points| points.assignee.as_ref());
        self.drivers().iter().chain(assignees).filter(|person| self.unanswered(person.id, None) > 0)
    }

    /// Returns the requests for changes that stand on the newest revision.
    fn objections(&self) -> impl Iterator<Item = &GivenVerdict> {
        self.current().filter(|given| (given.submitted.verdict, given.submitted.revision) == (Verdict::RequestChanges, self.revision))
    }

    /// Returns whether the authors have answered all the points of a request for changes.
    fn is_met(&self, objection: &GivenVerdict) -> bool {
        objection.is_answered && self.unanswered(None, objection.submitted.by.id) == 0
    }

    fn is_awaited(&self, person: &Person) -> bool {
        self.awaited.contains(person)
    }

    /// Returns those who are awaited, and those whose request for changes was answered without a new revision.
    fn reviewers(&self) -> Vec<Person> {
        let is_final = !self.is_edited && !self.is_outdated && self.conflicts == 0;
        let answered = self.objections().filter(|given| is_final && given.can_review && self.is_met(given));
        // Nobody waits for an author's approval, but only that author can lift their own request for changes.
        let of_authors = self.current().filter(|given| {
            let is_earlier = given.submitted.verdict == Verdict::RequestChanges && given.submitted.revision < self.revision;
            is_earlier && given.can_review && self.obstacle == Some(Obstacle::Objection) && self.authors.contains(&given.submitted.by)
        });
        self.awaited
            .iter()
            .chain(answered.chain(of_authors).map(|given| &given.submitted.by))
            .cloned()
            .chain(self.invited_reviewers())
            .collect()
    }

    fn is_blocked_by_a_turn(&self) -> bool {
        self.points
            .iter()
            .any(|points| points.is_blocking && if points.is_answered { points.by.is_some() } else { points.assignee.is_some() })
    }

    /// Drafts reach nobody until they are sent, so sending them is the viewer's step unless a more pressing one sends them too.
    fn add_drafts(&self, turns: &mut Vec<Turn>) {
        let Viewer { account, drafts, .. } = self.viewer;
        let is_author = self.drivers().iter().any(|author| author.id == Some(account));
        let step = match turns.iter().find(|turn| turn.is_for(self.viewer)).map(|turn| turn.step) {
            Some(Step::ResolveConflicts | Step::Send | Step::Merge | Step::Review) => return,
            Some(Step::Answer) if is_author => return,
            _ if is_author && self.has_answers() => Step::SendAnswers,
            _ if !is_author && drafts > 0 => Step::Review,
            _ => return,
        };
        turns.insert(0, Turn { step, people: vec![Person { id: Some(account), name: String::new(), via: None }] });
    }
}

/// Gives the step to those of the people who have none yet.
fn add<'a>(turns: &mut Vec<Turn>, step: Step, people: impl IntoIterator<Item = &'a Person>) {
    let mut free: Vec<Person> = Vec::new();
    for person in people {
        if !free.contains(person) && turns.iter().all(|turn| !turn.people.contains(person)) {
            free.push(person.clone());
        }
    }
    if !free.is_empty() {
        turns.push(Turn { step, people: free });
    }
}
