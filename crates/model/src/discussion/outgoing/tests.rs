//! Tests of what an act is guessed to do, and of when it has arrived.

use time::OffsetDateTime;

use super::*;
use crate::account::Person;
use crate::ids::{AccountId, CommentId};
use crate::thread::{PointState, Round, Thread};

const ID: Uuid = Uuid::from_u128(1);
const THREAD: ThreadId = ThreadId(ID);
const ROUND: Round = Round { me: AccountId(Uuid::max()), sent: Some(OffsetDateTime::UNIX_EPOCH) };
const START: Act = Act::Start { on: None, kind: Kind::Question, draft: false };
const REPLY: Act = Act::Reply { thread: THREAD, draft: false };

fn me() -> Person {
    Person { id: Some(ROUND.me), name: "Rita".into(), via: None }
}

fn post(threads: &mut Vec<Thread>, act: Act, body: &str) -> Outgoing {
    let mut outgoing = Outgoing { id: ID, act, body: body.into(), twins: 0, failure: None };
    outgoing.twins = outgoing.same_comments(threads).count();
    outgoing.apply(threads, me(), ROUND);
    outgoing
}

#[test]
fn each_act_moves_an_answered_point_on() {
    for (act, state) in [
        (REPLY, PointState::Waiting),
        (Act::Reply { thread: THREAD, draft: true }, PointState::ToCheck),
        (Act::Answer { thread: THREAD, outcome: Outcome::NotYet }, PointState::Drafted(Outcome::NotYet)),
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
fn a_comment_has_arrived_although_its_mention_became_a_link() {
    let mut threads = Vec::new();
    let sent = post(&mut threads, START, "Ask @ada (today).");
    threads[0].comments[0].id = CommentId(Uuid::max());
    for (name, day, has_arrived) in [("Ada", "today", true), ("Ada", "Monday", false), ("Bo", "today", false)] {
        threads[0].comments[0].body = format!("Ask [@{name}](/teams/pay/people#person-{ID}) ({day}).");
        assert_eq!(sent.has_arrived(&threads, ROUND), has_arrived);
    }
}
