//! Requests from rooms to the committer, and their outcomes.

use std::sync::Arc;

use bytes::Bytes;
use db::checkpoints::ReplacedText;
use db::conflicts::MergeRecord;
use db::log::Batch;
use model::ids::{AccountId, ProposalId, TokenId};
use tokio::sync::oneshot;
use uuid::Uuid;

use crate::{EditTransaction, RoomError};

/// An update to append.
#[derive(Clone, Debug)]
pub struct PendingRow {
    pub bytes: Bytes,
    /// The author, or `None` for the server.
    pub account: Option<AccountId>,
    /// Whether the server made the edit, in which case a hold does not reject it.
    pub by_server: bool,
    /// The edit's idempotency key.
    pub cause: Option<String>,
    /// The proposal's base version after this row.
    pub base: Option<i32>,
    /// The Yjs clients that the author claims with this row.
    pub claims: Vec<u64>,
    /// The token whose socket sent the row, if the history and the claims are to name that.
    pub token: Option<TokenId>,
    /// The previous text, if it must be saved as a checkpoint.
    pub replaced_text: Option<Box<ReplacedText>>,
    /// The row's Yjs clients, if a browser sent it back after a restore. Then `account` is only its sender, and claims nothing.
    pub returned: Option<Vec<u64>>,
    /// The conflicts and the previous state, if the row merges a version or repairs the late edit in the row before it.
    pub merge: Option<Box<MergeRecord>>,
    /// Commits a server's edit together with a use case's rows. A row that has one also has a cause.
    pub transaction: Option<Arc<dyn EditTransaction>>,
}

impl PendingRow {
    /// Returns an edit of the server's own, which makes nobody an author.
    pub fn by_server(bytes: Bytes) -> Self {
        Self {
            bytes,
            account: None,
            by_server: true,
            cause: None,
            base: None,
            claims: Vec::new(),
            token: None,
            replaced_text: None,
            returned: None,
            merge: None,
            transaction: None,
        }
    }
}

/// One room's rows for a batch. Each room has at most one request outstanding, so the number of rooms bounds the channel.
#[derive(Debug)]
pub struct CommitRequest {
    pub document: ProposalId,
    pub rows: Vec<PendingRow>,
    pub reply: oneshot::Sender<CommitOutcome>,
}

impl CommitRequest {
    /// Returns whether all rows qualify for [`db::log::PlainBatch`].
    pub fn is_plain(&self) -> bool {
        let plain = |row: &PendingRow| {
            row.account.is_some()
                && !row.by_server
                && row.cause.is_none()
                && row.base.is_none()
                && row.claims.is_empty()
                && row.token.is_none()
                && row.replaced_text.is_none()
                && row.returned.is_none()
        };
        self.rows.iter().all(plain)
    }
}

/// The outcome of a request, which applies to all of its rows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CommitOutcome {
    /// The rows are on disk. Contains the latest seq.
    Committed(i64),
    /// The rows were rejected because of the document or an account.
    Refused(RefusalReason),
    /// A row with its own transaction was not appended. Contains the seq at which its cause was applied before, or else the reason.
    Declined(Result<i64, RoomError>),
    /// The database cannot store these rows.
    Failed,
}

/// Why rows were rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RefusalReason {
    /// The document is merged or closed.
    Closed,
    Held,
    /// An account may not write.
    Role,
    /// An edit with the same cause was already applied.
    Landed,
    /// A Yjs client belongs to another account.
    Client,
    /// The document no longer exists.
    Gone,
}

impl RefusalReason {
    /// Parses the statement's `refused` column.
    pub fn parse(column: &str) -> Self {
        match column {
            "closed" => Self::Closed,
            "held" => Self::Held,
            "landed" => Self::Landed,
            "client" => Self::Client,
            _ => Self::Role,
        }
    }

    /// Returns the answer to a server's edit that was among the rejected rows.
    pub fn error(self) -> RoomError {
        match self {
            Self::Closed | Self::Held | Self::Role => RoomError::ReadOnly,
            Self::Landed | Self::Client => RoomError::Outdated,
            Self::Gone => RoomError::NotFound,
        }
    }
}

/// Builds the statement's column arrays from these requests.
pub fn build_batch(requests: &[CommitRequest], committer: Uuid) -> Batch {
    let mut batch = Batch { committer: Some(committer), ..Batch::default() };
    for request in requests {
        push_rows(&mut batch, request.document, &request.rows);
    }
    batch
}

/// Adds all rows of one document to a batch.
pub fn push_rows(batch: &mut Batch, document: ProposalId, rows: &[PendingRow]) {
    batch.documents.push(document.0);
    for row in rows {
        batch.push_row(document, &row.bytes, row.account, row.by_server, row.cause.clone(), row.base);
        if let Some(before) = &row.replaced_text {
            batch.push_replaced_text(document, before.clone());
        }
        if let Some(clients) = &row.returned {
            batch.push_returned(document, clients.clone());
        }
        batch.merges.extend(row.merge.clone().map(|merge| (document.0, merge)));
        let Some(account) = row.account else { continue };
        for client in &row.claims {
            batch.push_claim(document, *client, account);
        }
        if let Some(token) = row.token {
            batch.push_token(document, token, row.claims.len());
        }
    }
}
