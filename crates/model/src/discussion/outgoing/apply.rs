//! Shows an act in the threads as the server will.

use time::{Duration, OffsetDateTime};

use super::{Act, Outgoing};
use crate::account::Person;
use crate::comment_pictures;
use crate::ids::CommentId;
use crate::selection::Selection;
use crate::thread::{Anchor, Comment, Kind, Outcome, Resolution, Round, Thread, ThreadTarget};

impl Outgoing {
    pub fn apply(&self, threads: &mut Vec<Thread>, me: Person, round: Round) {
        if self.stored_comment(threads).is_some() {
            return;
        }
        // The time is never shown and only has to lie in this round, which the device's clock cannot promise.
        let at = round.sent.unwrap_or(OffsetDateTime::UNIX_EPOCH) + Duration::MICROSECOND;
        match (&self.act, threads.iter_mut().find(|thread| thread.id == self.thread())) {
            (Act::Start { on, kind, draft }, _) => threads.push(self.new_thread(on.as_ref(), *kind, self.comment(me, at, *draft))),
            (Act::Reply { draft, .. }, Some(thread)) => {
                if !draft && thread.resolved.is_none() {
                    pass_turn(thread, &me);
                }
                // Drafts are listed last.
                let index = thread.comments.iter().take_while(|comment| *draft || !comment.draft).count();
                thread.comments.insert(index, self.comment(me, at, *draft));
            }
            (Act::Answer { outcome, .. }, Some(thread)) => {
                let is_draft = *outcome != Outcome::Disagree;
                thread.comments.retain(|comment| !comment.draft || !comment.mine || comment.outcome.is_none());
                if !is_draft {
                    (thread.resolved, thread.yours) = (Some(Resolution { by: me.clone(), at }), false);
                }
                thread.comments.push(self.comment(me, at, is_draft));
            }
            (Act::Resolve { resolved: true, .. }, Some(thread)) => {
                thread.comments.retain(|comment| !comment.draft || comment.outcome != Some(Outcome::NotYet));
                (thread.resolved, thread.yours) = (Some(Resolution { by: me, at }), false);
            }
            (Act::Resolve { resolved: false, .. }, Some(thread)) => (thread.resolved, thread.answered) = (None, None),
            (_, None) => {}
        }
    }

    fn comment(&self, by: Person, at: OffsetDateTime, draft: bool) -> Comment {
        let (id, body, outcome) = (CommentId(self.id), self.body.trim().to_owned(), self.act.outcome());
        let (html, reactions) = (plain_html(&body), Vec::new());
        Comment { id, draft, is_shared: false, by, html, body, at, edited: None, mine: true, outcome, reactions, is_provisional: true }
    }

    fn new_thread(&self, on: Option<&Selection>, kind: Kind, first: Comment) -> Thread {
        Thread {
            id: self.thread(),
            draft: first.draft,
            kind,
            anchor: on.map_or(Anchor::Whole, anchor),
            quote: on.map_or_default(|on| on.quote.clone()),
            revision: None,
            resolved: None,
            dismissed: None,
            is_locked: false,
            answered: None,
            assignee: None,
            due: None,
            yours: false,
            suggestion: None,
            comments: vec![first],
            in_review: None,
            part: None,
        }
    }
}

/// Follows [`crate::thread::TurnState::is_answered_after_reply`].
fn pass_turn(thread: &mut Thread, me: &Person) {
    if thread.is_started_by_caller() {
        thread.answered = None;
    } else if thread.yours {
        thread.answered = Some(me.clone());
    }
    thread.yours = false;
}

fn anchor(on: &Selection) -> Anchor {
    let (start, end) = if let ThreadTarget::Live { start, end } = &on.place { (start.clone(), end.clone()) } else { Default::default() };
    Anchor::At { from: on.range.0, to: on.range.1, start, end, changed: false }
}

/// Only the server renders Markdown.
fn plain_html(body: &str) -> String {
    let (words, addresses) = comment_pictures::split(body);
    let pictures: String = addresses.into_iter().flat_map(|address| ["<p><img alt=\"Picture\" src=\"", address, "\"></p>"]).collect();
    let escaped = words.replace('&', "&amp;").replace('<', "&lt;");
    escaped.split("\n\n").filter(|paragraph| !paragraph.is_empty()).flat_map(|paragraph| ["<p>", paragraph, "</p>"]).collect::<String>()
        + pictures.as_str()
}
