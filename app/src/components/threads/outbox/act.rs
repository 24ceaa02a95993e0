//! The operation for each act.

use api::threads::{AnswerPoint, DraftReply, EditComment, Reply, ResolveThread, StartThread};
use model::error::Result;
use model::ids::{CommentId, ProposalId, ThreadId};
use model::outgoing::{Act, Outgoing};
use model::thread::{NewThread, ThreadTarget};

use crate::{backend, editor};

pub(super) async fn send(outgoing: Outgoing, proposal: ProposalId) -> Result<()> {
    let (comment, body) = (CommentId(outgoing.id), editor::write_comment(&outgoing.body).await?);
    // If an earlier attempt has arrived, the server keeps the words of that attempt.
    let edit = outgoing.is_reworded.then(|| EditComment { comment, body: body.clone() });
    let id = Some(comment);
    match outgoing.act {
        Act::Start { on, kind, draft } => {
            let (place, quote) = on.map_or((ThreadTarget::Whole, String::new()), |on| (on.place, on.quote));
            let thread = NewThread { proposal, place, quote, kind, body, draft };
            backend::call(StartThread { id: Some(ThreadId(comment.0)), thread }).await?;
        }
        Act::Reply { thread, draft: false } => _ = backend::call(Reply { id, thread, body }).await?,
        Act::Reply { thread, draft: true } => _ = backend::call(DraftReply { id, thread, body }).await?,
        Act::Answer { thread, outcome } => _ = backend::call(AnswerPoint { id, thread, outcome, body, shared: true }).await?,
        Act::Resolve { thread, resolved } => return backend::call(ResolveThread { thread, resolved }).await,
    }
    if let Some(edit) = edit { backend::call(edit).await } else { Ok(()) }
}
