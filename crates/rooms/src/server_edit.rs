//! Edits that the server makes in a live text, and how a use case asks for one.

use std::sync::Arc;

use db::history::NewHistoryRow;
use model::ids::{AccountId, ProposalId};
use tokio::sync::oneshot;
use tokio::time::timeout;

use crate::event::RoomEvent;
use crate::{AnchorRange, EditTransaction, IncomingVersion, RoomError, Rooms};

/// An edit is rarely dropped twice, because each drop needs another edit that is refused at that moment.
const MAX_EDIT_ATTEMPTS: usize = 3;

/// An edit made by the server, which takes the same path as a peer's edit.
#[derive(Clone, Debug)]
pub struct ServerEdit {
    /// The requesting account, which becomes an author. `None` for Quorum itself, as when a merged version is applied.
    pub account: Option<AccountId>,
    /// An idempotency key. Edits with the same cause are applied only once.
    pub cause: Option<String>,
    pub change: TextChange,
}

/// What a server edit does.
#[derive(Clone, Debug)]
pub enum TextChange {
    /// Replaces the text, using word-level edits.
    Text(String),
    /// Like `Text`, but also saves the previous text as a checkpoint and writes the history entry, in the same transaction.
    Restore(String, NewHistoryRow),
    /// Replaces the text in all of these ranges, or in none of them.
    Replace(Vec<RangeReplacement>),
    /// Makes the changes from `base` to `text`, and keeps those that others have made since `base`. It is outdated if they conflict.
    Merge { base: String, text: String },
    /// Applies a Yjs update.
    Update(Vec<u8>),
    /// Merges an accepted version into the text. The proposal's new base and any conflicts are stored in the same transaction.
    Version(IncomingVersion),
}

/// A replacement for one range of the text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RangeReplacement {
    pub range: AnchorRange,
    /// The text that the range must contain. If empty, the whole document must be empty.
    pub original: String,
    pub replacement: String,
}

impl Rooms {
    /// Applies a server edit and returns its seq. If its cause was already applied, returns the earlier seq.
    pub async fn edit(&self, document: ProposalId, edit: ServerEdit) -> Result<i64, RoomError> {
        self.edit_with(document, edit, None).await
    }

    /// Does the same, and commits the edit in `transaction`. That never runs for an edit that changes nothing and has no cause.
    pub async fn edit_with(
        &self,
        document: ProposalId,
        edit: ServerEdit,
        transaction: Option<Arc<dyn EditTransaction>>,
    ) -> Result<i64, RoomError> {
        for _ in 1..MAX_EDIT_ATTEMPTS {
            match self.try_edit(document, edit.clone(), transaction.clone()).await {
                Err(RoomError::Dropped) => {}
                result => return result,
            }
        }
        self.try_edit(document, edit, transaction).await
    }

    async fn try_edit(
        &self,
        document: ProposalId,
        edit: ServerEdit,
        transaction: Option<Arc<dyn EditTransaction>>,
    ) -> Result<i64, RoomError> {
        if let Some(cause) = &edit.cause
            && let Some(seq) = db::log::find_seq_by_cause(&self.0.db, document, cause).await.map_err(|_| RoomError::Unavailable)?
        {
            return Ok(seq);
        }
        let (reply, response) = oneshot::channel();
        self.send(document, RoomEvent::Edit(edit, transaction, reply)).await.ok_or(RoomError::Unavailable)?;
        match timeout(self.0.limits.commit_timeout, response).await {
            Ok(Ok(result)) => result,
            _ => Err(RoomError::Unconfirmed),
        }
    }
}
