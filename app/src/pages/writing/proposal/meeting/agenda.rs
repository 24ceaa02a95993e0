//! A meeting's agenda: the open points that everyone can see, blocking ones first.

use model::bridge::meeting::AgendaPoint;
use model::sentence::say_stored_date;
use model::thread::{Kind, Outcome, Thread};

use crate::components::first_words;

/// Otherwise the points keep the order of `threads`, which is the same for everyone.
pub(super) fn agenda(threads: &[Thread]) -> Vec<AgendaPoint> {
    let open = threads.iter().filter(|thread| thread.is_point() && !thread.draft && thread.resolved.is_none());
    let (mut first, rest): (Vec<_>, Vec<_>) = open.map(to_point).partition(|point| point.blocking);
    first.extend(rest);
    first
}

fn to_point(thread: &Thread) -> AgendaPoint {
    let outcome = thread.meeting_outcome().and_then(|comment| comment.outcome);
    let by = thread.started_by().map_or("", |by| by.name.as_str());
    let about = match (outcome, thread.assignee.as_ref().zip(thread.due.as_deref())) {
        (Some(Outcome::FollowUp), Some((to, due))) => format!("Follow-up · {}, {}", to.name, say_stored_date(due)),
        (Some(outcome), _) => outcome.label().to_owned(),
        (None, _) => match thread.comments.iter().filter(|comment| !comment.draft).count() {
            0 | 1 => by.to_owned(),
            count => format!("{by} · {count} comments"),
        },
    };
    AgendaPoint {
        id: thread.id,
        words: first_words(thread),
        by: thread.started_by().cloned(),
        about,
        blocking: thread.kind == Kind::Blocking,
        outcome,
    }
}
