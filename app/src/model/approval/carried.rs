//! Carrying an approval forward, over revisions that change only wording as those say who sent them. Only its giver does, each time by a click of
//! their own, with what changed before them.

use super::{Given, verdict_of};
use crate::model::account::Person;
use crate::model::ids::AccountId;
use crate::model::review::Verdict;

/// A revision that changes only wording, as its sender says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Editorial {
    /// Its number.
    pub number: i32,
    /// Who says so.
    pub by: Person,
}

/// The revision from which somebody can carry their approval forward to the newest one.
///
/// `editorial` are the newest revisions, oldest first, back to the last that changed more. Any verdict but a comment on one after their approval is
/// their answer to it. `authors` wrote in the newest: their approval would not count.
pub fn carried_from(given: &[Given], editorial: &[Editorial], authors: &[AccountId], account: AccountId) -> Option<i32> {
    let (first, newest) = (editorial.first()?.number, editorial.last()?.number);
    let (verdict, from) = verdict_of(given, account)?;
    let answered = given.iter().any(|given| given.by.id == Some(account) && given.revision > from && given.verdict != Verdict::Comment);
    let able = verdict == Verdict::Approve && !answered && !authors.contains(&account);
    (able && (first - 1..newest).contains(&from)).then_some(from)
}
