//! A step in words.

use super::{Step, StepFacts, Turn};
use crate::sentence::join_with_others;

/// The number of people that a sentence lists before "and N others".
const MAX_NAMED: usize = 3;

impl StepFacts {
    pub(super) fn describe(&self, turn: &Turn, is_yours: bool) -> String {
        let action = self.action(turn, is_yours);
        if is_yours {
            return format!("Next: {action}");
        }
        let unlisted = if turn.step == Step::Review { self.more_awaited } else { 0 };
        let names = turn.people.iter().take(MAX_NAMED).map(|person| person.name.clone()).collect();
        let names = join_with_others(names, turn.people.len().saturating_sub(MAX_NAMED) + unlisted);
        let group = self.awaited_for.as_ref().filter(|_| turn.step == Step::Review && turn.people == self.awaited);
        let group = group.map_or_default(|group| format!(" for @{group}"));
        format!("Waiting for {} to {action}{group}", if names.is_empty() { "an editor" } else { &names })
    }

    fn action(&self, turn: &Turn, is_yours: bool) -> String {
        let revision = self.revision;
        match turn.step {
            Step::ResolveConflicts if self.conflicts == 1 => "resolve the conflict".into(),
            Step::ResolveConflicts => format!("resolve {} conflicts", self.conflicts),
            Step::Send if revision == 0 => "send it for review".into(),
            Step::Send => format!("send revision {}", crate::numbering::next_number(revision, self.revision_floor)),
            Step::Merge => self.name_awaited().map_or_else(|| "merge it".into(), |who| format!("decide whether to merge without {who}")),
            Step::SendAnswers => "send your answers".into(),
            Step::Answer => self.answering(turn, is_yours),
            Step::Revise => "make the requested changes".into(),
            Step::Review if is_yours && self.viewer.drafts > 0 => match self.viewer.drafts {
                1 => "finish your review, because 1 comment is not sent".into(),
                drafts => format!("finish your review, because {drafts} comments are not sent"),
            },
            Step::Review => format!("review revision {revision}"),
            Step::Check => "check the answers".into(),
            Step::AskReviewer => "ask a reviewer".into(),
            Step::MeetChecks => "do the things that are left".into(),
            Step::MergeLater => "merge it after the time for comments".into(),
        }
    }

    /// Somebody who waits reads of their own points, if they have any.
    fn answering(&self, turn: &Turn, is_yours: bool) -> String {
        let me = Some(self.viewer.account);
        let to = if is_yours { me } else { turn.people.first().and_then(|person| person.id) };
        match (self.unanswered(to, me), self.unanswered(to, None)) {
            (0, 1) => "answer 1 comment".into(),
            (0, all) => format!("answer {all} comments"),
            (1, _) => "answer your comment".into(),
            (own, _) => format!("answer your {own} comments"),
        }
    }
}
