//! Notices a restore, and keeps the server closed until an operator opens it. `migrations/0091_restores.sql` explains the mark.

use model::ids::AccountId;
use model::numbering::SKIPPED_NUMBERS;
use model::recovery::Admission;
use platform::clock::fresh_id;
use sqlx::{Connection, PgConnection, PgExecutor};
use time::OffsetDateTime;

use crate::Writer;

/// Records the restore if this database came from a dump, or if somebody has set `instance.restored_at`.
pub async fn notice(db: &mut PgConnection) -> sqlx::Result<()> {
    if compare_mark(db).await?.is_current {
        return Ok(());
    }
    let mut tx = db.begin().await?;
    crate::instance::lock(&mut *tx).await?;
    // Another process may have been first.
    let mark = compare_mark(&mut tx).await?;
    if mark.is_copied {
        record(&mut tx, None).await?;
    } else if mark.is_declared {
        apply(&mut tx, None).await?;
    } else {
        write_mark(&mut tx).await?;
    }
    tx.commit().await
}

struct Mark {
    /// Whether it exists, and tells of no restore.
    is_current: bool,
    is_copied: bool,
    is_declared: bool,
}

/// A new database and one of an older format have no mark yet.
async fn compare_mark(db: &mut PgConnection) -> sqlx::Result<Mark> {
    let query = sqlx::query_as!(
        Mark,
        r#"
        select (mark.xmin = written_by and mark.restored_at is not distinct from instance.restored_at) is true as "is_current!",
            (mark.xmin <> written_by) is true as "is_copied!",
            instance.restored_at is not null
                and instance.restored_at is distinct from coalesce(mark.restored_at, opened_restore) as "is_declared!"
        from instance left join restore_mark as mark on true
        "#
    );
    query.fetch_one(db).await
}

/// It must not run under a savepoint, where a row's `xmin` is not the id of the transaction.
async fn write_mark(db: &mut PgConnection) -> sqlx::Result<()> {
    let query = sqlx::query!(
        "
        insert into restore_mark (written_by, restored_at) select xid(pg_current_xact_id()), restored_at from instance
        on conflict (one) do update set written_by = excluded.written_by, restored_at = excluded.restored_at
        "
    );
    query.execute(db).await.map(drop)
}

/// Moves the mark on. A mark from a cluster's first transactions could equal the id with which a new cluster restores it.
pub async fn renew_mark(db: impl PgExecutor<'_>) -> sqlx::Result<()> {
    sqlx::query!("update restore_mark set written_by = xid(pg_current_xact_id()) where xmin = written_by").execute(db).await.map(drop)
}

/// Records a restore that has just happened, which closes the server. `backup` is when its backup began, if that is known.
pub async fn record(db: &mut PgConnection, backup: Option<OffsetDateTime>) -> sqlx::Result<()> {
    sqlx::query!("update instance set restored_at = clock_timestamp()").execute(&mut *db).await?;
    apply(db, backup).await
}

async fn apply(db: &mut PgConnection, backup: Option<OffsetDateTime>) -> sqlx::Result<()> {
    sqlx::query!(
        r#"
        with dated as (
            -- A dump or a snapshot has no date, but is at least as new as the last thing that happened in it.
            update instance
            set restored_from = coalesce($1, greatest(
                (select max(at) from security_events), (select max(at) from history), (select max(seen_at) from sessions)
            ))
            returning restored_from
        ), forgotten as (
            delete from admitted
        ), rechecked as (
            -- Open sockets check their callers again.
            insert into changes (account) select account from sessions union select account from tokens where revoked_at is null
        )
        insert into security_events (id, at, action, detail, awaits_log)
        select $2, clock_timestamp(), 'restored', coalesce(to_char(restored_from at time zone 'UTC', 'YYYY-MM-DD HH24:MI:SS "UTC"'), ''), true
        from dated
        "#,
        backup,
        fresh_id(),
    )
    .execute(&mut *db)
    .await?;
    skip_numbers(db).await?;
    write_mark(db).await
}

async fn skip_numbers(db: &mut PgConnection) -> sqlx::Result<()> {
    sqlx::query!("update teams set next_design = next_design + $1", SKIPPED_NUMBERS).execute(&mut *db).await?;
    let in_designs = sqlx::query!(
        "update designs set next_proposal = next_proposal + $1, version_floor = greatest(version_floor, version + 1) + $1",
        SKIPPED_NUMBERS,
    );
    in_designs.execute(&mut *db).await?;
    let in_proposals = sqlx::query!(
        "
        update proposals set revision_floor = greatest(revision_floor, (select max(number) + 1 from revisions where proposal = proposals.id)) + $1
        where state <> 'merged'
        ",
        SKIPPED_NUMBERS,
    );
    in_proposals.execute(db).await.map(drop)
}

/// Returns the time of the last restore.
pub async fn find_last(db: impl PgExecutor<'_>) -> sqlx::Result<Option<OffsetDateTime>> {
    sqlx::query_scalar!("select restored_at from instance").fetch_one(db).await
}

pub async fn is_closed(db: impl PgExecutor<'_>) -> sqlx::Result<bool> {
    sqlx::query_scalar!(r#"select is_server_closed() as "is_closed!""#).fetch_one(db).await
}

/// Returns whether the server was closed.
pub async fn open(db: &mut PgConnection) -> sqlx::Result<bool> {
    let query = sqlx::query!(
        "
        with forgotten as (delete from admitted)
        update instance set opened_restore = restored_at where opened_restore is distinct from restored_at
        "
    );
    Ok(query.execute(db).await?.rows_affected() == 1)
}

/// Returns whether an account may come in while the server is closed.
pub async fn is_admitted(db: impl PgExecutor<'_>, account: AccountId) -> sqlx::Result<bool> {
    let query = sqlx::query_scalar!(
        r#"select exists (select from accounts where id = $1 and (operator or id in (select account from admitted))) as "is_admitted!""#,
        account.0,
    );
    query.fetch_one(db).await
}

/// Returns false if the account was admitted already.
pub async fn admit(db: &mut Writer, account: AccountId) -> sqlx::Result<bool> {
    let query = sqlx::query!("insert into admitted (account) values ($1) on conflict do nothing", account.0);
    Ok(query.execute(&mut **db).await?.rows_affected() == 1)
}

/// Lists the admitted people and the teams' admins by name, without the operators.
pub async fn list_admissions(db: impl PgExecutor<'_>, limit: i64) -> sqlx::Result<Vec<Admission>> {
    let query = sqlx::query_as!(
        Admission,
        r#"
        select accounts.name, accounts.email, administered.teams as "teams!", admitted.account is not null as "is_admitted!"
        from accounts
        left join admitted on admitted.account = accounts.id
        cross join lateral (
            select array(
                select teams.name from members join teams on teams.id = members.team
                where members.account = accounts.id and role = 'admin' and deleted_at is null
                order by lower(teams.name)
            ) as teams
        ) as administered
        where kind = 'person' and not operator and suspended_at is null and (admitted.account is not null or administered.teams <> '{}')
        order by lower(accounts.name), accounts.id
        limit $1
        "#,
        limit,
    );
    query.fetch_all(db).await
}

/// Returns for each event, given by its time and action, whether a restore has lost it.
pub async fn find_lost_events(db: impl PgExecutor<'_>, times: &[OffsetDateTime], actions: &[String]) -> sqlx::Result<Vec<bool>> {
    let query = sqlx::query_scalar!(
        r#"
        -- A change that began just before the backup can be missing from it. Much older events may have been deleted since.
        select logged.at > coalesce(restored_from - interval '1 hour', '-infinity')
            and not exists (select from security_events as kept where kept.at = logged.at and kept.action = logged.action) as "is_lost!"
        from unnest($1::timestamptz[], $2::text[]) with ordinality as logged (at, action, nth), instance
        order by logged.nth
        "#,
        times,
        actions,
    );
    query.fetch_all(db).await
}
