//! Draft replies, and those among them that answer or check a point.

use model::ids::{AccountId, ProposalId, ThreadId};
use model::thread::Outcome;
use sqlx::PgExecutor;

use crate::Writer;
use crate::comments::NewComment;

/// Inserts a draft reply to a thread of this proposal.
pub async fn insert_reply(db: &mut Writer, proposal: ProposalId, new: NewComment<'_>, outcome: Option<Outcome>) -> sqlx::Result<()> {
    sqlx::query!(
        "insert into drafts (id, proposal, account, thread, body, outcome, created_at) values ($1, $2, $3, $4, $5, $6, $7)",
        new.id.0,
        proposal.0,
        new.by.0,
        new.thread.0,
        new.body,
        outcome.map(Outcome::as_str),
        new.at,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Returns whether anyone has a draft reply in a thread, in which case the thread must not be deleted.
pub async fn has_reply(db: impl PgExecutor<'_>, thread: ThreadId) -> sqlx::Result<bool> {
    sqlx::query_scalar!(r#"select exists (select from drafts where thread = $1) as "has!""#, thread.0).fetch_one(db).await
}

/// Deletes the account's draft with an outcome in a thread, or only one with this outcome.
pub async fn delete_answer(db: &mut Writer, thread: ThreadId, account: AccountId, only: Option<Outcome>) -> sqlx::Result<()> {
    sqlx::query!(
        "delete from drafts where thread = $1 and account = $2 and outcome = coalesce($3, outcome)",
        thread.0,
        account.0,
        only.map(Outcome::as_str),
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Counts the account's drafts in a proposal that say "done" or "won't do".
pub async fn count_answers(db: impl PgExecutor<'_>, proposal: ProposalId, account: AccountId) -> sqlx::Result<i64> {
    sqlx::query_scalar!(
        r#"select count(*) as "count!" from drafts where proposal = $1 and account = $2 and outcome in ('done', 'wont_do')"#,
        proposal.0,
        account.0,
    )
    .fetch_one(db)
    .await
}
