//! The proposals that have changed a design's accepted text, and those that would.

use model::account::Person;
use model::ids::{DesignId, ProposalId};
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::decode::person;

/// A proposal with its reason.
pub struct ChangeRow {
    pub id: ProposalId,
    pub number: i32,
    pub title: String,
    pub by: Person,
    /// The decision's summary, or else the proposal's rationale. It can be empty.
    pub reason: String,
    /// When it was merged, or else opened.
    pub at: OffsetDateTime,
    /// The version that it became, or else the one that it is based on.
    pub version: i32,
    /// The hash of that version's content.
    pub hash: Vec<u8>,
}

/// Lists the newest versions up to `last`, oldest first, each with the proposal that became it.
pub async fn list_merged(db: impl PgExecutor<'_>, design: DesignId, last: i32, limit: i64) -> sqlx::Result<Vec<ChangeRow>> {
    let rows = sqlx::query!(
        r#"
        select proposals.id as "id!", proposals.number as "number!", proposals.title as "title!", accounts.id as "by?", accounts.name as "by_name?",
            coalesce(decisions.corrected_summary, decisions.summary, without_authors(decisions.why, decisions.erased_names), '') as "reason!",
            versions.created_at as "created_at!", versions.number as "version!", versions.content_hash as "content_hash!"
        from versions
        join proposals on proposals.design = versions.design and proposals.merged_version = versions.number
        left join decisions on decisions.design = versions.design and decisions.version = versions.number
        left join accounts on accounts.id = proposals.created_by
        where versions.design = $1 and versions.number <= $2
        order by versions.number desc
        limit $3
        "#,
        design.0,
        last,
        limit,
    )
    .fetch_all(db)
    .await?;
    let merged = rows.into_iter().rev().map(|row| ChangeRow {
        id: ProposalId(row.id),
        number: row.number,
        title: row.title,
        by: person(row.by, row.by_name),
        reason: row.reason,
        at: row.created_at,
        version: row.version,
        hash: row.content_hash,
    });
    Ok(merged.collect())
}

/// Lists the newest open proposals that are based on an accepted version up to `last`.
pub async fn list_open(db: impl PgExecutor<'_>, design: DesignId, last: i32, limit: i64) -> sqlx::Result<Vec<ChangeRow>> {
    let rows = sqlx::query!(
        r#"
        select proposals.id as "id!", proposals.number as "number!", proposals.title as "title!", accounts.id as "by?", accounts.name as "by_name?",
            proposals.why as "why!", proposals.created_at as "created_at!", proposals.base as "base!", versions.content_hash as "content_hash!"
        from proposals
        join versions on versions.design = proposals.design and versions.number = proposals.base
        left join accounts on accounts.id = proposals.created_by
        where proposals.design = $1 and proposals.state in ('draft', 'in_review') and proposals.base <= $2
        order by proposals.number desc
        limit $3
        "#,
        design.0,
        last,
        limit,
    )
    .fetch_all(db)
    .await?;
    let open = rows.into_iter().map(|row| ChangeRow {
        id: ProposalId(row.id),
        number: row.number,
        title: row.title,
        by: person(row.by, row.by_name),
        reason: row.why,
        at: row.created_at,
        version: row.base,
        hash: row.content_hash,
    });
    Ok(open.collect())
}
