//! The marks on a thread that decide whose turn it is: resolved, answered and assigned.

use model::ids::{AccountId, ProposalId, ThreadId};
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::Writer;

pub async fn resolve(db: &mut Writer, thread: ThreadId, by: AccountId, at: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!("update threads set resolved_by = $2, resolved_at = $3 where id = $1", thread.0, by.0, at).execute(&mut **db).await?;
    Ok(())
}

/// Reopens a thread and clears its answered mark.
pub async fn reopen(db: &mut Writer, thread: ThreadId) -> sqlx::Result<()> {
    sqlx::query!(
        "update threads set resolved_by = null, resolved_at = null, answered_by = null, answered_at = null where id = $1",
        thread.0,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Marks a thread as answered.
pub async fn mark_answered(db: &mut Writer, thread: ThreadId, by: AccountId, at: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!("update threads set answered_by = $2, answered_at = $3 where id = $1", thread.0, by.0, at).execute(&mut **db).await?;
    Ok(())
}

/// Assigns a thread. With `None` the proposal's authors are responsible.
pub async fn assign(db: &mut Writer, thread: ThreadId, to: Option<AccountId>) -> sqlx::Result<()> {
    sqlx::query!("update threads set assignee = $2 where id = $1", thread.0, to.map(|to| to.0)).execute(&mut **db).await?;
    Ok(())
}

/// Makes a resolved thread's starter its resolver. The earlier resolver is kept as the person who answered it.
pub async fn confirm_resolved(db: &mut Writer, thread: ThreadId, at: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!(
        "update threads set answered_by = resolved_by, answered_at = resolved_at, resolved_by = created_by, resolved_at = $2 where id = $1",
        thread.0,
        at,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Lists the threads for which `Thread::is_covered_by_approval` holds, each with `Thread::is_left_for_decision`.
pub async fn list_own_points(db: impl PgExecutor<'_>, proposal: ProposalId, account: AccountId) -> sqlx::Result<Vec<(ThreadId, bool)>> {
    let rows = sqlx::query!(
        r#"
        select id, due is not null or (
            select outcome in ('risk', 'parked') from comments where thread = threads.id and outcome is not null order by created_at desc, id desc limit 1
        ) is true as "is_left!"
        from threads
        where proposal = $1 and created_by = $2 and resolved_at is null and kind <> 'praise'
            and not exists (select from suggestions where suggestions.thread = threads.id and suggestions.state = 'open')
            and not exists (select from drafts where drafts.thread = threads.id and drafts.account = $2 and drafts.outcome is not null)
        "#,
        proposal.0,
        account.0,
    );
    Ok(rows.fetch_all(db).await?.into_iter().map(|row| (ThreadId(row.id), row.is_left)).collect())
}
