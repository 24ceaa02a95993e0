//! Tells which designs wait to be indexed, and hands each to one indexer.

use model::ids::{AccountId, DesignId, TeamId};
use sqlx::PgExecutor;
use uuid::Uuid;

use crate::Writer;

/// Lists designs to index: those that have changed, those that never were, and those that an earlier release indexed.
pub async fn list_due(db: impl PgExecutor<'_>, limit: i64) -> sqlx::Result<Vec<DesignId>> {
    let designs = sqlx::query_scalar!(
        r#"
        (select distinct design as "design!" from search_queue limit $1)
        union all
        (
            select id
            from (select id, changed_at from designs where not exists (select from search_texts where design = designs.id) offset 0) as new
            order by changed_at desc
            limit $1
        )
        union all
        (select design from search_texts where not is_current limit $1)
        "#,
        limit,
    );
    Ok(designs.fetch_all(db).await?.into_iter().map(DesignId).collect())
}

/// Lists the designs of a team that the viewer can read and whose texts have changed.
pub async fn list_queued_texts(db: impl PgExecutor<'_>, team: TeamId, viewer: AccountId, limit: i64) -> sqlx::Result<Vec<Uuid>> {
    sqlx::query_scalar!(
        r#"
        select design as "design!"
        from (select distinct design from search_queue where is_text offset 0) as queued
        where exists (select from designs where id = queued.design and team = $1 and readable(designs, $2) offset 0)
        limit $3
        "#,
        team.0,
        viewer.0,
        limit,
    )
    .fetch_all(db)
    .await
}

pub struct DueDesign {
    pub id: Uuid,
    /// About how much there is to index. Storing a remark takes as long as 500 bytes of text.
    pub bytes: i64,
    pub is_queued: bool,
}

/// Lists those of the designs that have changed or never were indexed, in the order given.
pub async fn list_due_among(db: impl PgExecutor<'_>, designs: &[Uuid]) -> sqlx::Result<Vec<DueDesign>> {
    sqlx::query_as!(
        DueDesign,
        r#"
        select asked.id as "id!", queued.is_text is not null as "is_queued!", (
            case when queued.is_text or indexed.design is null then
                coalesce((select octet_length(text) from versions where design = asked.id order by number desc limit 1), 0)
                + (select coalesce(sum(log_bytes(id)), 0) from proposals where design = asked.id and state <> 'merged')
            else 0 end + (
                select coalesce(sum(500 + octet_length(body)), 0)
                from remarks
                where design = asked.id and not exists (select from search_remarks where source = remarks.id offset 0)
            )
        )::bigint as "bytes!"
        from unnest($1::uuid[]) with ordinality as asked (id, place)
        cross join lateral (select bool_or(is_text) as is_text from search_queue where design = asked.id) as queued
        left join search_texts as indexed on indexed.design = asked.id
        where queued.is_text is not null or indexed.design is null
        order by asked.place
        "#,
        designs,
    )
    .fetch_all(db)
    .await
}

/// Puts designs that never were indexed before the others of their kind.
pub async fn enqueue(db: &mut Writer, designs: &[Uuid]) -> sqlx::Result<()> {
    sqlx::query!("insert into search_queue select id, false from designs where id = any($1) for key share skip locked", designs)
        .execute(&mut **db)
        .await?;
    Ok(())
}

/// What there is to index in a design.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Claim {
    /// Somebody else is indexing it.
    Taken,
    Nothing,
    Remarks,
    Everything,
}

/// Takes the design off the queue, unless somebody else is indexing it. A later change queues it again.
pub async fn claim(db: &mut Writer, design: DesignId) -> sqlx::Result<Claim> {
    let lock = sqlx::query_scalar!(r#"select pg_try_advisory_xact_lock(68, hashtext($1::uuid::text)) as "is_free!""#, design.0);
    if !lock.fetch_one(&mut **db).await? {
        return Ok(Claim::Taken);
    }
    let row = sqlx::query!(
        r#"
        with taken as (delete from search_queue where design = $1 returning is_text)
        select (select bool_or(is_text) from taken) as is_text,
            exists (select from search_texts where design = $1 and is_current) as "is_indexed!"
        "#,
        design.0,
    );
    let row = row.fetch_one(&mut **db).await?;
    Ok(match (row.is_indexed, row.is_text) {
        (true, None) => Claim::Nothing,
        (true, Some(false)) => Claim::Remarks,
        _ => Claim::Everything,
    })
}

/// Waits for the lock of [`claim`], and returns whether the design has yet to be indexed. It stays in the queue.
pub async fn lock_unindexed(db: &mut Writer, design: DesignId) -> sqlx::Result<bool> {
    sqlx::query!("select from pg_advisory_xact_lock(68, hashtext($1::uuid::text))", design.0).execute(&mut **db).await?;
    sqlx::query_scalar!(r#"select not exists (select from search_texts where design = $1) as "is_new!""#, design.0)
        .fetch_one(&mut **db)
        .await
}
