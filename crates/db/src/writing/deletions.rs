//! History's entries for large deletions. Each is stored on the checkpoint with the text from before it.
//!
//! An entry no longer changes once an earlier text has been restored, because what comes back then was not moved.

use model::ids::{AccountId, ProposalId};
use model::timeline::DeletedText;
use serde_json::json;
use sqlx::PgExecutor;
use time::OffsetDateTime;
use uuid::Uuid;

/// Who deleted what.
#[derive(Clone, Debug)]
pub struct DeletionEntry {
    pub id: Uuid,
    /// `None` for Quorum itself, or if the author is unknown.
    pub by: Option<AccountId>,
    pub deleted: DeletedText,
}

/// Adds the entry to the checkpoint at `seq`.
pub(crate) async fn insert(
    db: impl PgExecutor<'_>,
    document: ProposalId,
    seq: i64,
    entry: &DeletionEntry,
    at: OffsetDateTime,
) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        update checkpoints
        set deleted_at = $3, deleted_by = $4, deleted = $5,
            -- if two processes save the same checkpoint, neither may remove it
            deletion = case when deleted_at is null then $6::uuid end
        where document = $1 and seq = $2
        ",
        document.0,
        seq,
        at,
        entry.by.map(|account| account.0),
        json!(entry.deleted),
        entry.id,
    );
    query.execute(db).await.map(drop)
}

pub async fn update(db: impl PgExecutor<'_>, document: ProposalId, id: Uuid, deleted: &DeletedText) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        update checkpoints set deleted = $3
        where document = $1 and deletion = $2
            and not exists (select from checkpoints as later where later.document = $1 and later.seq >= checkpoints.seq and later.replaced)
        ",
        document.0,
        id,
        json!(deleted),
    );
    query.execute(db).await.map(drop)
}

/// Removes the entry of a deletion that was a move. If the checkpoint was saved only for that deletion, it goes too, and this returns the
/// start and the authors of the writing session that it had ended.
pub async fn remove(db: impl PgExecutor<'_>, document: ProposalId, id: Uuid) -> sqlx::Result<Option<(OffsetDateTime, Vec<AccountId>)>> {
    let query = sqlx::query!(
        "
        with found as (
            select seq, first or ended_at <> deleted_at as is_needed from checkpoints
            where document = $1 and deletion = $2
                and not exists (select from checkpoints as later where later.document = $1 and later.seq >= checkpoints.seq and later.replaced)
        ), cleared as (
            update checkpoints set before_deletion = false, deleted_at = null, deleted_by = null, deleted = null, deletion = null
            where document = $1 and seq in (select seq from found where is_needed)
        )
        delete from checkpoints
        where document = $1 and seq in (select seq from found where not is_needed) and not replaced
        returning began_at, authors
        ",
        document.0,
        id,
    );
    Ok(query.fetch_optional(db).await?.map(|row| (row.began_at, row.authors.into_iter().map(AccountId).collect())))
}
