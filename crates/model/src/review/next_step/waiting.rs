//! What an open proposal waits for, in the few words of a row in the team's list and of the line under its title.
//! They are the same for every reader.

use serde::{Deserialize, Serialize};
use time::Date;

use super::StepFacts;
use crate::account::Person;
use crate::review::Verdict;
use crate::sentence::{join_with_others, say_day};
use crate::status::Status;

/// The number of people that a row names before "and N others".
const MAX_NAMED: usize = 3;

/// The line under a proposal's title.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Byline {
    /// "By Mira and Theo", "Jonas requested changes" and "Approved by Fay", as far as each is so.
    pub facts: Vec<String>,
    /// "Waiting for Jonas".
    pub waiting: Option<String>,
    pub has_several_authors: bool,
}

impl StepFacts {
    pub fn byline(&self) -> Byline {
        let authors = first_names(&self.authors, 0).map(|who| format!("By {who}"));
        let requested = self.judged_by(Verdict::RequestChanges).map(|who| format!("{who} requested changes"));
        let approved = self.judged_by(Verdict::Approve).map(|who| format!("Approved by {who}"));
        let invited = self.invited_reviewers();
        let waiting = first_names(self.awaited.iter().chain(&invited), self.more_awaited).map(|who| format!("Waiting for {who}"));
        Byline {
            facts: [authors, requested, approved].into_iter().flatten().chain(self.say_uncounted()).collect(),
            waiting,
            has_several_authors: self.authors.len() > 1,
        }
    }

    pub(super) fn name_awaited(&self) -> Option<String> {
        first_names(&self.awaited, self.more_awaited)
    }

    /// Returns "Not sent yet", "Waiting for Bo, due Friday", "5 comments from Bo and Cy, 1 blocking" or "Approved by Bo".
    pub fn waits_for(&self, status: Status, due: Option<Date>, today: Date) -> String {
        let approved = || self.judged_by(Verdict::Approve).map(|who| format!("Approved by {who}"));
        let requested = || self.judged_by(Verdict::RequestChanges).map(|who| format!("Changes requested by {who}"));
        let awaited = || {
            let due = due.map_or_default(|due| format!(", {}due {}", if due < today { "was " } else { "" }, say_day(due, today)));
            let invited = self.invited_reviewers();
            first_names(self.awaited.iter().filter(|one| !self.authors.contains(one)).chain(&invited), self.more_awaited)
                .map(|who| format!("Waiting for {who}{due}"))
        };
        let (words, otherwise) = match status {
            Status::Draft => (None, "Not sent yet"),
            Status::Ready => (approved(), "Ready to merge"),
            Status::ChangesRequested => (self.open_points().or_else(requested), "Changes requested"),
            _ => {
                let partly = || approved().map(|approved| format!("{approved}, with things left")).or_else(|| self.say_uncounted().next());
                (awaited().or_else(|| self.open_points()).or_else(partly), "Waiting for a reviewer")
            }
        };
        words.unwrap_or_else(|| otherwise.to_owned())
    }

    fn judged_by(&self, verdict: Verdict) -> Option<String> {
        first_names(self.counting(verdict).into_iter().map(|one| &one.by), 0)
    }

    fn open_points(&self) -> Option<String> {
        let all: usize = self.points.iter().map(|points| points.count).sum();
        let blocking: usize = self.points.iter().filter(|points| points.is_blocking).map(|points| points.count).sum();
        let has_other_authors = self.points.iter().any(|points| points.by.is_none());
        let who = first_names(self.points.iter().filter_map(|points| points.by.as_ref()), 0).filter(|_| !has_other_authors);
        let from = who.map_or_default(|who| format!(" from {who}"));
        Some(match (all, blocking) {
            (0, _) => return None,
            (1, 0) => format!("1 comment{from}"),
            (1, _) => format!("1 blocking comment{from}"),
            (_, 0) => format!("{all} comments{from}"),
            _ => format!("{all} comments{from}, {blocking} blocking"),
        })
    }
}

/// Two people who share a first name get their whole names. Returns `None` for nobody.
fn first_names<'a>(people: impl IntoIterator<Item = &'a Person>, more: usize) -> Option<String> {
    let mut distinct: Vec<&Person> = Vec::new();
    for person in people {
        if !distinct.contains(&person) {
            distinct.push(person);
        }
    }
    let first = |person: &Person| person.name.split_whitespace().next().unwrap_or_default().to_owned();
    let name = |person: &&Person| {
        let is_shared = distinct.iter().any(|other| other != person && first(other) == first(person));
        if is_shared || person.id.is_none() { person.name.clone() } else { first(person) }
    };
    let named: Vec<String> = distinct.iter().take(MAX_NAMED).map(name).collect();
    let others = distinct.len() - named.len() + more;
    (!named.is_empty()).then(|| join_with_others(named, others))
}
