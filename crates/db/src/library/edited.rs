//! Tells which texts have been edited since their designs' titles and backlinks were read from them.

use model::ids::{DesignId, ProposalId, TeamId};
use sqlx::PgExecutor;
use time::OffsetDateTime;

use crate::Writer;

/// A document whose latest text is not indexed yet.
pub struct UnindexedDocument {
    pub document: ProposalId,
    pub design: DesignId,
    /// The seq of its latest update.
    pub head: i64,
}

/// Lists unindexed documents that have been idle since `quiet_since` or waiting since `waiting_since`, longest idle first.
pub async fn list_unindexed(
    db: impl PgExecutor<'_>,
    quiet_since: OffsetDateTime,
    waiting_since: OffsetDateTime,
    limit: i64,
) -> sqlx::Result<Vec<UnindexedDocument>> {
    // Checks the end of every open log, about 10 ms for 10,000. A dirty flag would need a write on every keystroke.
    let rows = sqlx::query!(
        r#"
        with behind as materialized (
            select id, head, indexed from logs where state <> 'closed' and head > indexed
        ),
        timed as materialized (
            select
                id,
                head,
                -- a row that compaction has removed is old enough
                (select at from updates where document = id and seq = head) as newest,
                (select at from updates where document = id and seq = indexed + 1) as oldest
            from behind
        )
        select timed.id as "id!", timed.head as "head!", proposals.design
        from timed
        join proposals using (id)
        where newest is null or newest <= $1 or oldest <= $2
        order by newest nulls first
        limit $3
        "#,
        quiet_since,
        waiting_since,
        limit,
    )
    .fetch_all(db)
    .await?;
    Ok(rows
        .into_iter()
        .map(|row| UnindexedDocument { document: ProposalId(row.id), design: DesignId(row.design), head: row.head })
        .collect())
}

/// Marks a document as indexed up to `seq` and sets the design's `changed_at` to that update's time (`now` if it was compacted).
pub async fn mark_indexed(db: &mut Writer, document: ProposalId, seq: i64, now: OffsetDateTime) -> sqlx::Result<()> {
    sqlx::query!(
        "
        with document as (
            update documents set indexed = $2 where id = $1 and indexed < $2 returning id
        )
        update designs
        set changed_at = greatest(designs.changed_at, coalesce(updates.at, $3))
        from document
        join proposals on proposals.id = document.id
        left join updates on updates.document = document.id and updates.seq = $2
        where designs.id = proposals.design
        ",
        document.0,
        seq,
        now,
    )
    .execute(&mut **db)
    .await?;
    Ok(())
}

/// The text that gives a design its title and backlinks.
#[derive(Debug, PartialEq, Eq)]
pub struct IndexSource {
    pub team: TeamId,
    pub title: String,
    /// The latest accepted version.
    pub version: i32,
    /// The latest open proposal, whose live text is indexed instead of the accepted text.
    pub open: Option<ProposalId>,
}

pub async fn find_source(db: impl PgExecutor<'_>, design: DesignId) -> sqlx::Result<Option<IndexSource>> {
    let row = sqlx::query!(
        r#"
        select designs.team, designs.title, designs.version, open.id as "open?"
        from designs
        left join lateral (
            select id from proposals
            where proposals.design = designs.id and proposals.state in ('draft', 'in_review')
            order by proposals.number desc
            limit 1
        ) as open on true
        where designs.id = $1
        "#,
        design.0,
    )
    .fetch_optional(db)
    .await?;
    Ok(row.map(|row| IndexSource { team: TeamId(row.team), title: row.title, version: row.version, open: row.open.map(ProposalId) }))
}

/// Returns the seq up to which a document is indexed.
pub async fn find_indexed_seq(db: impl PgExecutor<'_>, document: ProposalId) -> sqlx::Result<i64> {
    Ok(sqlx::query_scalar!("select indexed from documents where id = $1", document.0).fetch_optional(db).await?.unwrap_or_default())
}
