//! What a user can do in the threads without waiting, from the click until the server has it.

mod apply;
#[cfg(test)]
mod tests;

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::error::AppError;
use crate::ids::ThreadId;
use crate::selection::Selection;
use crate::thread::{ChangeChoice, Comment, Kind, Outcome, Round, Thread};

/// A `draft` waits for the user's review. An answer is a draft, unless it is a disagreement.
#[derive(Clone, Serialize, Deserialize)]
pub enum Act {
    Start {
        on: Option<Selection>,
        kind: Kind,
        draft: bool,
    },
    Reply {
        thread: ThreadId,
        draft: bool,
    },
    Answer {
        thread: ThreadId,
        outcome: Outcome,
        #[serde(default)]
        changes: ChangeChoice,
    },
    Resolve {
        thread: ThreadId,
        resolved: bool,
    },
}

impl Act {
    pub fn outcome(&self) -> Option<Outcome> {
        if let Self::Answer { outcome, .. } = self { Some(*outcome) } else { None }
    }
}

/// An act that is on its way, or has failed.
#[derive(Clone)]
pub struct Outgoing {
    /// The id of its comment and of a new thread. Every attempt sends the same one.
    pub id: Uuid,
    pub act: Act,
    pub body: String,
    /// Whether the words have changed since an attempt, which may have arrived.
    pub is_reworded: bool,
    pub failure: Option<AppError>,
}

impl Outgoing {
    pub fn thread(&self) -> ThreadId {
        match self.act {
            Act::Start { .. } => ThreadId(self.id),
            Act::Reply { thread, .. } | Act::Answer { thread, .. } | Act::Resolve { thread, .. } => thread,
        }
    }

    /// Returns whether the server's threads show that nothing is left to send. A request can arrive although its response does not.
    pub fn has_arrived(&self, threads: &[Thread], round: Round) -> bool {
        let Act::Resolve { thread, resolved } = self.act else {
            return self.stored_comment(threads).is_some_and(|stored| !self.is_reworded || stored.body == self.body.trim());
        };
        let resolver = |thread: &Thread| thread.resolved.as_ref().map(|resolution| resolution.by.id);
        threads.iter().any(|one| one.id == thread && resolver(one) == resolved.then_some(Some(round.me)))
    }

    /// Returns whether the server refused the passage, so that sending the same again cannot help.
    pub fn needs_passage(&self) -> bool {
        matches!(self.act, Act::Start { on: Some(_), .. })
            && match &self.failure {
                Some(AppError::Conflict { code, .. }) => code == "passage-changed",
                Some(AppError::Invalid { field, .. }) => field == "place",
                failure => matches!(failure, Some(AppError::TooLarge(_))),
            }
    }

    /// Returns the comment that an attempt has left on the server.
    pub fn stored_comment<'a>(&self, threads: &'a [Thread]) -> Option<&'a Comment> {
        threads.iter().flat_map(|thread| &thread.comments).find(|comment| comment.id.0 == self.id && !comment.is_provisional)
    }
}
