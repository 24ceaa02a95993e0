//! Review requests: who can be asked to review, and why each reviewer was.

use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use super::approval::IneligibleReason;
use crate::account::Person;
use crate::ids::{AccountId, GroupId};
use crate::sentence::join_with_others;

/// The number of owned sections and components that a sentence lists before "and N others".
const MAX_LISTED: usize = 4;

/// A person or group that can be asked to review or be mentioned.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "snake_case")]
pub enum Party {
    Person(AccountId),
    /// A group. The first member to review does so for the group.
    Group(GroupId),
}

impl Party {
    /// Returns the account, if this is a person.
    pub fn person(self) -> Option<AccountId> {
        if let Self::Person(account) = self { Some(account) } else { None }
    }

    /// Returns the group, if this is a group.
    pub fn group(self) -> Option<GroupId> {
        if let Self::Group(group) = self { Some(group) } else { None }
    }
}

impl From<AccountId> for Party {
    fn from(account: AccountId) -> Self {
        Self::Person(account)
    }
}

/// The sections that one reviewer is asked to read. They never narrow an approval.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReadingList {
    pub who: Party,
    /// Heading paths. Empty for everything.
    pub sections: Vec<Vec<String>>,
}

/// A person or group that could be asked to review a proposal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Candidate {
    pub who: Party,
    /// The person's name, or the group's name with its `@`.
    pub name: String,
    /// The person's e-mail address, or the group's members.
    pub about: String,
    /// Whether they have written in the proposal, so that their approval would not count.
    pub wrote: bool,
}

/// What the sender of a live text should know first.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SendAdvice {
    /// Who would be asked as an owner.
    pub owners: Vec<Person>,
    /// Who has written in the text, so that their approval would not count.
    pub authors: Vec<Person>,
    /// The possible reviewers whose settled blocking point lies on changed words, each with the start of that point.
    pub objectors: Vec<(Person, String)>,
    /// The headings of the template's sections that are still empty, or still have its example.
    pub unused: Vec<String>,
    /// Each Mermaid diagram's heading, UTF-16 offset and source. Only a browser can tell whether Mermaid draws it.
    pub diagrams: Vec<(String, u32, String)>,
}

/// One reason why a person is asked to review.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReviewRequest {
    pub person: Person,
    /// The group through which they are asked; `None` if asked directly.
    pub group: Option<String>,
    /// The heading of a changed section that they or their group own.
    pub owns: Option<String>,
    /// The changed components that the group owns, according to the text.
    pub components: Vec<String>,
    /// The person who requested the review, unless it was requested through ownership.
    pub by: Person,
    /// Whether `by` was a reviewer who delegated the review to them.
    pub delegated: bool,
    /// Their reason for declining; empty if they delegated the review.
    pub declined: Option<String>,
    /// Whether an editor excused them, as opposed to their declining.
    pub excused: bool,
    /// Whether the newest revision is still waiting for them.
    pub awaited: bool,
    pub since: Option<OffsetDateTime>,
    /// Why they currently cannot review.
    pub barred: Option<IneligibleReason>,
}

impl ReviewRequest {
    /// Returns a phrase for each changed section and component that they own.
    fn owned(&self) -> impl Iterator<Item = String> {
        let headings = self.owns.iter().map(|heading| format!("“{heading}”"));
        headings.chain(self.components.iter().map(|component| format!("the component “{component}”")))
    }
}

/// Describes in one sentence why a person was asked to review, with the due day in words or the reason for declining.
pub fn describe_requests(requests: &[&ReviewRequest], due: Option<&str>) -> String {
    let mut reasons: Vec<String> = Vec::new();
    for ReviewRequest { group, owns, by, delegated, .. } in requests {
        let owned: Vec<String> = requests.iter().filter(|other| other.group == *group).flat_map(|other| other.owned()).collect();
        let others = owned.len().saturating_sub(MAX_LISTED);
        let owned = join_with_others(owned.into_iter().take(MAX_LISTED).collect(), others);
        let reason = match (group, owns) {
            (None, None) if *delegated => format!("reviewing for {}", by.name),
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
        Some(ReviewRequest { awaited: true, .. }) => reasons.extend(due.map(|due| format!("due {due}"))),
        Some(ReviewRequest { barred: Some(why), .. }) => reasons.push(format!("now {}, so no review is expected", why.phrase())),
        Some(ReviewRequest { excused: true, .. }) => reasons.push("excused".into()),
        Some(ReviewRequest { declined: Some(reason), .. }) if reason.is_empty() => reasons.push("passed the review to someone else".into()),
        Some(ReviewRequest { declined: Some(reason), .. }) => reasons.push(format!("declined: {reason}")),
        _ => {}
    }
    let mut sentence = if reasons.is_empty() { "reviewed without being asked".into() } else { reasons.join("; ") };
    if let Some(first) = sentence.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    sentence
}

/// Says in a word or two for whom a person reviews. Empty if they were simply asked.
pub fn note_on_requests(requests: &[&ReviewRequest]) -> String {
    let note = |request: &&ReviewRequest| match request {
        ReviewRequest { group: Some(group), .. } => Some(format!("for @{group}")),
        ReviewRequest { owns: Some(heading), .. } => Some(format!("owns “{heading}”")),
        ReviewRequest { delegated, by, .. } => delegated.then(|| format!("for {}", by.name)),
    };
    requests.iter().find_map(note).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_reason_is_listed_once() {
        let person = |name: &str| Person { id: None, name: name.into(), via: None };
        let request = |group: Option<&str>, owns: Option<&str>| {
            let (group, owns) = (group.map(Into::into), owns.map(Into::into));
            let (person, by) = (person("Bo"), person("Ada"));
            ReviewRequest {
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
            ReviewRequest { components, ..security.clone() }
        };
        let (ledger, many) = (looks_after(&["ledger"]), looks_after(&["a", "b", "c", "d", "e", "f"]));
        for (requests, expected) in [
            (vec![], "Reviewed without being asked"),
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
            assert_eq!(describe_requests(&requests, Some("Tuesday")), expected);
        }
        let (awaited, delegated) = (ReviewRequest { awaited: true, ..asked.clone() }, ReviewRequest { delegated: true, ..asked.clone() });
        let declined = |reason: &str| ReviewRequest { declined: Some(reason.into()), ..asked.clone() };
        for (request, expected) in [
            (awaited, "Asked by Ada; due Tuesday"),
            (delegated, "Reviewing for Ada"),
            (declined("On leave."), "Asked by Ada; declined: On leave."),
            (declined(""), "Asked by Ada; passed the review to someone else"),
            (ReviewRequest { excused: true, ..declined("") }, "Asked by Ada; excused"),
        ] {
            assert_eq!(describe_requests(&[&request], Some("Tuesday")), expected);
        }
    }
}
