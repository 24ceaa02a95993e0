//! Tests of which approvals can be carried forward.

use super::*;

/// Returns the last `count` of revisions 1 to 4 as wording-only revisions sent by P9.
fn editorial(count: i32) -> Vec<EditorialRevision> {
    (5 - count..5).map(|number| EditorialRevision { number, previous: number - 1, by: submitted(9, Comment, 1).by }).collect()
}

#[test]
fn an_approval_is_carried_only_over_wording_changes_and_only_without_a_later_verdict() {
    let withdrawn = |verdicts| SubmittedVerdict { outcome: VerdictOutcome::Withdrawn, ..verdicts };
    // (verdicts, number of wording-only revisions, the revision that P1 can carry an approval from)
    for (verdicts, count, from) in [
        (vec![submitted(1, Approve, 3)], 1, Some(3)),
        (vec![submitted(1, Approve, 3)], 0, None),
        (vec![submitted(1, Approve, 2)], 1, None),
        (vec![submitted(1, Approve, 2)], 2, Some(2)),
        (vec![submitted(1, Approve, 3)], 2, Some(3)),
        (vec![submitted(1, Approve, 4)], 1, None),
        (vec![submitted(1, Approve, 2), submitted(1, Approve, 3)], 2, Some(3)),
        (vec![submitted(1, RequestChanges, 3)], 1, None),
        (vec![submitted(1, Comment, 3)], 1, None),
        (vec![submitted(1, Approve, 3), submitted(1, RequestChanges, 3)], 1, None),
        (vec![submitted(1, Approve, 3), submitted(1, Comment, 3)], 1, Some(3)),
        (vec![submitted(1, Approve, 3), submitted(1, Comment, 4)], 1, Some(3)),
        (vec![submitted(1, Approve, 3), withdrawn(submitted(1, RequestChanges, 4))], 1, None),
        (vec![submitted(1, Approve, 3), withdrawn(submitted(1, Approve, 4))], 1, None),
        (vec![withdrawn(submitted(1, Approve, 3))], 1, None),
        (vec![submitted(2, Approve, 3)], 1, None),
        (vec![], 1, None),
    ] {
        assert_eq!(carry_forward_source(&verdicts, &editorial(count), &[], account(1)), from, "{verdicts:?} and {count} editorial");
        assert_eq!(carry_forward_source(&verdicts, &editorial(count), &[account(1)], account(1)), None, "never an author's: {verdicts:?}");
    }
}
