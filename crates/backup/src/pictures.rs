//! Moves pictures into and out of a backup, wherever their bytes are kept.

use bytes::Bytes;
use data_encoding::HEXLOWER;
use db::backup::dump::PictureRow;
use db::backup::{dump, load};
use db::pictures::decode_name;
use futures::TryStreamExt;
use futures::future::{join_all, try_join_all};
use model::ids::TeamId;
use pictures::PictureStore;
use sqlx::PgConnection;
use time::OffsetDateTime;

use super::format::{Entry, Picture};
use super::writer::Writer;
use super::{BackupError, Result};

/// Pictures are handled together up to this number or these bytes, so that a distant store's delay is not paid for each.
const BATCH_COUNT: usize = 32;
const BATCH_BYTES: usize = 4 << 20;
/// After this many failures in a row the store counts as unreachable, because each one takes all its retries.
const MAX_STORE_FAILURES: usize = 64;

/// A picture whose bytes could not be had.
#[derive(Debug)]
pub struct Missing {
    pub team: TeamId,
    pub name: String,
    /// The rest of a sentence about it.
    pub why: String,
    cause: Cause,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Cause {
    /// It is not where it belongs, or does not match its hash.
    Lost,
    StoreFailed,
    NotTried,
}

impl Missing {
    /// Returns its path in a backup.
    pub fn path(&self) -> String {
        format!("pictures/{}/{}", self.team, self.name)
    }
}

/// Reads every picture and notes which are lost. Returns the number of intact ones, and the others.
pub async fn verify(db: &mut PgConnection, store: Option<&PictureStore>) -> Result<(u64, Vec<Missing>)> {
    let began = dump::now(db).await?;
    let (intact, missing) = read_all(db, store, None).await?;
    record(db, began, &missing).await?;
    Ok((intact, missing))
}

/// A store that fails or is not set says nothing about its pictures, so their marks stay as they are.
pub(super) async fn record(db: &mut PgConnection, at: OffsetDateTime, missing: &[Missing]) -> sqlx::Result<()> {
    let keys = |is_lost: bool| -> Vec<String> {
        let chosen = missing.iter().filter(|picture| (picture.cause == Cause::Lost) == is_lost);
        chosen.map(|picture| format!("{}/{:.64}", picture.team, picture.name)).collect()
    };
    let (lost, unknown) = (keys(true), keys(false));
    dump::record_lost(db, at, &lost, &unknown).await
}

/// Gives every intact picture to the writer, and returns their number and the others.
pub(super) async fn read_all(
    db: &mut PgConnection,
    store: Option<&PictureStore>,
    mut writer: Option<&mut Writer>,
) -> Result<(u64, Vec<Missing>)> {
    let (mut written, mut missing, mut failures) = (0, Vec::new(), 0);
    let mut rows = dump::stream_pictures(db);
    let mut has_more = true;
    while has_more {
        let (mut batch, mut bytes) = (Vec::new(), 0);
        while has_more && batch.len() < BATCH_COUNT && bytes < BATCH_BYTES {
            let row = rows.try_next().await?;
            has_more = row.is_some();
            bytes += row.as_ref().map_or(0, |row| row.size.unsigned_abs() as usize);
            batch.extend(row);
        }
        let store = match store {
            None => Err("is not in the database, and --pictures is not set"),
            Some(_) if failures >= MAX_STORE_FAILURES => Err("was skipped, because the store keeps failing"),
            Some(store) => Ok(store),
        };
        for fetched in join_all(batch.into_iter().map(|row| fetch(row, store))).await {
            match fetched {
                Ok(picture) => {
                    (written, failures) = (written + 1, if store.is_ok() { 0 } else { failures });
                    if let Some(writer) = &mut writer {
                        writer.send(Entry::Picture(picture)).await?;
                    }
                }
                Err(picture) => {
                    failures += usize::from(picture.cause == Cause::StoreFailed);
                    missing.push(picture);
                }
            }
        }
    }
    Ok((written, missing))
}

async fn fetch(row: PictureRow, store: std::result::Result<&PictureStore, &str>) -> std::result::Result<Picture, Missing> {
    let (team, name) = (TeamId(row.team), decode_name(&row.hash, &row.media_type, row.width, row.height).ok());
    let shown = name.as_ref().map_or_else(|| HEXLOWER.encode(&row.hash), ToString::to_string);
    let missing = |cause: Cause, why: &str| Missing { team, name: shown.clone(), why: why.into(), cause };
    let name = name.ok_or_else(|| missing(Cause::NotTried, "has a format that this release does not know"))?;
    let bytes = match row.bytes {
        Some(bytes) => Bytes::from(bytes),
        None => store.map_err(|why| missing(Cause::NotTried, why))?.get(team, &name).await.map_err(|error| match error {
            object_store::Error::NotFound { .. } => missing(Cause::Lost, "is missing from the store that --pictures names"),
            error => missing(Cause::StoreFailed, &format!("cannot be read ({error})")),
        })?,
    };
    let picture = Some(Picture { team, name, bytes }).filter(Picture::is_intact);
    picture.ok_or_else(|| missing(Cause::Lost, "is damaged: it does not match its hash"))
}

/// Where a restore puts pictures.
pub enum PictureTarget {
    Database,
    Store(PictureStore),
    /// They are only verified, because a drill must not write to the real store.
    Nowhere,
}

/// The pictures that a restore has read but not stored yet.
#[derive(Default)]
pub(super) struct Batch(Vec<Picture>);

impl Batch {
    pub async fn add(&mut self, db: &mut PgConnection, target: &PictureTarget, picture: Picture) -> Result<()> {
        self.0.push(picture);
        let is_full = self.0.len() >= BATCH_COUNT || self.0.iter().map(|picture| picture.bytes.len()).sum::<usize>() >= BATCH_BYTES;
        if is_full { self.store(db, target).await } else { Ok(()) }
    }

    pub async fn store(&mut self, db: &mut PgConnection, target: &PictureTarget) -> Result<()> {
        let pictures = std::mem::take(&mut self.0);
        match target {
            PictureTarget::Database => {
                let teams: Vec<_> = pictures.iter().map(|picture| picture.team.0).collect();
                let (hashes, bytes): (Vec<_>, Vec<_>) = pictures.iter().map(|picture| (&picture.name.hash[..], &picture.bytes[..])).unzip();
                Ok(load::update_pictures(db, &teams, &hashes, &bytes).await?)
            }
            // A picture's name is its hash, so one that is left behind by a failed restore does no harm.
            PictureTarget::Store(store) => {
                let puts = pictures.iter().map(|picture| store.put(picture.team, &picture.name, picture.bytes.clone()));
                let failed = |error| BackupError::Refused(format!("A picture cannot be stored ({error}). Check QUORUM_PICTURES."));
                try_join_all(puts).await.map(drop).map_err(failed)
            }
            PictureTarget::Nowhere => Ok(()),
        }
    }
}
