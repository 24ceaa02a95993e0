//! Changes that other merges brought into a proposal during its review.

use serde::{Deserialize, Serialize};

use super::approval::{Coverage, RevisionSnapshot};
use super::gate::GateFacts;
use crate::account::Person;
use crate::conflict::ConflictFacts;

/// Changes that were accepted after the newest revision was sent and have reached the live text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct IncomingChanges {
    /// The revision's base version.
    pub from: i32,
    /// The live text's base version.
    pub to: i32,
    /// The people whose approval of the revision does not cover the live text.
    pub uncovered: Vec<Person>,
}

/// Returns the people whose approval covers a part of the newest revision that is different in the `live` text.
pub fn outdated_approvers(facts: &GateFacts, live: RevisionSnapshot) -> Vec<Person> {
    let Some(newest) = facts.revisions.last() else { return Vec::new() };
    let before = GateFacts { base: newest.base, conflicts: ConflictFacts::default(), ..facts.clone() };
    let mut now = facts.clone();
    now.revisions.push(live);
    let (before, now) = (before.coverage(), now.coverage());
    let lost =
        |covered: &Coverage<'_>, index: &usize| now.iter().any(|now| now.location == covered.location && now.outdated.contains(index));
    let mut indexes: Vec<usize> =
        before.iter().flat_map(|covered| covered.by.iter().copied().filter(|index| lost(covered, index))).collect();
    indexes.sort_unstable();
    let mut people: Vec<Person> = indexes.into_iter().map(|index| facts.verdicts[index].by.clone()).collect();
    people.dedup();
    people
}
