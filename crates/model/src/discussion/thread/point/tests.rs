//! Tests of where a point stands for the person who started it and for an author.

use time::Duration;

use super::*;
use crate::suggestion::Suggestion;
use crate::thread::examples::{ME, START, comment, open, person, resolved};

fn round(sent_after: i64) -> Round {
    Round { me: ME, sent: Some(START + Duration::hours(sent_after)), is_author: false }
}

fn drafted(mut thread: Thread, outcome: Outcome) -> Thread {
    thread.comments.push(Comment { draft: true, outcome: Some(outcome), ..comment(true) });
    thread
}

fn suggested(state: SuggestionState) -> Thread {
    let suggestion = Suggestion { by: person(true), mine: true, state, edition: 1, edits: vec![] };
    Thread { suggestion: Some(suggestion), comments: vec![], answered: Some(person(false)), ..open(true) }
}

#[test]
fn its_starter_checks_a_point_once_something_has_happened_to_it() {
    for (thread, sent_after, state) in [
        (Thread { draft: true, ..open(true) }, -1, PointState::Unsent),
        (open(true), -1, PointState::Waiting),
        (open(true), 1, PointState::ToCheck),
        (Thread { due: Some("2099-06-12".into()), ..open(true) }, 1, PointState::Waiting),
        (Thread { answered: Some(person(false)), ..open(true) }, -1, PointState::ToCheck),
        (resolved(open(true), false), -1, PointState::ToCheck),
        (resolved(open(true), true), 1, PointState::Settled),
        (drafted(resolved(open(true), false), Outcome::NotYet), 1, PointState::Drafted(Outcome::NotYet)),
        (Thread { kind: Kind::Praise, ..open(true) }, 1, PointState::Waiting),
        (suggested(SuggestionState::Open), 1, PointState::Waiting),
        (suggested(SuggestionState::Accepted), 1, PointState::ToCheck),
        (resolved(suggested(SuggestionState::Accepted), false), 1, PointState::Settled),
        (resolved(suggested(SuggestionState::Rejected), false), 1, PointState::ToCheck),
    ] {
        assert_eq!(thread.point_state(round(sent_after)), state, "{thread:?}");
    }
    assert_eq!(resolved(open(true), false).point_state(Round { me: ME, sent: None, is_author: false }), PointState::Settled);
}

#[test]
fn an_author_answers_a_point_and_keeps_it_in_their_list_for_that_round() {
    assert_eq!(open(false).point_state(round(-1)), PointState::ToAnswer);
    assert_eq!(drafted(open(false), Outcome::Done).point_state(round(-1)), PointState::Drafted(Outcome::Done));
    let done = resolved(open(false), true);
    assert_eq!(
        (done.point_state(round(-1)), done.is_point_for(round(-1)), done.is_point_for(round(1))),
        (PointState::Settled, true, false)
    );
    assert!(!Thread { kind: Kind::Praise, ..open(false) }.is_point_for(round(-1)));
}

#[test]
fn an_approval_resolves_only_ones_own_published_points() {
    assert!(open(true).is_resolved_by_approval() && suggested(SuggestionState::Accepted).is_resolved_by_approval());
    let (draft, praise) = (Thread { draft: true, ..open(true) }, Thread { kind: Kind::Praise, ..open(true) });
    for thread in [open(false), draft, praise, drafted(open(true), Outcome::NotYet), suggested(SuggestionState::Open)] {
        assert!(!thread.is_resolved_by_approval(), "{thread:?}");
    }
}

#[test]
fn only_the_starter_of_a_declined_point_may_disagree_and_no_approval_resolves_it() {
    let after = |mut thread: Thread, outcomes: &[Outcome]| {
        thread.comments.extend(outcomes.iter().map(|outcome| Comment { outcome: Some(*outcome), ..comment(false) }));
        thread
    };
    let rejected = || suggested(SuggestionState::Rejected);
    for thread in [after(open(true), &[Outcome::Done, Outcome::NotYet, Outcome::WontDo]), rejected(), after(rejected(), &[Outcome::NotYet])]
    {
        assert!(thread.may_disagree() && !thread.is_resolved_by_approval(), "{thread:?}");
    }
    let later =
        [Outcome::Done, Outcome::NotYet, Outcome::Disagree, Outcome::Agreed].map(|last| after(open(true), &[Outcome::WontDo, last]));
    let others = [
        open(true),
        after(open(false), &[Outcome::WontDo]),
        drafted(after(open(true), &[Outcome::WontDo]), Outcome::NotYet),
        after(rejected(), &[Outcome::Done]),
        after(suggested(SuggestionState::Accepted), &[Outcome::WontDo]),
    ];
    for thread in later.into_iter().chain(others) {
        assert!(!thread.may_disagree(), "{thread:?}");
    }
}

#[test]
fn outcomes_round_trip_through_strings() {
    for outcome in Outcome::ALL {
        assert_eq!(outcome.as_str().parse(), Ok(outcome));
    }
}
