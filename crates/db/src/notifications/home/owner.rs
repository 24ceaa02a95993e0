//! The owner of the design that a proposal changes.

use model::ids::{AccountId, ProposalId};
use sqlx::PgExecutor;

/// Returns the owner if they did not open, write or review the proposal. With `unless_asked`, being asked to review counts too.
pub async fn find_absent_owner(db: impl PgExecutor<'_>, proposal: ProposalId, unless_asked: bool) -> sqlx::Result<Option<AccountId>> {
    let owner = sqlx::query_scalar!(
        r#"
        select designs.owner as "owner!"
        from proposals
        join designs on designs.id = proposals.design
        where proposals.id = $1 and designs.owner is not null and designs.owner is distinct from proposals.created_by
            and not exists (select from contributions where document = $1 and account = designs.owner)
            and not exists (select from reviews where proposal = $1 and account = designs.owner)
            and not ($2 and exists (select from asked where proposal = $1 and account = designs.owner))
        "#,
        proposal.0,
        unless_asked,
    );
    Ok(owner.fetch_optional(db).await?.map(AccountId))
}
