//! Notices that the database may have gone back in time, whichever tool has restored it.

use sqlx::{PgConnection, PgPool};
use uuid::Uuid;

use crate::readings;

/// Lets feeds skip the positions that were lost, and has pull requests read and their statuses set again.
///
/// A snapshot or a standby looks like any other start of PostgreSQL, so a mere restart has the same effects.
pub async fn notice(db: &PgPool) -> sqlx::Result<()> {
    let look = sqlx::query_scalar!(
        r#"select exists (select from instance where fingerprint is distinct from database_fingerprint()) as "is_new!""#
    );
    if !look.fetch_one(db).await? {
        return Ok(());
    }
    let mut tx = crate::begin(db).await?;
    // It finds no row if another process was first. A new installation has no fingerprint yet, and has lost nothing.
    let claim = sqlx::query_scalar!(
        r#"
        select fingerprint is not null or restored_at is not null as "is_restored!"
        from instance where fingerprint is distinct from database_fingerprint()
        for no key update
        "#
    );
    let Some(is_restored) = claim.fetch_optional(&mut *tx).await? else { return Ok(()) };
    sqlx::query!("update instance set fingerprint = database_fingerprint()").execute(&mut *tx).await?;
    if is_restored {
        raise_feed_floor(&mut tx).await?;
        let hosts = readings::queue_urgent(&mut tx, None).await?;
        repeat_statuses(&mut tx, &hosts).await?;
    }
    tx.commit().await
}

/// The clock's milliseconds are above whatever was lost, also if one backup is restored twice, and far below JavaScript's 2^53.
async fn raise_feed_floor(db: &mut PgConnection) -> sqlx::Result<()> {
    let query = sqlx::query!("update instance set feed_floor = greatest(feed_floor, extract(epoch from clock_timestamp()) * 1000)");
    query.execute(db).await.map(drop)
}

/// Sets the statuses again that can hold a pull request, because the host may have newer ones. A host that is off gets them later.
async fn repeat_statuses(db: &mut PgConnection, hosts: &[Uuid]) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        with forgotten as (
            update pull_requests set posted = null
            where state = 'open'
                and (id in (select pull_request from named_designs) or connection in (select id from connections where requires_design))
            returning id, connection
        )
        insert into deliveries (connection, type, subject, created_at, due_at)
        select connection, 'status', id, now(), 'epoch' from forgotten where connection = any($1)
        ",
        hosts,
    );
    query.execute(db).await.map(drop)
}
