//! What the reviewers have said, in one sentence.

use super::{GivenVerdict, StepFacts};
use crate::account::Person;
use crate::approval::{SubmittedVerdict, is_current};
use crate::review::Verdict;
use crate::sentence::list_names;

/// What holds a proposal up is named first.
const ORDER: [Verdict; 3] = [Verdict::RequestChanges, Verdict::Comment, Verdict::Approve];

impl StepFacts {
    /// Sums up all reviews with the bad news first: "Bo requested changes on revision 1, Cy approved (3 open comments, 1 blocking)".
    /// Returns `None` if nobody has reviewed the newest revision and no earlier request for changes stands.
    pub fn sum_up_reviews(&self) -> Option<String> {
        let (mut parts, mut named) = (Vec::new(), None);
        for verdict in ORDER {
            let listed = self.counting(verdict);
            let Some(revision) = listed.iter().map(|one| one.revision).max() else { continue };
            let who = list_names(listed.iter().map(|one| &one.by));
            parts.push(match verdict {
                _ if named != Some(revision) => format!("{who} {} revision {revision}", verdict.past_tense()),
                Verdict::Approve => format!("{who} approved"),
                _ => format!("{who} commented"),
            });
            named = Some(revision);
        }
        parts.extend(self.say_uncounted());
        (!parts.is_empty()).then(|| parts.join(", ") + &self.count_points())
    }

    /// Returns the same reviews as a headline: "Bo requests changes. Cy and Di approve."
    pub fn say_verdicts(&self) -> Option<String> {
        let sentence = |verdict| {
            let listed = self.counting(verdict);
            let first = listed.first()?;
            let ending = if listed.iter().all(|one| one.by == first.by) { "s" } else { "" };
            let who = list_names(listed.iter().map(|one| &one.by));
            Some(match verdict {
                Verdict::RequestChanges => format!("{who} request{ending} changes."),
                Verdict::Comment => format!("{who} commented."),
                Verdict::Approve => format!("{who} approve{ending}."),
            })
        };
        let uncounted = self.say_uncounted().map(|words| format!("{words}."));
        ORDER.into_iter().filter_map(sentence).chain(uncounted).reduce(|all, next| format!("{all} {next}"))
    }

    /// Returns whether the gate does not count somebody's approval of the newest revision in full.
    pub fn is_uncounted(&self, person: &Person) -> bool {
        self.uncounted.iter().any(|one| one.revision == self.revision && Some(one.by) == person.id)
    }

    /// Returns "Bo’s approval does not count: it is by an author" for each such approval of the newest revision.
    pub(super) fn say_uncounted(&self) -> impl Iterator<Item = String> {
        self.uncounted.iter().filter(|one| one.revision == self.revision).filter_map(|one| {
            let by = self.verdicts.iter().map(|given| &given.submitted.by).find(|by| by.id == Some(one.by))?;
            Some(format!("{}’s approval {}", by.name, one.why.phrase()))
        })
    }

    /// Returns "You have 5 comments to answer, and 1 is blocking."
    pub fn say_points_to_answer(&self) -> String {
        let blocking = Self { points: self.points.iter().filter(|points| points.is_blocking).cloned().collect(), ..self.clone() };
        match [self, &blocking].map(|facts| facts.unanswered(Some(self.viewer.account), None)) {
            [1, 0] => "You have 1 comment to answer.".into(),
            [1, _] => "You have 1 comment to answer, and it is blocking.".into(),
            [all, 0] => format!("You have {all} comments to answer."),
            [all, 1] => format!("You have {all} comments to answer, and 1 is blocking."),
            [all, blocking] => format!("You have {all} comments to answer, and {blocking} are blocking."),
        }
    }

    /// Lists the verdicts of one kind that bear on the newest revision.
    pub(super) fn counting(&self, verdict: Verdict) -> Vec<&SubmittedVerdict> {
        let counts = |one: &&SubmittedVerdict| one.revision == self.revision || one.verdict == Verdict::RequestChanges;
        let current: Vec<&SubmittedVerdict> = self.current().map(|given| &given.submitted).filter(counts).collect();
        let has_judged = |one: &SubmittedVerdict| current.iter().any(|own| own.by == one.by && own.verdict != Verdict::Comment);
        let is_listed = |one: &&SubmittedVerdict| match verdict {
            Verdict::Approve => !self.is_uncounted(&one.by),
            Verdict::RequestChanges => true,
            Verdict::Comment => !has_judged(one),
        };
        current.iter().copied().filter(|one| one.verdict == verdict).filter(is_listed).collect()
    }

    fn count_points(&self) -> String {
        let all: usize = self.points.iter().map(|points| points.count).sum();
        let blocking: usize = self.points.iter().filter(|points| points.is_blocking).map(|points| points.count).sum();
        match (all, blocking) {
            (0, _) => String::new(),
            (1, 0) => " (1 open comment)".into(),
            (1, _) => " (1 blocking comment)".into(),
            (_, 0) => format!(" ({all} open comments)"),
            _ => format!(" ({all} open comments, {blocking} blocking)"),
        }
    }

    /// Returns the verdicts that stand, comments included.
    pub(super) fn current(&self) -> impl Iterator<Item = &GivenVerdict> {
        let submitted: Vec<SubmittedVerdict> = self.verdicts.iter().map(|given| given.submitted.clone()).collect();
        self.verdicts.iter().enumerate().filter(move |(index, _)| is_current(&submitted, *index)).map(|(_, given)| given)
    }
}
