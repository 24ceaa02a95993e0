//! Gate requirements that an admin has overridden for a revision.

use model::gate::RequirementName;
use model::ids::{AccountId, ProposalId};
use time::OffsetDateTime;

use crate::Writer;

pub async fn insert(
    db: &mut Writer,
    (proposal, revision, requirement): (ProposalId, i32, RequirementName),
    by: AccountId,
    reason: &str,
    at: OffsetDateTime,
) -> sqlx::Result<()> {
    sqlx::query!(
        "insert into overrides (proposal, revision, requirement, account, reason, at) values ($1, $2, $3, $4, $5, $6)",
        proposal.0,
        revision,
        requirement.as_str(),
        by.0,
        reason,
        at,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// Deletes the overrides of a requirement. Returns false if there were none.
pub async fn delete(db: &mut Writer, proposal: ProposalId, requirement: RequirementName) -> sqlx::Result<bool> {
    let done = sqlx::query!("delete from overrides where proposal = $1 and requirement = $2", proposal.0, requirement.as_str())
        .execute(&mut **db)
        .await?;
    Ok(done.rows_affected() > 0)
}
