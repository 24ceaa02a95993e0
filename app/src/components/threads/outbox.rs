//! Shows a comment, an answer or a resolution at once, and keeps it until the server has it.
//!
//! The browser chooses a comment's id and sends the same id with every attempt, so the server recognises a repeat and changes nothing. If
//! the writer has changed the words between two attempts, an edit follows. A failed comment leaves the outbox once the server's list of
//! threads has its id.

mod act;
mod failures;
mod new_card;
mod stored;
mod warnings;

use leptos::prelude::*;
use model::account::Person;
use model::error::Result;
use model::ids::ThreadId;
use model::outgoing::{Act, Outgoing};
use model::thread::Thread;
use uuid::Uuid;

pub(super) use self::act::wait_until_saved;
pub use self::failures::{FailedActs, FailedCards};
pub use self::stored::{decode_outgoing, encode_outgoing};
pub use self::warnings::{FailedActsNotice, FailedActsWarning};
use super::margin::MarginState;
use crate::components::Toasts;
use crate::{editor, unconfirmed};

impl MarginState {
    /// Shows an act and sends it. Its words, as they were typed, are stored on return, so the form can be cleared.
    pub fn post(&self, act: Act, body: String, toasts: Toasts) {
        let id = editor::new_comment_id().parse().unwrap_or_default();
        self.send(Outgoing { id, act, body, is_reworded: false, failure: None }, toasts);
    }

    fn send(&self, outgoing: Outgoing, toasts: Toasts) {
        let (margin, id, thread, path) = (*self, outgoing.id, outgoing.thread(), window().location().pathname().ok());
        stored::keep(self.proposal, &outgoing);
        let before = self.threads.with_untracked(|all| all.iter().find(|one| one.id == thread).cloned());
        self.threads.hold();
        self.show_outgoing(outgoing.clone());
        unconfirmed::send(act::send(outgoing.clone(), self.proposal, self.offers.has_unsaved_edits), move |answer: Result<()>| {
            if let Err(error) = &answer {
                stored::replace(margin.proposal, &Outgoing { failure: Some(error.clone()), ..outgoing }, path.clone());
            }
            match answer {
                Ok(()) => margin.forget_outgoing(id, path),
                Err(_) if margin.outbox.is_disposed() => {
                    toasts.show("What you last did in the comments was not saved. Go back to the design to try again.");
                }
                Err(error) => {
                    margin.put_back(thread, before);
                    margin.change_outgoing(id, |outgoing| outgoing.failure = Some(error));
                }
            }
            margin.threads.release();
        });
    }

    /// Returns the acts that failed, oldest first.
    pub fn failed_acts(&self) -> Vec<Outgoing> {
        self.outbox.with(|all| all.iter().filter(|one| one.failure.is_some()).cloned().collect())
    }

    /// Returns the threads that have a failed act but are not listed, as a new thread is not.
    pub fn unlisted_failures(&self) -> Vec<ThreadId> {
        let mut threads = Vec::new();
        for thread in self.failed_acts().iter().map(Outgoing::thread) {
            if self.number_of(thread).is_none() && !threads.contains(&thread) {
                threads.push(thread);
            }
        }
        threads
    }

    fn show_outgoing(&self, outgoing: Outgoing) {
        let round = self.round.get_untracked();
        let me = Person { id: Some(round.me), name: self.my_name.get_value(), via: None };
        self.threads.update(|all| outgoing.apply(all, me, round));
        if let Act::Start { on, .. } = &outgoing.act {
            new_card::open(self, outgoing.thread(), on.as_ref());
        }
        self.outbox.update(|all| all.push(outgoing));
    }

    fn put_back(&self, thread: ThreadId, before: Option<Thread>) {
        self.dealt_with.update_value(|all| all.retain(|one| *one != thread));
        match before {
            Some(before) => self.threads.update(|all| all.iter_mut().filter(|one| one.id == thread).for_each(|one| *one = before.clone())),
            None => new_card::remove(self, thread),
        }
    }

    fn change_outgoing(&self, id: Uuid, change: impl FnOnce(&mut Outgoing)) {
        self.outbox.update(|all| all.iter_mut().find(|one| one.id == id).map_or((), change));
    }

    /// `path` is this page's, if it may have been left.
    fn forget_outgoing(&self, id: Uuid, path: Option<String>) {
        stored::forget(self.proposal, id, path);
        self.outbox.try_update(|all| all.retain(|one| one.id != id));
    }
}
