//! What a user can do in the threads without waiting, from the click until the server has it.

mod guess;
#[cfg(test)]
mod tests;

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use crate::error::AppError;
use crate::ids::ThreadId;
use crate::selection::Selection;
use crate::thread::{Kind, Outcome};

/// A `draft` waits for the user's review. An answer is always a draft.
#[derive(Clone, Serialize, Deserialize)]
pub enum Act {
    Start { on: Option<Selection>, kind: Kind, draft: bool },
    Reply { thread: ThreadId, draft: bool },
    Answer { thread: ThreadId, outcome: Outcome },
    Resolve { thread: ThreadId, resolved: bool },
}

impl Act {
    pub fn outcome(&self) -> Option<Outcome> {
        if let Self::Answer { outcome, .. } = self { Some(*outcome) } else { None }
    }
}

/// An act that is on its way, or has failed.
#[derive(Clone)]
pub struct Outgoing {
    /// The provisional id of its comment and of a new thread.
    pub id: Uuid,
    pub act: Act,
    pub body: String,
    /// How often the user had said the same there before.
    pub twins: usize,
    pub failure: Option<AppError>,
}

impl Outgoing {
    pub fn thread(&self) -> ThreadId {
        match self.act {
            Act::Start { .. } => ThreadId(self.id),
            Act::Reply { thread, .. } | Act::Answer { thread, .. } | Act::Resolve { thread, .. } => thread,
        }
    }
}

/// Returns whether the page made up this id, so that the server cannot be asked about it.
pub fn is_provisional(id: Uuid) -> bool {
    id.as_u64_pair().0 == 0
}
