//! What the server will make of an act, and whether its threads show that it has.

use time::{Duration, OffsetDateTime};

use super::{Act, Outgoing, is_provisional};
use crate::account::Person;
use crate::ids::CommentId;
use crate::references::{may_mention, parse_mention};
use crate::selection::Selection;
use crate::thread::{Anchor, Comment, Kind, Outcome, Resolution, Round, Thread, ThreadTarget};

impl Outgoing {
    pub fn apply(&self, threads: &mut Vec<Thread>, me: Person, round: Round) {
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
            (Act::Answer { .. }, Some(thread)) => {
                thread.comments.retain(|comment| !comment.draft || comment.outcome.is_none());
                thread.comments.push(self.comment(me, at, true));
            }
            (Act::Resolve { resolved: true, .. }, Some(thread)) => {
                thread.comments.retain(|comment| !comment.draft || comment.outcome != Some(Outcome::NotYet));
                (thread.resolved, thread.yours) = (Some(Resolution { by: me, at }), false);
            }
            (Act::Resolve { resolved: false, .. }, Some(thread)) => (thread.resolved, thread.answered) = (None, None),
            (_, None) => {}
        }
    }

    /// A request can arrive although its answer does not. In doubt it has not, so that no words are lost.
    pub fn has_arrived(&self, threads: &[Thread], round: Round) -> bool {
        if let Act::Resolve { thread, resolved } = self.act {
            let resolver = |thread: &Thread| thread.resolved.as_ref().map(|resolution| resolution.by.id);
            return threads.iter().any(|one| one.id == thread && resolver(one) == resolved.then_some(Some(round.me)));
        }
        self.same_comments(threads).filter(|comment| !is_provisional(comment.id.0)).count() > self.twins
    }

    /// Returns the user's comments that say the same in the same place.
    pub fn same_comments<'a>(&self, threads: &'a [Thread]) -> impl Iterator<Item = &'a Comment> {
        let is_there = |thread: &&Thread| match &self.act {
            // The server quotes the source, which has markers between the words.
            Act::Start { on, .. } => letters(&thread.quote).eq(quoted_letters(on.as_ref())),
            _ => thread.id == self.thread(),
        };
        let is_same =
            |comment: &&Comment| comment.mine && comment.outcome == self.act.outcome() && is_stored_as(self.body.trim(), &comment.body);
        threads.iter().filter(is_there).flat_map(|thread| &thread.comments).filter(is_same)
    }

    /// Returns whether both start a thread with the same words on the same quote.
    pub fn starts_like(&self, other: &Self) -> bool {
        let (Act::Start { on, .. }, Act::Start { on: other_on, .. }) = (&self.act, &other.act) else { return false };
        self.body.trim() == other.body.trim() && quoted_letters(on.as_ref()).eq(quoted_letters(other_on.as_ref()))
    }

    fn comment(&self, by: Person, at: OffsetDateTime, draft: bool) -> Comment {
        let (id, body, outcome) = (CommentId(self.id), self.body.trim().to_owned(), self.act.outcome());
        Comment { id, draft, by, html: plain_html(&body), body, at, edited: None, mine: true, outcome, reactions: Vec::new() }
    }

    fn new_thread(&self, on: Option<&Selection>, kind: Kind, first: Comment) -> Thread {
        Thread {
            id: self.thread(),
            draft: first.draft,
            kind,
            anchor: on.map_or(Anchor::Whole, anchor),
            quote: on.map(|on| on.quote.clone()).unwrap_or_default(),
            revision: None,
            resolved: None,
            answered: None,
            assignee: None,
            due: None,
            yours: false,
            suggestion: None,
            comments: vec![first],
        }
    }
}

/// The server stores `@ada` as a link, with the name in its proper case.
fn is_stored_as(typed: &str, stored: &str) -> bool {
    let without_mentions = |text: &str| {
        let pieces = text.split_inclusive(['(', ')']).filter(|piece| piece.strip_suffix(')').and_then(parse_mention).is_none());
        pieces.flat_map(str::chars).filter(|letter| !"[](\\".contains(*letter)).collect::<String>().to_lowercase()
    };
    typed == stored || may_mention(stored) && without_mentions(typed) == without_mentions(stored)
}

fn quoted_letters(on: Option<&Selection>) -> impl Iterator<Item = char> {
    letters(on.map_or("", |on| &on.quote))
}

fn letters(text: &str) -> impl Iterator<Item = char> {
    text.chars().filter(|letter| !letter.is_ascii_punctuation() && !letter.is_whitespace())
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
    let escaped = body.replace('&', "&amp;").replace('<', "&lt;");
    escaped.split("\n\n").filter(|paragraph| !paragraph.is_empty()).flat_map(|paragraph| ["<p>", paragraph, "</p>"]).collect()
}
