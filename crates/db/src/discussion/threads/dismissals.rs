//! The mark on a blocking thread that an admin has taken off the gate.

use model::ids::{AccountId, ProposalId, ThreadId};
use time::OffsetDateTime;

use crate::Writer;

/// Dismisses a proposal's open blocking threads that are not dismissed yet, or `only` one of them. Returns the starter of each.
pub async fn dismiss(
    db: &mut Writer,
    proposal: ProposalId,
    only: Option<ThreadId>,
    by: AccountId,
    reason: &str,
    at: OffsetDateTime,
) -> sqlx::Result<Vec<Option<AccountId>>> {
    let query = sqlx::query_scalar!(
        "
        update threads set dismissed_by = $3, dismiss_reason = $4, dismissed_at = $5
        where proposal = $1 and ($2::uuid is null or id = $2) and kind = 'blocking' and resolved_at is null and dismissed_at is null
        returning created_by
        ",
        proposal.0,
        only.map(|thread| thread.0),
        by.0,
        reason,
        at,
    );
    Ok(query.fetch_all(&mut **db).await?.into_iter().map(|starter| starter.map(AccountId)).collect())
}

pub async fn end_dismissal(db: &mut Writer, thread: ThreadId) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "update threads set dismissed_by = null, dismiss_reason = null, dismissed_at = null where id = $1 and dismissed_at is not null",
        thread.0,
    );
    query.execute(&mut **db).await.map(drop)
}

/// Ends all of a proposal's dismissals. Returns false if there were none.
pub async fn end_dismissals(db: &mut Writer, proposal: ProposalId) -> sqlx::Result<bool> {
    let query = sqlx::query!(
        "update threads set dismissed_by = null, dismiss_reason = null, dismissed_at = null where proposal = $1 and dismissed_at is not null",
        proposal.0,
    );
    Ok(query.execute(&mut **db).await?.rows_affected() > 0)
}

/// Ends the dismissals of the threads whose starter is a person who can still review the design. Returns false if there were none.
pub async fn lapse_dismissals(db: &mut Writer, proposal: ProposalId) -> sqlx::Result<bool> {
    let query = sqlx::query!(
        "
        update threads set dismissed_by = null, dismiss_reason = null, dismissed_at = null
        where proposal = $1 and dismissed_at is not null and not is_machine(created_by)
            and exists (select from eligible where eligible.team = threads.team and eligible.account = threads.created_by)
            and exists (select from designs where designs.id = threads.design and readable(designs, threads.created_by))
        ",
        proposal.0,
    );
    Ok(query.execute(&mut **db).await?.rows_affected() > 0)
}
