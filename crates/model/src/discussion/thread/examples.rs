//! Threads for tests.

use time::OffsetDateTime;
use uuid::Uuid;

use super::{Anchor, Comment, Kind, Resolution, Thread};
use crate::account::Person;
use crate::ids::{AccountId, CommentId, ThreadId};

pub const ME: AccountId = AccountId(Uuid::from_u128(1));
pub const START: OffsetDateTime = OffsetDateTime::UNIX_EPOCH;

pub fn person(mine: bool) -> Person {
    Person { id: Some(if mine { ME } else { AccountId(Uuid::from_u128(2)) }), name: String::new(), via: None }
}

pub fn comment(mine: bool) -> Comment {
    let (id, html, body) = (CommentId(Uuid::nil()), String::new(), String::new());
    Comment {
        is_shared: false,
        id,
        draft: false,
        by: person(mine),
        html,
        body,
        at: START,
        edited: None,
        mine,
        outcome: None,
        reactions: vec![],
        is_provisional: false,
    }
}

/// An open thread, which the caller started or has to answer.
pub fn open(mine: bool) -> Thread {
    Thread {
        in_review: None,
        part: None,
        id: ThreadId(Uuid::nil()),
        draft: false,
        kind: Kind::Question,
        anchor: Anchor::Whole,
        quote: String::new(),
        revision: None,
        resolved: None,
        dismissed: None,
        is_locked: false,
        answered: None,
        assignee: None,
        due: None,
        yours: !mine,
        suggestion: None,
        comments: vec![comment(mine)],
    }
}

pub fn resolved(thread: Thread, by_me: bool) -> Thread {
    Thread { resolved: Some(Resolution { by: person(by_me), at: START }), yours: false, ..thread }
}
