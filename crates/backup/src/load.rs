//! Restores a backup into a database that nobody uses.

use std::collections::BTreeMap;
use std::time::Duration;

use db::backup::catalogue::Table;
use db::backup::{catalogue, load};
use db::{MIGRATIONS, schema};
use sqlx::{PgConnection, Postgres, Transaction};
use tokio::time::{Instant, sleep};

use super::format::{Entry, MANIFEST, SUMMARY, Summary};
use super::pictures::{Batch, PictureTarget};
use super::reader::Reader;
use super::{BackupError, Result};

/// PostgreSQL still lists the connections of a process for a moment after it has ended.
const EXIT_DELAY: Duration = Duration::from_secs(5);
/// A copy has the original's secrets, so receivers would take a trial for the real thing: a merge there would turn a pull request green.
const OFF_IN_A_COPY: &str = "This Quorum is a restored copy. If you switch the integration on, it sends to the same place as the original.";

pub struct Options {
    pub pictures: PictureTarget,
    pub end_sessions: bool,
    pub pause_mail: bool,
    /// Whether the server admits everybody at once.
    pub open: bool,
}

/// A restore that lacks only its commit. Dropping it leaves the database as it was.
pub struct Loaded<'c> {
    pub transaction: Transaction<'c, Postgres>,
    pub summary: Summary,
    pub mail_paused: bool,
}

/// Builds the backup's schema, fills it, and migrates it to this release.
pub async fn load<'c>(db: &'c mut PgConnection, reader: &mut Reader, options: &Options) -> Result<Loaded<'c>> {
    refuse_others(db).await?;
    let mut transaction = load::begin(db).await?;
    let db = &mut *transaction;
    make_room(db).await?;
    let (migration, created_at) = (reader.manifest.migration, reader.manifest.created_at);
    migrate(db, |version| version <= migration).await?;
    let mut tables = catalogue::list_tables(db).await?;
    tables.retain(|table| catalogue::is_ours(&table.name));
    compare_tables(&tables, &reader.manifest.tables, migration)?;

    let suspended = load::suspend_checks(db, &tables).await?;
    let summary = copy_entries(db, reader, &tables, &options.pictures).await?;
    load::resume_checks(db, suspended).await?;
    if catalogue::list_heads(db).await? != summary.audit_heads {
        return Err(BackupError::Damaged(format!("the audit records do not end where {SUMMARY} says")));
    }

    migrate(db, |version| version > migration).await?;
    if matches!(options.pictures, PictureTarget::Database) {
        load::mark_lost_pictures(db).await?;
    }
    db::time_zones::rename_unknown(db).await?;
    if options.end_sessions {
        load::end_sessions(db).await?;
    }
    if options.pause_mail {
        load::switch_off_connections(db, OFF_IN_A_COPY).await?;
    }
    let mail_paused = load::record_backup(db, created_at, options.pause_mail).await?;
    db::recovery::record(db, Some(created_at)).await?;
    if options.open {
        db::recovery::open(db).await?;
    }
    Ok(Loaded { transaction, summary, mail_paused })
}

async fn refuse_others(db: &mut PgConnection) -> Result<()> {
    let deadline = Instant::now() + EXIT_DELAY;
    while load::count_others(db).await? > 0 {
        if Instant::now() > deadline {
            return Err(BackupError::Refused("Another Quorum is connected to this database. Stop it, then restore.".into()));
        }
        sleep(Duration::from_millis(50)).await;
    }
    Ok(())
}

/// Drops the unused tables of a server that was started before the restore.
async fn make_room(db: &mut PgConnection) -> Result<()> {
    if load::has_accounts(db).await? {
        return Err(BackupError::Refused(
            "This database has accounts, and a restore never deletes data. Create an empty database, and point DATABASE_URL at it.".into(),
        ));
    }
    let applied = schema::list_applied(db).await?;
    if applied.iter().any(|applied| !MIGRATIONS.iter().any(|known| known.version == applied.version && *known.checksum == applied.checksum))
    {
        return Err(BackupError::Refused(
            "This database belongs to a newer Quorum or to another program. Create an empty one, and point DATABASE_URL at it.".into(),
        ));
    }
    if !applied.is_empty() {
        load::drop_schema(db).await?;
    }
    Ok(())
}

async fn migrate(db: &mut PgConnection, is_wanted: impl Fn(i64) -> bool) -> Result<()> {
    for migration in MIGRATIONS.iter().filter(|migration| is_wanted(migration.version)) {
        schema::apply(db, migration).await.map_err(|error| {
            BackupError::Refused(format!(
                "The tables cannot be created ({error}). DATABASE_URL must name an empty database that its user owns."
            ))
        })?;
    }
    Ok(())
}

/// After this check only the catalogue's names are used, so none from the file reaches a statement.
fn compare_tables(expected: &[Table], found: &[Table], migration: i64) -> Result<()> {
    match expected.iter().chain(found).find(|table| !expected.contains(table) || !found.contains(table)) {
        None => Ok(()),
        Some(table) => Err(BackupError::Unusable(format!(
            "The table {} in {MANIFEST} does not match schema {migration:04}. Either the backup is damaged, or the table was altered by \
             hand before it was written.",
            table.name.escape_debug()
        ))),
    }
}

async fn copy_entries(db: &mut PgConnection, reader: &mut Reader, tables: &[Table], target: &PictureTarget) -> Result<Summary> {
    let mut rows = BTreeMap::new();
    let mut entry = reader.next().await?;
    for table in tables {
        let count;
        (count, entry) = copy_table(db, reader, table, entry).await?;
        rows.insert(table.name.clone(), count);
    }
    let (mut batch, mut pictures) = (Batch::default(), 0_u64);
    let summary = loop {
        match entry {
            Entry::Picture(picture) => batch.add(db, target, picture).await?,
            Entry::Piece { table, .. } => return Err(BackupError::Damaged(format!("tables/{} is out of place", table.escape_debug()))),
            Entry::End(summary) => break summary,
        }
        pictures += 1;
        entry = reader.next().await?;
    };
    batch.store(db, target).await?;
    let without_bytes = summary.missing_pictures.saturating_add(summary.removed_pictures);
    let pictures_match = pictures == summary.pictures && summary.rows_of("pictures").checked_sub(pictures) == Some(without_bytes);
    if rows != summary.rows || !pictures_match {
        return Err(BackupError::Damaged(format!("the numbers of rows and pictures are not those in {SUMMARY}")));
    }
    Ok(summary)
}

/// Copies a table's pieces, beginning with `entry`. Returns the number of rows and the entry that follows them.
async fn copy_table(db: &mut PgConnection, reader: &mut Reader, table: &Table, mut entry: Entry) -> Result<(u64, Entry)> {
    if !matches!(&entry, Entry::Piece { table: name, .. } if *name == table.name) {
        return Err(BackupError::Damaged(format!("tables/{} is missing", table.name)));
    }
    let mut copy = load::copy_in(db, table).await?;
    loop {
        match entry {
            Entry::Piece { table: name, bytes } if name == table.name => {
                copy.send(bytes).await?;
            }
            next => return Ok((copy.finish().await.map_err(|error| blame(table, error))?, next)),
        }
        entry = reader.next().await?;
    }
}

/// Tells invalid rows (SQLSTATE classes 22 and 23) from a failure of the database.
fn blame(table: &Table, error: sqlx::Error) -> BackupError {
    match error.as_database_error() {
        Some(cause) if cause.code().is_some_and(|code| code.starts_with("22") || code.starts_with("23")) => {
            BackupError::Damaged(format!("tables/{} is not valid ({})", table.name, cause.message()))
        }
        _ => error.into(),
    }
}
