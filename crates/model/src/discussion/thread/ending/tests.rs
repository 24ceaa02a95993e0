use time::{Duration, OffsetDateTime};

use super::*;
use crate::ids::AccountId;
use crate::suggestion::SuggestionState;
use crate::thread::Outcome::{Agreed, Disagree, Done, NotYet, Parked, Risk, WontDo};
use crate::thread::{Kind, Outcome};

fn person(name: &str) -> Person {
    Person { id: Some(AccountId(uuid::Uuid::from_u128(name.len() as u128))), name: name.into(), via: None }
}

fn second(nth: i64) -> OffsetDateTime {
    OffsetDateTime::UNIX_EPOCH + Duration::seconds(nth)
}

/// Fay's question with these replies, a second apart. The words of each are its number.
fn point(outcomes: &[Option<Outcome>]) -> PointFacts {
    let is_fays = |outcome: Option<Outcome>| matches!(outcome, Some(NotYet | Disagree));
    let statement = |(nth, &outcome): (i64, &Option<Outcome>)| Statement {
        by: person(if is_fays(outcome) { "Fay" } else { "Mira" }),
        outcome,
        words: nth.to_string(),
        at: second(nth),
    };
    PointFacts {
        kind: Kind::Question,
        starter: person("Fay"),
        opening: "Take B".into(),
        statements: (1..).zip(outcomes).map(statement).collect(),
        suggestion: None,
        overruled: None,
        approved: None,
        merged_as: None,
        is_summary: false,
        is_due: false,
        is_answered: outcomes.last().is_some_and(|last| !is_fays(*last)),
        is_resolved: false,
    }
}

fn suggestion(state: SuggestionState, outcomes: &[Option<Outcome>]) -> PointFacts {
    PointFacts { kind: Kind::Suggestion, suggestion: Some((state, person("Mira"))), ..point(outcomes) }
}

fn said(conclusion: &Conclusion) -> String {
    format!("{}: {}", conclusion.label(), conclusion.words())
}

#[test]
fn an_answered_point_ends_alike_whether_or_not_somebody_resolves_it() {
    for (facts, expected) in [
        (point(&[Some(Done)]), "Mira answered Done: 1"),
        (point(&[Some(WontDo), Some(NotYet), Some(WontDo)]), "Mira kept this: 3"),
        (point(&[Some(WontDo), Some(Disagree)]), "Fay disagreed. Mira kept this: 1"),
        (point(&[Some(Disagree)]), "Fay disagreed: 1"),
        (point(&[None]), "Mira answered Fay: 1"),
        (point(&[Some(Parked), Some(Agreed)]), "Settled in a meeting: 2"),
        (PointFacts { overruled: Some((person("Admin"), "We ship".into())), ..point(&[]) }, "Admin overruled Fay: We ship"),
        (PointFacts { kind: Kind::Nit, ..point(&[]) }, "Fay’s comment ended without an answer: Take B"),
        (PointFacts { is_summary: true, ..point(&[]) }, "Fay’s comment ended without an answer: Take B"),
        (suggestion(SuggestionState::Accepted, &[]), "Changed for Fay: Take B"),
        (suggestion(SuggestionState::Open, &[Some(Done)]), "Mira answered Done: 1"),
        (suggestion(SuggestionState::Rejected, &[Some(Done)]), "Mira answered Done: 1"),
        (suggestion(SuggestionState::Rejected, &[None]), "Mira kept this: 1"),
        (PointFacts { is_answered: true, ..suggestion(SuggestionState::Rejected, &[Some(Done), Some(NotYet)]) }, "Mira kept this: "),
        (suggestion(SuggestionState::Withdrawn, &[]), "Fay withdrew a suggestion: "),
    ] {
        let open = facts.conclude();
        assert_eq!((said(&open).as_str(), open.fate, open.needs_choice), (expected, Fate::Dropped, false));
        assert_eq!(PointFacts { is_resolved: true, ..facts.clone() }.conclude(), open);
        assert_eq!(PointFacts { merged_as: Some(Fate::Dropped), ..facts }.conclude(), open);
    }
}

#[test]
fn only_a_choice_an_unanswered_question_or_a_not_yet_makes_a_risk() {
    let asked_back = PointFacts { is_answered: false, ..point(&[None]) };
    for (facts, expected) in [
        (point(&[]), (Ending::Open, Fate::Risk, true)),
        (point(&[Some(Done), Some(NotYet), None]), (Ending::Open, Fate::Risk, true)),
        (point(&[Some(Agreed), Some(NotYet)]), (Ending::Open, Fate::Risk, true)),
        (point(&[Some(Parked)]), (Ending::Open, Fate::Risk, true)),
        (suggestion(SuggestionState::Accepted, &[Some(NotYet)]), (Ending::Open, Fate::Risk, true)),
        (asked_back.clone(), (Ending::Open, Fate::Risk, true)),
        (PointFacts { approved: Some(second(2)), ..asked_back }, (Ending::Answered, Fate::Dropped, false)),
        (PointFacts { is_answered: false, ..point(&[Some(Done)]) }, (Ending::Done, Fate::Dropped, true)),
        (suggestion(SuggestionState::Open, &[]), (Ending::Open, Fate::Dropped, true)),
        (PointFacts { is_resolved: true, ..point(&[Some(Risk)]) }, (Ending::Risk, Fate::Risk, false)),
        (PointFacts { is_due: true, ..point(&[Some(Done)]) }, (Ending::FollowUp, Fate::FollowUp, false)),
        (PointFacts { merged_as: Some(Fate::Risk), ..point(&[Some(Done)]) }, (Ending::Risk, Fate::Risk, false)),
        (PointFacts { merged_as: Some(Fate::Dropped), ..point(&[Some(WontDo), Some(NotYet)]) }, (Ending::Declined, Fate::Dropped, false)),
    ] {
        let Conclusion { ending, fate, needs_choice, .. } = facts.conclude();
        assert_eq!((ending, fate, needs_choice), expected, "{facts:?}");
    }
}

#[test]
fn a_label_claims_a_change_or_its_absence_only_where_the_texts_agree() {
    let compared = |outcome, is_changed| said(&point(&[Some(outcome)]).conclude().with_change(is_changed));
    assert_eq!(compared(Done, true), "Changed for Fay: Take B");
    assert_eq!(compared(Done, false), "Mira answered Done, and kept these words: 1");
    assert_eq!(compared(WontDo, false), "Mira kept this: 1");
    assert_eq!(compared(WontDo, true), "Mira declined Fay’s comment: 1");
}
