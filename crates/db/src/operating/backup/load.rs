//! Fills a database from a backup. All of it is one transaction, so a restore that fails changes nothing.

use sqlx::postgres::PgCopyIn;
use sqlx::{PgConnection, Postgres, Transaction};
use time::OffsetDateTime;
use uuid::Uuid;

use super::catalogue::{Table, names};
use super::{catalogue, execute, lift_deadlines, quote};
use crate::schema;

/// Begins the transaction. A server that starts meanwhile waits for it as it would for a migration.
pub async fn begin(db: &mut PgConnection) -> sqlx::Result<Transaction<'_, Postgres>> {
    let mut transaction = schema::begin_migration(db).await?;
    lift_deadlines(&mut transaction).await?;
    // The check ends a long statement soon after the restore is interrupted. PostgreSQL on Windows refuses it.
    let settings = "set local client_min_messages = warning;
        set local maintenance_work_mem = '128MB';
        do $$ begin set local client_connection_check_interval = '1s'; exception when invalid_parameter_value then null; end $$";
    sqlx::raw_sql(settings).execute(&mut *transaction).await?;
    Ok(transaction)
}

/// Counts the other connections of Quorum to this database.
pub async fn count_others(db: &mut PgConnection) -> sqlx::Result<i64> {
    sqlx::query_scalar(
        "select count(*) from pg_stat_activity
         where datname = current_database() and pid <> pg_backend_pid() and application_name like 'quorum%'",
    )
    .fetch_one(db)
    .await
}

/// Returns whether anyone has an account. In a transaction, nobody can get one afterwards.
pub async fn has_accounts(db: &mut PgConnection) -> sqlx::Result<bool> {
    if !sqlx::query_scalar::<_, bool>("select to_regclass('accounts') is not null").fetch_one(&mut *db).await? {
        return Ok(false);
    }
    sqlx::raw_sql("lock table accounts in share mode").execute(&mut *db).await?;
    sqlx::query_scalar("select exists (select from accounts)").fetch_one(db).await
}

/// Drops Quorum's tables, views and functions, and nothing else that holds data.
pub async fn drop_schema(db: &mut PgConnection) -> sqlx::Result<()> {
    let objects = catalogue::list_objects(db).await?;
    let drops: String = objects.into_iter().filter(|(name, _)| catalogue::is_ours(name)).map(|(_, statement)| statement).collect();
    execute(db, format!("set local client_min_messages = warning; {drops}")).await
}

/// The statements that put back what [`suspend_checks`] took away.
pub struct Suspended(Vec<String>);

/// Empties the tables of the rows that migrations put there, and takes away triggers, foreign keys and plain indexes. Rows can then come
/// in any order, and cause nothing a second time.
pub async fn suspend_checks(db: &mut PgConnection, tables: &[Table]) -> sqlx::Result<Suspended> {
    let steps: Vec<(String, String)> = sqlx::query_as(
        "with ours as (select oid, oid::regclass as name from pg_class where oid = any($1::text[]::regclass[]))
         select away, back from (
             select 1 as step, format('drop index %s;', indexrelid::regclass) as away, pg_get_indexdef(indexrelid) as back
             from pg_index join ours on ours.oid = indrelid
             where not exists (select from pg_constraint where conindid = indexrelid)
             union all
             select 2, '', format('analyze %s', name) from ours
             union all
             select 3, format('alter table %s drop constraint %I;', conrelid::regclass, conname),
                 format('alter table %s add constraint %I %s', conrelid::regclass, conname, pg_get_constraintdef(pg_constraint.oid))
             from pg_constraint join ours on ours.oid = confrelid
             where contype = 'f'
             union all
             select 4, format('alter table %s disable trigger %I;', name, tgname), format('alter table %s enable trigger %I', name, tgname)
             from pg_trigger join ours on ours.oid = tgrelid
             where not tgisinternal
             union all
             select 5, '', format(
                 'select setval(pg_get_serial_sequence(%L, %L), coalesce(max(%I), 0) + 1, false) from %s', name, attname, attname, name
             )
             from pg_attribute join ours on ours.oid = attrelid
             where attidentity <> '' and not attisdropped
         ) as steps
         order by step",
    )
    .bind(tables.iter().map(|table| quote(&table.name)).collect::<Vec<_>>())
    .fetch_all(&mut *db)
    .await?;
    let (away, back): (String, Vec<String>) = steps.into_iter().unzip();
    execute(db, format!("{away} truncate {}", names(tables))).await?;
    Ok(Suspended(back))
}

/// Builds the indexes, checks the foreign keys, switches the triggers on and lets identity columns count on.
pub async fn resume_checks(db: &mut PgConnection, suspended: Suspended) -> sqlx::Result<()> {
    execute(db, suspended.0.join(";\n")).await
}

/// Starts copying rows in PostgreSQL's binary format. Freezing them saves the first vacuum from writing every page again.
pub async fn copy_in<'c>(db: &'c mut PgConnection, table: &Table) -> sqlx::Result<PgCopyIn<&'c mut PgConnection>> {
    let columns: Vec<String> = table.columns.iter().map(|column| quote(&column.name)).collect();
    db.copy_in_raw(&format!("copy {} ({}) from stdin (format binary, freeze)", quote(&table.name), columns.join(", "))).await
}

/// Marks the pictures that got no bytes, after a restore that keeps pictures in the database.
pub async fn mark_lost_pictures(db: &mut PgConnection) -> sqlx::Result<()> {
    let statement = "update pictures set lost_at = case when bytes is null then now() end
        where not removed and (bytes is null) <> (lost_at is not null)";
    sqlx::query(statement).execute(db).await.map(drop)
}

/// Puts the bytes of pictures into their rows.
pub async fn update_pictures(db: &mut PgConnection, teams: &[Uuid], hashes: &[&[u8]], bytes: &[&[u8]]) -> sqlx::Result<()> {
    sqlx::query(
        "update pictures set bytes = new.bytes
         from unnest($1::uuid[], $2::bytea[], $3::bytea[]) as new (team, hash, bytes)
         where pictures.team = new.team and pictures.hash = new.hash",
    )
    .bind(teams)
    .bind(hashes)
    .bind(bytes)
    .execute(db)
    .await
    .map(drop)
}

/// Signs everybody out, including those who were halfway through signing in, and revokes every API token.
pub async fn end_sessions(db: &mut PgConnection) -> sqlx::Result<()> {
    let statements = "delete from sessions; delete from challenges; update tokens set revoked_at = now() where revoked_at is null";
    sqlx::raw_sql(statements).execute(db).await.map(drop)
}

/// Switches every connection off and gives up what waits for it, which the original sends.
pub async fn switch_off_connections(db: &mut PgConnection, why: &str) -> sqlx::Result<()> {
    let statement = "with given_up as (update deliveries set state = 'skipped' where state = 'waiting')
        update connections set off = $1, is_broken = false, failing_since = null, problem = null";
    sqlx::query(statement).bind(why).execute(db).await.map(drop)
}

/// Records the backup's time, and returns whether mail is paused. The backup of a paused copy stays paused.
pub async fn record_backup(db: &mut PgConnection, backed_up_at: OffsetDateTime, pause_mail: bool) -> sqlx::Result<bool> {
    sqlx::query_scalar("update instance set backed_up_at = $1, mail_paused = mail_paused or $2 returning mail_paused")
        .bind(backed_up_at)
        .bind(pause_mail)
        .fetch_one(db)
        .await
}

/// Lists the next documents by id, each with its team's slug.
pub async fn list_documents(db: &mut PgConnection, after: Option<Uuid>) -> sqlx::Result<Vec<(Uuid, String)>> {
    sqlx::query_as(
        "select documents.id, teams.slug from documents join teams on teams.id = documents.team
         where documents.id > $1 order by documents.id limit 1000",
    )
    .bind(after.unwrap_or_default())
    .fetch_all(db)
    .await
}
