//! State changes of proposals: hold, release, close and reopen. The document's state, which every append checks, changes in the same
//! transaction, so nothing can be appended to a held or closed text.

use model::ids::{AccountId, DesignId, ProposalId};
use model::proposal::ClosedAs;
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::Writer;

/// Lists a design's open proposals with their base versions, oldest first.
pub async fn list_open(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Vec<(ProposalId, i32)>> {
    let rows =
        sqlx::query!("select id, base from proposals where design = $1 and state in ('draft', 'in_review') order by number", design.0)
            .fetch_all(db)
            .await?;
    Ok(rows.into_iter().map(|row| (ProposalId(row.id), row.base)).collect())
}

/// Puts a proposal on hold, which blocks editing until it is released.
pub async fn hold(db: &mut Writer, proposal: ProposalId, by: AccountId, at: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!("update proposals set held_by = $2, held_at = $3 where id = $1", proposal.0, by.0, at).execute(&mut **db).await?;
    Ok(())
}

/// Releases a hold.
pub async fn release(db: &mut Writer, proposal: ProposalId) -> sqlx::Result<()> {
    sqlx::query!("update proposals set held_by = null, held_at = null where id = $1", proposal.0).execute(&mut **db).await?;
    Ok(())
}

/// Closes a proposal and releases any hold. With `by_import`, the reason is Quorum's own sentence about the file.
pub async fn close(
    db: &mut Writer,
    proposal: ProposalId,
    by: AccountId,
    reason: &str,
    closed_as: Option<ClosedAs>,
    by_import: bool,
    at: OffsetDateTime,
) -> sqlx::Result<()> {
    sqlx::query!(
        "
        update proposals
        set state = 'closed', closed_by = $2, closed_at = $3, close_reason = $4, closed_as = $5, closed_by_import = $6,
            held_by = null, held_at = null
        where id = $1
        ",
        proposal.0,
        by.0,
        at,
        reason,
        closed_as.map(ClosedAs::as_str),
        by_import,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Reopens a proposal, in review if it has a revision and otherwise as a draft.
pub async fn reopen(db: &mut Writer, proposal: ProposalId) -> sqlx::Result<()> {
    sqlx::query!(
        "
        update proposals
        set state = case when exists (select from revisions where revisions.proposal = proposals.id) then 'in_review' else 'draft' end,
            closed_by = null, closed_at = null, close_reason = null, closed_by_import = false
        where id = $1
        ",
        proposal.0,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}
