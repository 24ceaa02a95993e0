//! What a user can do in the threads without waiting, and the operation for each.

use api::threads::{AnswerPoint, DraftReply, Reply, ResolveThread, StartThread};
use model::error::Result;
use model::ids::{ProposalId, ThreadId};
use model::thread::{Kind, NewThread, Outcome, ThreadTarget};
use serde::{Deserialize, Serialize};

use crate::backend;
use crate::components::Selection;

/// A `draft` waits for the user's review. An answer is always a draft.
#[derive(Clone, Serialize, Deserialize)]
pub enum Act {
    Start { on: Option<Selection>, kind: Kind, draft: bool },
    Reply { thread: ThreadId, draft: bool },
    Answer { thread: ThreadId, outcome: Outcome },
    Resolve { thread: ThreadId, resolved: bool },
}

impl Act {
    /// Returns the id of the thread that it started, if any.
    pub(super) async fn send(self, proposal: ProposalId, body: String) -> Result<Option<ThreadId>> {
        match self {
            Self::Start { on, kind, draft } => {
                let (place, quote) = on.map_or((ThreadTarget::Whole, String::new()), |on| (on.place, on.quote));
                backend::call(StartThread { thread: NewThread { proposal, place, quote, kind, body, draft } }).await.map(Some)
            }
            Self::Reply { thread, draft: false } => backend::call(Reply { thread, body }).await.map(|_| None),
            Self::Reply { thread, draft: true } => backend::call(DraftReply { thread, body }).await.map(|_| None),
            Self::Answer { thread, outcome } => backend::call(AnswerPoint { thread, outcome, body }).await.map(|_| None),
            Self::Resolve { thread, resolved } => backend::call(ResolveThread { thread, resolved }).await.map(|()| None),
        }
    }

    pub(super) fn outcome(&self) -> Option<Outcome> {
        if let Self::Answer { outcome, .. } = self { Some(*outcome) } else { None }
    }
}
