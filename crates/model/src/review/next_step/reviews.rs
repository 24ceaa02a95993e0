//! What the reviewers have said, in one sentence.

use super::{GivenVerdict, StepFacts};
use crate::approval::{SubmittedVerdict, is_current};
use crate::review::Verdict;
use crate::sentence::list_names;

impl StepFacts {
    /// Sums up all reviews with the bad news first: "Bo requested changes on revision 1, Cy approved (3 open points, 1 blocking)".
    /// Returns `None` if nobody has reviewed the newest revision and no earlier request for changes stands.
    pub fn sum_up_reviews(&self) -> Option<String> {
        let current: Vec<&SubmittedVerdict> = self.current().map(|given| &given.submitted).collect();
        let counts = |one: &SubmittedVerdict| one.revision == self.revision || one.verdict == Verdict::RequestChanges;
        let has_judged =
            |one: &SubmittedVerdict| current.iter().any(|own| own.by == one.by && own.verdict != Verdict::Comment && counts(own));
        let (mut parts, mut named) = (Vec::new(), None);
        for verdict in [Verdict::RequestChanges, Verdict::Comment, Verdict::Approve] {
            let is_listed =
                |one: &&SubmittedVerdict| one.verdict == verdict && counts(one) && (verdict != Verdict::Comment || !has_judged(one));
            let listed: Vec<&SubmittedVerdict> = current.iter().copied().filter(is_listed).collect();
            let Some(revision) = listed.iter().map(|one| one.revision).max() else { continue };
            let who = list_names(listed.iter().map(|one| &one.by));
            parts.push(match verdict {
                _ if named != Some(revision) => format!("{who} {} revision {revision}", verdict.past_tense()),
                Verdict::Approve => format!("{who} approved"),
                _ => format!("{who} commented"),
            });
            named = Some(revision);
        }
        named.map(|_| parts.join(", ") + &self.count_points())
    }

    fn count_points(&self) -> String {
        let all: usize = self.points.iter().map(|points| points.count).sum();
        let blocking: usize = self.points.iter().filter(|points| points.is_blocking).map(|points| points.count).sum();
        match (all, blocking) {
            (0, _) => String::new(),
            (1, 0) => " (1 open point)".into(),
            (1, _) => " (1 blocking point)".into(),
            (_, 0) => format!(" ({all} open points)"),
            _ => format!(" ({all} open points, {blocking} blocking)"),
        }
    }

    /// Returns the verdicts that stand, comments included.
    pub(super) fn current(&self) -> impl Iterator<Item = &GivenVerdict> {
        let submitted: Vec<SubmittedVerdict> = self.verdicts.iter().map(|given| given.submitted.clone()).collect();
        self.verdicts.iter().enumerate().filter(move |(index, _)| is_current(&submitted, *index)).map(|(_, given)| given)
    }
}
