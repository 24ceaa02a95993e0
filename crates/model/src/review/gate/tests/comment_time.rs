//! Tests of the time for comments.

use time::Duration;
use time::macros::{datetime, offset};

use super::*;

const SENT: OffsetDateTime = datetime!(2027-01-04 23:30 UTC);

fn day(number: i64) -> OffsetDateTime {
    SENT + Duration::days(number)
}

/// Returns facts with three days for comments, where each of these people approved on that day.
fn waiting(approvals: &[(u8, i64)], today: i64) -> GateFacts {
    let times = approvals.iter().map(|(_, on)| day(*on)).collect();
    GateFacts {
        policy: Policy { comment_days: Some(3), ..Policy::default() },
        verdicts: approvals.iter().map(|(who, _)| submitted(*who, Verdict::Approve, 2)).collect(),
        comment_time: Some(CommentTimeFacts {
            now: day(today),
            sent: SENT,
            submitted: times,
            time_zone: "Asia/Tokyo".into(),
            offset: offset!(+9),
        }),
        ..ready()
    }
}

#[test]
fn the_gate_says_until_when_in_the_teams_time_zone() {
    let facts = waiting(&[(1, 1)], 3);
    let running = find_requirement(&facts, RequirementName::CommentTime);
    assert_eq!(
        (running.why.as_str(), running.until),
        ("The time for comments runs until 9 January 2027, 08:30 (Asia/Tokyo).", Some(day(4)))
    );
    let needs = Gate::evaluate(&facts).needs(&facts, person(0).id.unwrap(), true);
    assert_eq!(needs, [(RequirementName::CommentTime, "Time for comments, which ends tomorrow".to_owned())]);
    assert!(Gate::evaluate(&waiting(&[(1, 1)], 4)).is_met());
}

#[test]
fn it_counts_from_the_last_approval_unless_it_had_passed_by_then() {
    assert_eq!(waiting(&[(1, 1), (2, 3)], 3).comment_time_end(), Some(day(6)));
    assert_eq!(waiting(&[(1, 1), (2, 5)], 5).comment_time_end(), Some(day(4)));
    assert_eq!(waiting(&[(1, 1), (0, 2)], 3).comment_time_end(), Some(day(4)), "an author's approval does not count");
    assert_eq!(waiting(&[(1, -9)], 0).comment_time_end(), Some(day(3)), "every revision gets the whole time");
}

#[test]
fn it_does_not_start_while_an_approval_is_missing() {
    let two = |facts: GateFacts| GateFacts { policy: Policy { approvals: 2, ..facts.policy }, ..facts };
    assert_eq!(two(waiting(&[(1, 1)], 9)).comment_time_end(), None);
    assert_eq!(two(waiting(&[(1, 1), (2, 8)], 9)).comment_time_end(), Some(day(11)));
    assert_eq!(GateFacts { owners: owned(), ..waiting(&[(2, 1)], 9) }.comment_time_end(), None);
    let overrides = vec![(RequirementName::Approved, Override { by: person(3), reason: "On leave.".into(), at: day(7) })];
    assert_eq!(GateFacts { overrides, ..waiting(&[], 9) }.comment_time_end(), Some(day(10)));
}
