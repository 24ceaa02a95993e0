//! Checkpoints of live texts, saved at creation, at the end of each writing session, before a large deletion and before a restore.

use model::ids::{AccountId, ProposalId};
use sqlx::postgres::types::PgInterval;
use sqlx::{PgConnection, PgExecutor};
use time::OffsetDateTime;

use crate::history;
use crate::history::NewHistoryRow;

/// A document's text at one point in its log.
#[derive(Clone, Debug)]
pub struct Checkpoint {
    pub document: ProposalId,
    pub seq: i64,
    /// The session's first edit.
    pub began: OffsetDateTime,
    pub ended: OffsetDateTime,
    pub authors: Vec<AccountId>,
    pub text: String,
}

/// Why a checkpoint is stored permanently. Several reasons can apply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CheckpointReason {
    /// It is the initial text.
    First,
    /// It is the text from just before an older text was restored.
    Replaced,
    /// It is the text from before a large deletion.
    BeforeDeletion,
}

/// A text that is about to be replaced, or to lose a large part.
#[derive(Clone, Debug)]
pub struct ReplacedText {
    /// The first edit of the session that this ends. `None` if no one has written since the last checkpoint.
    pub began: Option<OffsetDateTime>,
    pub authors: Vec<AccountId>,
    pub text: String,
    pub by: Replacement,
}

/// What replaces a text.
#[derive(Clone, Debug)]
pub enum Replacement {
    /// An older text. Has the history entry, still without its seq.
    Restore(NewHistoryRow),
    /// A large deletion, which began this many rows before the row that saves the text.
    Deletion { earlier_rows: i64 },
}

/// Stores a replaced text for good, with its history entry if it has one. `seq` is the row before the row that brought it.
pub(crate) async fn insert_replaced(
    db: &mut PgConnection,
    document: ProposalId,
    seq: i64,
    replaced: &ReplacedText,
    ended: OffsetDateTime,
) -> sqlx::Result<()> {
    let ReplacedText { began, authors, text, by } = replaced.clone();
    let checkpoint = Checkpoint { document, seq, began: began.unwrap_or(ended), ended, authors, text };
    match by {
        Replacement::Restore(mut entry) => {
            entry.detail["before"] = seq.into();
            entry.at = ended;
            insert_permanent(&mut *db, &checkpoint, CheckpointReason::Replaced).await?;
            history::insert(db, entry).await
        }
        Replacement::Deletion { earlier_rows } => {
            insert_permanent(db, &Checkpoint { seq: seq - earlier_rows, ..checkpoint }, CheckpointReason::BeforeDeletion).await
        }
    }
}

/// Inserts a checkpoint, absorbing any that ended less than `gap` before it began and began less than `longest` before it ends, so that
/// reloading a page does not start a new session. Checkpoints are never merged across a permanent checkpoint.
pub async fn insert(db: impl PgExecutor<'_>, checkpoint: &Checkpoint, gap: PgInterval, longest: PgInterval) -> sqlx::Result<()> {
    let authors: Vec<_> = checkpoint.authors.iter().map(|author| author.0).collect();
    sqlx::query!(
        "
        with joined as (
            delete from checkpoints
            where document = $1 and ended_at > $3::timestamptz - $7::interval and began_at > $4::timestamptz - $8::interval and seq < $2
                and seq > (select coalesce(max(seq), -1) from checkpoints where document = $1 and (first or replaced or before_deletion))
                -- checked again on a row that has just become permanent
                and not (replaced or before_deletion)
            returning began_at, authors
        )
        insert into checkpoints as kept (document, seq, began_at, ended_at, authors, text)
        select $1, $2, coalesce((select min(began_at) from joined), $3), $4,
            array(select unnest(authors) from joined union select unnest($5::uuid[])), $6
        -- kept for good in the same moment, without what only the session knows
        on conflict (document, seq) do update
        set began_at = least(kept.began_at, excluded.began_at),
            authors = array(select unnest(kept.authors) union select unnest(excluded.authors))
        ",
        checkpoint.document.0,
        checkpoint.seq,
        checkpoint.began,
        checkpoint.ended,
        &authors,
        checkpoint.text,
        gap,
        longest,
    )
    .execute(db)
    .await?;
    Ok(())
}

/// Stores a permanent checkpoint. A session's checkpoint at the same seq becomes permanent instead.
pub async fn insert_permanent(db: impl PgExecutor<'_>, checkpoint: &Checkpoint, reason: CheckpointReason) -> sqlx::Result<()> {
    let authors: Vec<_> = checkpoint.authors.iter().map(|author| author.0).collect();
    sqlx::query!(
        "
        insert into checkpoints as kept (document, seq, began_at, ended_at, authors, text, first, replaced, before_deletion)
        values ($1, $2, $3, $4, $5, $6, $7, $8, $9)
        on conflict (document, seq) do update
        set first = kept.first or excluded.first, replaced = kept.replaced or excluded.replaced,
            before_deletion = kept.before_deletion or excluded.before_deletion
        ",
        checkpoint.document.0,
        checkpoint.seq,
        checkpoint.began,
        checkpoint.ended,
        &authors,
        checkpoint.text,
        reason == CheckpointReason::First,
        reason == CheckpointReason::Replaced,
        reason == CheckpointReason::BeforeDeletion,
    )
    .execute(db)
    .await?;
    Ok(())
}

pub async fn find_text(db: impl PgExecutor<'_>, document: ProposalId, seq: i64) -> sqlx::Result<Option<String>> {
    sqlx::query_scalar!("select text from checkpoints where document = $1 and seq = $2", document.0, seq).fetch_optional(db).await
}

/// Returns whether the checkpoint at `seq` was saved because its text was replaced.
pub async fn is_replaced(db: impl PgExecutor<'_>, document: ProposalId, seq: i64) -> sqlx::Result<bool> {
    sqlx::query_scalar!(
        r#"select exists (select from checkpoints where document = $1 and seq = $2 and replaced) as "replaced!""#,
        document.0,
        seq,
    )
    .fetch_one(db)
    .await
}

/// The time span and authors of a writing session.
#[derive(Clone, Debug)]
pub struct SessionSummary {
    /// The log's seq at the end of the session.
    pub seq: i64,
    pub began: OffsetDateTime,
    pub ended: OffsetDateTime,
    pub authors: Vec<AccountId>,
    /// Whether the next edit restored an older text.
    pub replaced: bool,
}

/// Finds the session that ended at `seq`, or the latest session if `seq` is `None`.
pub async fn find_session(db: impl PgExecutor<'_>, document: ProposalId, seq: Option<i64>) -> sqlx::Result<Option<SessionSummary>> {
    let row = sqlx::query!(
        r#"
        select seq, began_at, ended_at, authors, replaced
        from checkpoints
        where document = $1 and ($2::bigint is null or seq = $2)
        order by seq desc
        limit 1
        "#,
        document.0,
        seq,
    )
    .fetch_optional(db)
    .await?;
    let session = row.map(|row| SessionSummary {
        seq: row.seq,
        began: row.began_at,
        ended: row.ended_at,
        authors: row.authors.into_iter().map(AccountId).collect(),
        replaced: row.replaced,
    });
    Ok(session)
}
