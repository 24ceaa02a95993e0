//! Tests of the acts that a page stores until the server has them.

use app::components::{decode_outgoing, encode_outgoing};
use model::error::AppError;
use model::ids::ThreadId;
use model::outgoing::{Act, Outgoing};
use uuid::Uuid;

const ID: Uuid = Uuid::from_u128(1);

#[test]
fn a_stored_act_comes_back_as_failed_with_its_id_and_its_words() {
    for is_reworded in [false, true] {
        let act = Act::Reply { thread: ThreadId(Uuid::max()), draft: false };
        let sent = Outgoing { id: ID, act, body: "Why?\nSay.\n".into(), is_reworded, failure: None };
        let again = decode_outgoing(&encode_outgoing(&sent)).unwrap();
        assert_eq!((again.id, again.thread(), &again.body, again.is_reworded), (ID, sent.thread(), &sent.body, is_reworded));
        assert!(again.failure.is_some());
    }
}

fn failure_after_reload(failure: AppError) -> AppError {
    let act = Act::Reply { thread: ThreadId(Uuid::max()), draft: false };
    let failed = Outgoing { id: ID, act, body: "Why?".into(), is_reworded: false, failure: Some(failure) };
    decode_outgoing(&encode_outgoing(&failed)).unwrap().failure.unwrap()
}

#[test]
fn a_refused_act_keeps_the_reason() {
    for refusal in [AppError::conflict("passage-changed", "The text has changed.\nSelect it again."), AppError::invalid("body", "Say why.")]
    {
        assert_eq!(failure_after_reload(refusal.clone()), refusal);
    }
    assert_eq!(failure_after_reload(AppError::SignedOut).to_string(), "You were signed out when you sent this.");
    let lost = failure_after_reload(AppError::Connection("You are offline.".into()));
    assert_eq!(lost.to_string(), "The server had not confirmed this when you left the page.");
}

#[test]
fn an_act_with_an_unknown_refusal_keeps_its_words() {
    let head = serde_json::json!([ID, { "Start": { "on": null, "kind": "question", "draft": false } }, 0, "\"unknown\""]);
    assert_eq!(decode_outgoing(&format!("{head}\nWhy?")).unwrap().body, "Why?");
}

#[test]
fn an_act_that_an_earlier_release_stored_keeps_its_words() {
    let head = serde_json::json!([ID, { "Start": { "on": null, "kind": "question", "draft": false } }, 2]);
    assert_eq!(decode_outgoing(&format!("{head}\nWhy?")).unwrap().body, "Why?");
}
