//! Carrying an approval forward over revisions that their senders marked as changing only wording.
//!
//! It is never automatic: the reviewer sees the changes and confirms each time.

use super::{SubmittedVerdict, current_verdict_of};
use crate::account::Person;
use crate::ids::AccountId;
use crate::review::Verdict;

/// A revision that its sender marked as changing only wording.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EditorialRevision {
    pub number: i32,
    /// The revision that it rewords.
    pub previous: i32,
    pub by: Person,
}

/// Returns the revision from which `account` can carry an approval forward to the newest revision.
///
/// `editorial` is the unbroken run of wording-only revisions at the end, oldest first. A later approval or request for changes by the
/// same person rules it out. So does being among the newest revision's `authors`, whose approvals do not count.
pub fn carry_forward_source(
    submitted: &[SubmittedVerdict],
    editorial: &[EditorialRevision],
    authors: &[AccountId],
    account: AccountId,
) -> Option<i32> {
    let reworded = editorial.first()?.previous..editorial.last()?.number;
    let (verdict, from) = current_verdict_of(submitted, account)?;
    let answered = submitted
        .iter()
        .any(|submitted| submitted.by.id == Some(account) && submitted.revision > from && submitted.verdict != Verdict::Comment);
    let eligible = verdict == Verdict::Approve && !answered && !authors.contains(&account);
    (eligible && reworded.contains(&from)).then_some(from)
}
