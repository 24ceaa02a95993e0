//! Writes a backup of a database of any release, without changing or migrating it.

use std::io::Write;

use ::pictures::PictureStore;
use db::backup::catalogue::Table;
use db::backup::{catalogue, dump};
use db::{MIGRATIONS, schema};
use futures::TryStreamExt;
use sqlx::PgConnection;

use super::format::{Entry, FORMAT, Manifest, PIECE_BYTES, Summary};
use super::pictures::Missing;
use super::writer::Writer;
use super::{BackupError, Result, pictures};

/// A backup that was written to its end.
pub struct Written {
    pub manifest: Manifest,
    pub summary: Summary,
    pub missing_pictures: Vec<Missing>,
}

pub async fn write(db: &mut PgConnection, store: Option<&PictureStore>, output: Box<dyn Write + Send>) -> Result<Written> {
    loop {
        let expected = read_schema(db).await?;
        let mut snapshot = dump::begin(db, &expected.tables).await?;
        // A migration may have come before the locks.
        if read_schema(&mut snapshot).await? != expected {
            snapshot.rollback().await?;
            continue;
        }
        let Schema { migration, tables, foreign } = expected;
        for table in foreign {
            tracing::warn!("the table {table} is not Quorum's, and is left out");
        }
        let created_at = dump::now(&mut snapshot).await?;
        let manifest = Manifest { format: FORMAT, version: env!("CARGO_PKG_VERSION").into(), migration, created_at, tables };
        let written = write_snapshot(&mut snapshot, store, manifest, output).await?;
        snapshot.rollback().await?;
        return Ok(written);
    }
}

/// Notes in the database which pictures are lost, and the backup's time if it has all of them. An old schema has no place for either.
pub async fn record(db: &mut PgConnection, Written { manifest, missing_pictures, .. }: &Written) -> sqlx::Result<()> {
    let has = |table: &str, column: &str| {
        manifest.tables.iter().filter(|own| own.name == table).flat_map(|own| &own.columns).any(|own| own.name == column)
    };
    if missing_pictures.is_empty() && has("instance", "backed_up_at") {
        dump::record(db, manifest.created_at).await?;
    }
    if has("pictures", "lost_at") {
        pictures::record(db, manifest.created_at, missing_pictures).await?;
    }
    Ok(())
}

#[derive(PartialEq, Eq)]
struct Schema {
    migration: i64,
    tables: Vec<Table>,
    /// Tables that somebody else put there. A restore could not create them.
    foreign: Vec<String>,
}

async fn read_schema(db: &mut PgConnection) -> Result<Schema> {
    let applied = schema::list_applied(db).await?.last().map(|newest| newest.version);
    // A later release may have added tables that this one does not know.
    let is_newer = MIGRATIONS.iter().all(|known| Some(known.version) < applied);
    let (tables, foreign): (Vec<_>, Vec<_>) =
        catalogue::list_tables(db).await?.into_iter().partition(|table| is_newer || catalogue::is_ours(&table.name));
    let migration = applied.filter(|_| tables.iter().any(|table| table.name == "audit")).ok_or_else(|| {
        BackupError::Refused("This database holds no Quorum data, so there is nothing to back up. Check DATABASE_URL.".into())
    })?;
    Ok(Schema { migration, tables, foreign: foreign.into_iter().map(|table| table.name).collect() })
}

async fn write_snapshot(
    db: &mut PgConnection,
    store: Option<&PictureStore>,
    manifest: Manifest,
    output: Box<dyn Write + Send>,
) -> Result<Written> {
    let mut writer = Writer::start(output, manifest.clone());
    let mut summary = Summary { audit_heads: catalogue::list_heads(db).await?, ..Summary::default() };
    for table in &manifest.tables {
        summary.rows.insert(table.name.clone(), write_table(db, table, &mut writer).await?);
    }
    let (pictures, missing_pictures) = pictures::read_all(db, store, Some(&mut writer)).await?;
    (summary.pictures, summary.missing_pictures) = (pictures, missing_pictures.len() as u64);
    summary.removed_pictures = summary.rows_of("pictures").saturating_sub(summary.pictures + summary.missing_pictures);
    writer.send(Entry::End(summary.clone())).await?;
    Ok(Written { manifest, summary, missing_pictures })
}

/// Writes a table in pieces, and returns the number of its rows.
async fn write_table(db: &mut PgConnection, table: &Table, writer: &mut Writer) -> Result<u64> {
    let mut stream = dump::copy_out(db, table).await?;
    let (mut piece, mut messages) = (Vec::with_capacity(PIECE_BYTES), 0_u64);
    while let Some(mut message) = stream.try_next().await? {
        messages += 1;
        while piece.len() + message.len() > PIECE_BYTES {
            piece.extend_from_slice(&message.split_to(PIECE_BYTES - piece.len()));
            let bytes = std::mem::replace(&mut piece, Vec::with_capacity(PIECE_BYTES));
            writer.send(Entry::Piece { table: table.name.clone(), bytes }).await?;
        }
        piece.extend_from_slice(&message);
    }
    writer.send(Entry::Piece { table: table.name.clone(), bytes: piece }).await?;
    Ok(messages.saturating_sub(1))
}
