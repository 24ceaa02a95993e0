//! Tests of what an act shows, and of when it has arrived.

use time::OffsetDateTime;

use super::*;
use crate::account::Person;
use crate::ids::AccountId;
use crate::thread::{PointState, ThreadTarget};

const ID: Uuid = Uuid::from_u128(1);
const THREAD: ThreadId = ThreadId(ID);
const ROUND: Round = Round { me: AccountId(Uuid::max()), sent: Some(OffsetDateTime::UNIX_EPOCH), is_author: false };
const START: Act = Act::Start { on: None, kind: Kind::Question, draft: false };
const REPLY: Act = Act::Reply { thread: THREAD, draft: false };

fn me() -> Person {
    Person { id: Some(ROUND.me), name: "Rita".into(), via: None }
}

fn post(threads: &mut Vec<Thread>, act: Act, body: &str) -> Outgoing {
    let outgoing = Outgoing { id: ID, act, body: body.into(), is_reworded: false, failure: None };
    outgoing.apply(threads, me(), ROUND);
    outgoing
}

#[test]
fn each_act_moves_an_answered_point_on() {
    for (act, state) in [
        (REPLY, PointState::Waiting),
        (Act::Reply { thread: THREAD, draft: true }, PointState::ToCheck),
        (
            Act::Answer { thread: THREAD, outcome: Outcome::NotYet, changes: crate::thread::ChangeChoice::default() },
            PointState::Drafted(Outcome::NotYet),
        ),
        (Act::Resolve { thread: THREAD, resolved: true }, PointState::Settled),
    ] {
        let mut threads = Vec::new();
        post(&mut threads, START, "Why?");
        assert_eq!(threads[0].point_state(ROUND), PointState::Waiting);
        threads[0].answered = Some(Person { id: None, ..me() });
        post(&mut threads, act, "Well.");
        assert_eq!(threads[0].point_state(ROUND), state);
    }
}

#[test]
fn words_are_never_shown_as_markup() {
    let mut threads = Vec::new();
    post(&mut threads, START, "<b>one</b>\n\n&lt;\n");
    assert_eq!(threads[0].comments[0].html, "<p>&lt;b>one&lt;/b></p><p>&amp;lt;</p>");
}

#[test]
fn a_comment_has_arrived_when_the_server_lists_its_id_whatever_the_words() {
    let mut threads = Vec::new();
    let sent = post(&mut threads, START, "Ask @ada.");
    assert!(threads[0].is_provisional() && !sent.has_arrived(&threads, ROUND));
    threads[0].comments[0].is_provisional = false;
    assert!(!Outgoing { id: Uuid::max(), ..sent.clone() }.has_arrived(&threads, ROUND), "a twin");
    threads[0].comments[0].body = format!("Ask [@Ada](/teams/pay/people#person-{ID}).");
    assert!(sent.has_arrived(&threads, ROUND));

    let reworded = Outgoing { is_reworded: true, ..sent };
    assert!(!reworded.has_arrived(&threads, ROUND));
    reworded.apply(&mut threads, me(), ROUND);
    assert_eq!(threads.len(), 1);
    threads[0].comments[0].body.clone_from(&reworded.body);
    assert!(reworded.has_arrived(&threads, ROUND));
}

#[test]
fn a_changed_or_overlong_passage_must_be_selected_again() {
    let on = Selection { place: ThreadTarget::Offsets { seq: 1, from: 0, to: 1 }, range: (0, 1), quote: "a".into(), top: 0 };
    let sent = post(&mut Vec::new(), Act::Start { on: Some(on), kind: Kind::Nit, draft: false }, "Why?");
    for (failure, needs_passage) in [
        (AppError::conflict("passage-changed", ""), true),
        (AppError::invalid("place", ""), true),
        (AppError::TooLarge(String::new()), true),
        (AppError::invalid("body", ""), false),
        (AppError::Connection(String::new()), false),
    ] {
        assert_eq!(Outgoing { failure: Some(failure), ..sent.clone() }.needs_passage(), needs_passage);
    }
}
