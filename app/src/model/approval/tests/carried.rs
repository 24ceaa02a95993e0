//! Whose approval can be carried forward, case by case.

use super::*;

/// Revisions 1 to 4 by P9, the last so many of them editorial.
fn editorial(count: i32) -> Vec<Editorial> {
    (5 - count..5).map(|number| Editorial { number, by: gave(9, Comment, 1).by }).collect()
}

#[test]
fn an_approval_is_carried_over_wording_only_and_only_by_who_has_not_answered() {
    let withdrawn = |given| Given { fate: Fate::Withdrawn, ..given };
    // (what P1 said, how many of the newest revisions are editorial, from where it can be carried)
    for (given, count, from) in [
        (vec![gave(1, Approve, 3)], 1, Some(3)),
        (vec![gave(1, Approve, 3)], 0, None),
        (vec![gave(1, Approve, 2)], 1, None),
        (vec![gave(1, Approve, 2)], 2, Some(2)),
        (vec![gave(1, Approve, 3)], 2, Some(3)),
        (vec![gave(1, Approve, 4)], 1, None),
        (vec![gave(1, Approve, 2), gave(1, Approve, 3)], 2, Some(3)),
        (vec![gave(1, RequestChanges, 3)], 1, None),
        (vec![gave(1, Comment, 3)], 1, None),
        (vec![gave(1, Approve, 3), gave(1, RequestChanges, 3)], 1, None),
        (vec![gave(1, Approve, 3), gave(1, Comment, 3)], 1, Some(3)),
        (vec![gave(1, Approve, 3), gave(1, Comment, 4)], 1, Some(3)),
        (vec![gave(1, Approve, 3), withdrawn(gave(1, RequestChanges, 4))], 1, None),
        (vec![gave(1, Approve, 3), withdrawn(gave(1, Approve, 4))], 1, None),
        (vec![withdrawn(gave(1, Approve, 3))], 1, None),
        (vec![gave(2, Approve, 3)], 1, None),
        (vec![], 1, None),
    ] {
        assert_eq!(carried_from(&given, &editorial(count), &[], account(1)), from, "{given:?} and {count} editorial");
        assert_eq!(carried_from(&given, &editorial(count), &[account(1)], account(1)), None, "never an author's: {given:?}");
    }
}
