//! Tests of the acts that a page stores until the server has them.

use app::components::{decode_outgoing, encode_outgoing};
use model::account::Person;
use model::ids::{AccountId, CommentId, ThreadId};
use model::outgoing::{Act, Outgoing};
use model::thread::{Kind, Round, Thread};
use time::OffsetDateTime;
use uuid::Uuid;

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
fn stored_words_have_arrived_only_when_the_server_lists_them_once_more() {
    let mut threads = Vec::new();
    post(&mut threads, START, "Why?\nSay.");
    threads[0].comments[0].id = CommentId(Uuid::max());
    let again = decode_outgoing(&encode_outgoing(&post(&mut threads, REPLY, "Why?\nSay.\n"))).unwrap();
    assert!(!again.has_arrived(&threads, ROUND));
    threads[0].comments[1].id = CommentId(Uuid::max());
    assert!(again.has_arrived(&threads, ROUND));
}
