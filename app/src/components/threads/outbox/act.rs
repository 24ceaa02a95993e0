//! The operation for each act.

use api::threads::{AnswerPoint, DraftReply, Reply, ResolveThread, StartThread};
use model::error::Result;
use model::ids::{ProposalId, ThreadId};
use model::outgoing::Act;
use model::thread::{NewThread, ThreadTarget};

use crate::backend;

/// Returns the id of the thread that it started, if any.
pub(super) async fn send(act: Act, proposal: ProposalId, body: String) -> Result<Option<ThreadId>> {
    match act {
        Act::Start { on, kind, draft } => {
            let (place, quote) = on.map_or((ThreadTarget::Whole, String::new()), |on| (on.place, on.quote));
            backend::call(StartThread { thread: NewThread { proposal, place, quote, kind, body, draft } }).await.map(Some)
        }
        Act::Reply { thread, draft: false } => backend::call(Reply { thread, body }).await.map(|_| None),
        Act::Reply { thread, draft: true } => backend::call(DraftReply { thread, body }).await.map(|_| None),
        Act::Answer { thread, outcome } => backend::call(AnswerPoint { thread, outcome, body }).await.map(|_| None),
        Act::Resolve { thread, resolved } => backend::call(ResolveThread { thread, resolved }).await.map(|()| None),
    }
}
