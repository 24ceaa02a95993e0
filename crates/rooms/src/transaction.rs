//! Commits a server's edit together with the rows that belong to it, such as the acceptance of the suggestion that the edit applies.
//!
//! Such an edit has a transaction of its own, outside the group commit. The transaction can then wait for locks without delaying the
//! typing in other documents.

use std::fmt;
use std::sync::Arc;

use db::Writer;
use db::log::{AppendOutcome, Batch};
use futures::future::BoxFuture;
use model::error::AppError;
use model::ids::ProposalId;
use time::OffsetDateTime;
use tokio::sync::oneshot;
use tokio::time::{sleep, timeout};

use crate::committer::{CommitOutcome, PendingRow, RETRY_DELAY, RefusalReason, push_rows};
use crate::registry::SharedState;
use crate::{RoomError, wire};

/// The transaction that stores one edit and its rows. The use cases implement this trait, because rooms know nothing of their rules.
pub trait EditTransaction: Send + Sync {
    /// Locks the document, appends the edit, writes the rows and commits. Returns the edit's seq.
    ///
    /// The room waits for this call, so the call must not wait for the room. After `Unavailable` the call is repeated.
    fn commit<'a>(&'a self, edit: &'a PendingEdit) -> BoxFuture<'a, Result<i64, AppError>>;
}

impl fmt::Debug for dyn EditTransaction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("EditTransaction")
    }
}

/// A server's edit that its room has applied, and that is not in the log yet.
pub struct PendingEdit(Batch);

impl PendingEdit {
    pub fn changes_text(&self) -> bool {
        self.0.bytes.iter().any(|bytes| bytes != wire::EMPTY_UPDATE)
    }

    /// Appends the edit in a transaction that has locked the document. Returns the edit's seq, or why the log refuses the edit.
    pub async fn append(&self, tx: &mut Writer, at: OffsetDateTime) -> sqlx::Result<Result<i64, RoomError>> {
        Ok(match db::log::append(tx, &self.0, at).await?.pop() {
            Some(AppendOutcome { head: Some(seq), .. }) => Ok(seq),
            Some(AppendOutcome { refused, .. }) => Err(RefusalReason::parse(refused.as_deref().unwrap_or_default()).error()),
            None => Err(RoomError::NotFound),
        })
    }
}

/// Commits a row in its own transaction, for as long as the room waits for the outcome.
pub(crate) async fn commit(
    shared: Arc<SharedState>,
    document: ProposalId,
    (row, transaction): (PendingRow, Arc<dyn EditTransaction>),
    mut reply: oneshot::Sender<CommitOutcome>,
) {
    let (cause, mut batch) = (row.cause.clone().unwrap_or_default(), Batch::default());
    push_rows(&mut batch, document, &[row]);
    let edit = PendingEdit(batch);
    let attempts = async {
        loop {
            if let Ok(Some(outcome)) = timeout(shared.limits.commit_timeout, attempt(&shared, document, &cause, &edit, &*transaction)).await
            {
                return outcome;
            }
            sleep(RETRY_DELAY).await;
        }
    };
    let outcome = tokio::select! {
        outcome = attempts => outcome,
        () = reply.closed() => return,
    };
    let _ = reply.send(outcome);
}

/// Returns `None` if the database is unavailable.
async fn attempt(
    shared: &SharedState,
    document: ProposalId,
    cause: &str,
    edit: &PendingEdit,
    transaction: &dyn EditTransaction,
) -> Option<CommitOutcome> {
    match transaction.commit(edit).await {
        Ok(seq) => Some(CommitOutcome::Committed(seq)),
        Err(AppError::Unavailable(_)) => None,
        Err(refusal) => {
            // The refusal may come from an earlier attempt that was committed although its answer was lost.
            let earlier = db::log::find_seq_by_cause(&shared.db, document, cause).await.ok()?;
            Some(CommitOutcome::Declined(earlier.ok_or(RoomError::Refused(refusal))))
        }
    }
}
