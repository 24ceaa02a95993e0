//! The operation for each act.

use std::time::Duration;

use api::threads::{AnswerPoint, DraftReply, EditComment, Reply, ResolveThread, StartThread};
use futures::channel::oneshot;
use leptos::prelude::*;
use model::error::{AppError, Result};
use model::ids::{CommentId, ProposalId, ThreadId};
use model::outgoing::{Act, Outgoing};
use model::thread::{NewThread, ThreadTarget};

use crate::{backend, editor};

/// An answer waits for its edits in this many steps, which make ten seconds.
const WAITS: usize = 200;
const WAIT: Duration = Duration::from_millis(50);

pub(super) async fn send(outgoing: Outgoing, proposal: ProposalId, has_unsaved_edits: StoredValue<bool>) -> Result<()> {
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
        Act::Answer { thread, outcome, changes } => {
            if !changes.edited.is_empty() {
                wait_until_saved(has_unsaved_edits).await?;
            }
            backend::call(AnswerPoint { id, thread, outcome, body, shared: true, changes }).await?;
        }
        Act::Resolve { thread, resolved } => return backend::call(ResolveThread { thread, resolved }).await,
    }
    if let Some(edit) = edit { backend::call(edit).await } else { Ok(()) }
}

/// The server finds an answer's changes in its own text, which must have the edits first.
pub async fn wait_until_saved(has_unsaved_edits: StoredValue<bool>) -> Result<()> {
    for _ in 0..WAITS {
        if has_unsaved_edits.try_get_value() != Some(true) {
            return Ok(());
        }
        let (wake, woken) = oneshot::channel();
        set_timeout(move || _ = wake.send(()), WAIT);
        _ = woken.await;
    }
    Err(AppError::Connection("The edits that belong to this answer have not reached the server yet.".into()))
}
