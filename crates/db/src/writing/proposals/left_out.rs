//! The link between a merge and the proposal to which its later edits moved.

use model::ids::{AccountId, ProposalId};
use model::proposal::LeftOut;
use sqlx::PgExecutor;

use crate::Writer;
use crate::decode::person;

pub async fn mark_left_out(db: &mut Writer, new: ProposalId, merged: ProposalId) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "update proposals set left_out_of = (select merged_version from proposals where id = $2) where id = $1",
        new.0,
        merged.0
    );
    query.execute(&mut **db).await.map(drop)
}

/// Finds the merge that left out the edits with which a proposal began.
pub async fn find_left_out(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Option<LeftOut>> {
    let query = sqlx::query!(
        r#"
        select decisions.version as "version!", decisions.revision as "revision!", accounts.id as "by?", accounts.name as "by_name?"
        from proposals
        join decisions on decisions.design = proposals.design and decisions.version = proposals.left_out_of
        left join accounts on accounts.id = decisions.merged_by
        where proposals.id = $1
        "#,
        proposal.0,
    );
    Ok(query.fetch_optional(db).await?.map(|row| LeftOut { by: person(row.by, row.by_name), revision: row.revision, version: row.version }))
}

/// Finds the id and number of the open proposal to which a merge moved this writer's edits.
pub async fn find_rest(db: impl PgExecutor<'_>, merged: ProposalId, writer: AccountId) -> sqlx::Result<Option<(ProposalId, i32)>> {
    let query = sqlx::query!(
        "
        select rest.id, rest.number
        from proposals as merged
        join proposals as rest on rest.design = merged.design and rest.left_out_of = merged.merged_version
        where merged.id = $1 and rest.state in ('draft', 'in_review')
            and exists (select from contributions where document = rest.id and account = $2)
        ",
        merged.0,
        writer.0,
    );
    Ok(query.fetch_optional(db).await?.map(|row| (ProposalId(row.id), row.number)))
}

/// Finds the number of the proposal to which a merge moved the edits that the merged proposal's log ends with.
pub async fn find_rest_number(db: impl PgExecutor<'_>, merged: ProposalId) -> sqlx::Result<Option<i32>> {
    let query = sqlx::query_scalar!(
        "
        select rest.number
        from proposals as merged
        join proposals as rest on rest.design = merged.design and rest.left_out_of = merged.merged_version
        where merged.id = $1
            -- up to format 0085, a merge took those edits out of the log by a restore without an account
            and not exists (select from updates where document = $1 and seq = head($1) and account is null and exists (
                select from checkpoints where document = $1 and seq = updates.seq - 1 and replaced
            ))
        ",
        merged.0,
    );
    query.fetch_optional(db).await
}

/// Finds the title that a design's first merge left out and gave to this proposal, unless either has been renamed since.
pub async fn find_left_out_title(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Option<String>> {
    let query = sqlx::query_scalar!(
        "
        select proposals.title
        from proposals
        join designs on designs.id = proposals.design
        join versions as first on first.design = designs.id and first.number = proposals.left_out_of and first.title = designs.title
        where proposals.id = $1 and previous_version(designs.id, first.number) = 0
            and not exists (select from history where proposal = $1 and verb = 'renamed')
        ",
        proposal.0,
    );
    query.fetch_optional(db).await
}

/// Returns the version that a proposal's first edits were left out of, and when that was.
pub async fn find_left_out_of(db: impl PgExecutor<'_>, proposal: ProposalId) -> sqlx::Result<Option<(i32, time::OffsetDateTime)>> {
    let query = sqlx::query!("select left_out_of, created_at from proposals where id = $1", proposal.0);
    Ok(query.fetch_optional(db).await?.and_then(|row| Some((row.left_out_of?, row.created_at))))
}
