//! Requests for a review: who can be asked, and why somebody is.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::account::Person;
use super::approval::Barred;
use super::ids::{AccountId, GroupId};
use super::sentence::and_others;

/// How much of what somebody owns a sentence names before it counts the rest.
const NAMED: usize = 4;

/// Who can be asked to review, and whom a text can mention.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Party {
    /// One person.
    Person(AccountId),
    /// A group: whichever of its members answers first.
    Group(GroupId),
}

impl Party {
    /// Whose account it is, when it is one person.
    pub fn person(self) -> Option<AccountId> {
        if let Self::Person(account) = self { Some(account) } else { None }
    }

    /// Which group it is, when it is one.
    pub fn group(self) -> Option<GroupId> {
        if let Self::Group(group) = self { Some(group) } else { None }
    }
}

impl From<AccountId> for Party {
    fn from(account: AccountId) -> Self {
        Self::Person(account)
    }
}

/// What is said when something is sent for review.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sending {
    /// Who is asked.
    pub reviewers: Vec<Party>,
    /// By when they are to judge it, as `2027-01-31` in the team's zone; empty: no day is named.
    pub due: String,
    /// Only wording changed since the revision before. Of a first one that says nothing.
    pub editorial: bool,
}

impl From<Vec<Party>> for Sending {
    fn from(reviewers: Vec<Party>) -> Self {
        Self { reviewers, ..Self::default() }
    }
}

/// Somebody who could be asked to review a proposal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Candidate {
    /// Who.
    pub who: Party,
    /// Their name; a group's with its `@`.
    pub name: String,
    /// Their e-mail address; of a group, who is in it.
    pub about: String,
    /// They have written in it, so their approval would not count.
    pub wrote: bool,
}

/// One reason why somebody is asked to review.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// Who is asked.
    pub person: Person,
    /// As a member of this group; none: for themself.
    pub group: Option<String>,
    /// Because a section that changes is theirs, or the group's: its heading.
    pub owns: Option<String>,
    /// Because components that change are the group's, as the text says: their names.
    pub components: Vec<String>,
    /// By whom, where it is not for that.
    pub by: Person,
    /// That one was asked, and handed it on.
    pub delegated: bool,
    /// Why they declined, if they did; empty where somebody else does it instead.
    pub declined: Option<String>,
    /// They did not: an editor does not wait for them.
    pub excused: bool,
    /// The newest revision still waits for them.
    pub awaited: bool,
    /// Since when.
    pub since: Option<OffsetDateTime>,
    /// Why they cannot review at present.
    pub barred: Option<Barred>,
}

impl Request {
    /// What they own of what changes, as a sentence names it.
    fn owned(&self) -> impl Iterator<Item = String> {
        let headings = self.owns.iter().map(|heading| format!("“{heading}”"));
        headings.chain(self.components.iter().map(|component| format!("the component “{component}”")))
    }
}

/// All reasons why one person is asked, by when they are to answer, and why they declined, as one sentence; without any, they came by themselves.
pub fn why(requests: &[&Request], due: Option<&str>) -> String {
    let mut reasons: Vec<String> = Vec::new();
    for Request { group, owns, by, delegated, .. } in requests {
        let owned: Vec<String> = requests.iter().filter(|other| other.group == *group).flat_map(|other| other.owned()).collect();
        let others = owned.len().saturating_sub(NAMED);
        let owned = and_others(owned.into_iter().take(NAMED).collect(), others);
        let reason = match (group, owns) {
            (None, None) if *delegated => format!("for {}", by.name),
            (None, None) => format!("asked by {}", by.name),
            (None, Some(_)) => format!("owns {owned}"),
            (Some(group), _) if owned.is_empty() => format!("in @{group}"),
            (Some(group), _) => format!("in @{group}, which owns {owned}"),
        };
        if !reasons.contains(&reason) {
            reasons.push(reason);
        }
    }
    match requests.first() {
        Some(Request { awaited: true, .. }) => reasons.extend(due.map(|due| format!("due on {due}"))),
        Some(Request { barred: Some(why), .. }) => reasons.push(format!("{} now, so not waited for", why.words())),
        Some(Request { excused: true, .. }) => reasons.push("excused".into()),
        Some(Request { declined: Some(reason), .. }) if reason.is_empty() => reasons.push("handed it on".into()),
        Some(Request { declined: Some(reason), .. }) => reasons.push(format!("declined: {reason}")),
        _ => {}
    }
    let mut sentence = if reasons.is_empty() { "came unasked".into() } else { reasons.join("; ") };
    if let Some(first) = sentence.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    sentence
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_reason_is_said_once() {
        let person = |name: &str| Person { id: None, name: name.into() };
        let request = |group: Option<&str>, owns: Option<&str>| {
            let (group, owns) = (group.map(Into::into), owns.map(Into::into));
            let (person, by) = (person("Bo"), person("Ada"));
            Request {
                person,
                group,
                owns,
                components: vec![],
                by,
                delegated: false,
                declined: None,
                excused: false,
                awaited: false,
                since: None,
                barred: None,
            }
        };
        let (asked, storage, rollout) = (request(None, None), request(None, Some("Storage")), request(None, Some("Rollout")));
        let (security, theirs) = (request(Some("security"), None), request(Some("security"), Some("Storage")));
        let looks_after = |components: &[&str]| {
            let components = components.iter().map(|component| (*component).to_owned()).collect();
            Request { components, ..security.clone() }
        };
        let (ledger, many) = (looks_after(&["ledger"]), looks_after(&["a", "b", "c", "d", "e", "f"]));
        for (requests, said) in [
            (vec![], "Came unasked"),
            (vec![&asked], "Asked by Ada"),
            (vec![&storage, &rollout], "Owns “Storage” and “Rollout”"),
            (vec![&security], "In @security"),
            (vec![&security, &theirs], "In @security, which owns “Storage”"),
            (vec![&asked, &storage, &security], "Asked by Ada; owns “Storage”; in @security"),
            (vec![&security, &theirs, &ledger], "In @security, which owns “Storage” and the component “ledger”"),
            (
                vec![&many],
                "In @security, which owns the component “a”, the component “b”, the component “c”, the component “d” and 2 others",
            ),
        ] {
            assert_eq!(why(&requests, Some("2027-01-31")), said);
        }
        let (awaited, delegated) = (Request { awaited: true, ..asked.clone() }, Request { delegated: true, ..asked.clone() });
        let declined = |reason: &str| Request { declined: Some(reason.into()), ..asked.clone() };
        for (request, said) in [
            (awaited, "Asked by Ada; due on 2027-01-31"),
            (delegated, "For Ada"),
            (declined("On leave."), "Asked by Ada; declined: On leave."),
            (declined(""), "Asked by Ada; handed it on"),
            (Request { excused: true, ..declined("") }, "Asked by Ada; excused"),
        ] {
            assert_eq!(why(&[&request], Some("2027-01-31")), said);
        }
    }
}
