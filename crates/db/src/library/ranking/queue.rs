//! Tells which designs wait to be indexed, and hands each to one indexer.

use model::ids::{AccountId, DesignId, TeamId};
use sqlx::PgExecutor;
use uuid::Uuid;

use crate::Writer;

/// Lists designs to index: those that have changed, and those that never were.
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
        "#,
        limit,
    );
    Ok(designs.fetch_all(db).await?.into_iter().map(DesignId).collect())
}

pub struct DueDesign {
    pub id: Uuid,
    /// About how much there is to index. Storing a remark takes as long as 500 bytes of text.
    pub bytes: i64,
}

/// Lists the designs with these numbers in the order in which a search needs them: the `named` one, those whose titles have most of the
/// lower-case `words`, and then the most recently changed.
pub async fn list_due_among(
    db: impl PgExecutor<'_>,
    team: TeamId,
    numbers: &[i32],
    named: Option<i32>,
    words: &[&str],
    limit: i64,
) -> sqlx::Result<Vec<DueDesign>> {
    sqlx::query_as!(
        DueDesign,
        r#"
        select asked.id as "id!", (
            case when queued.is_text or not exists (select from search_texts where design = asked.id offset 0) then
                coalesce((select octet_length(text) from versions where design = asked.id order by number desc limit 1), 0)
                + (select coalesce(sum(log_bytes(id)), 0) from proposals where design = asked.id and state <> 'merged')
            else 0 end + (
                select coalesce(sum(500 + octet_length(body)), 0)
                from remarks
                where design = asked.id and not exists (select from search_remarks where source = remarks.id offset 0)
            )
        )::bigint as "bytes!"
        from (
            select id, row_number() over (
                order by number = $3 desc, (select count(*) from unnest($4::text[]) as word where strpos(lower(title), word) > 0) desc,
                    changed_at desc, number desc
            ) as place
            from designs
            where team = $1 and number = any($2)
            order by place
            limit $5
        ) as asked
        cross join lateral (select bool_or(is_text) as is_text from search_queue where design = asked.id) as queued
        order by asked.place
        "#,
        team.0,
        numbers,
        named,
        words as &[&str],
        limit,
    )
    .fetch_all(db)
    .await
}

/// Counts the imported designs that the viewer can read and whose first sentences the index does not have yet.
pub async fn count_unindexed_imports(db: impl PgExecutor<'_>, teams: &[Uuid], viewer: AccountId) -> sqlx::Result<i64> {
    sqlx::query_scalar!(
        r#"
        select count(*) as "count!"
        from designs
        where team = any($1) and imported_at is not null and readable(designs, $2)
            and not exists (select from search_texts where design = designs.id and first_sentence is not null)
        "#,
        teams,
        viewer.0,
    )
    .fetch_one(db)
    .await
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
            exists (select from search_texts where design = $1) as "is_indexed!"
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
