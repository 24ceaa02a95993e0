//! `quorum picture verify` and `repair`: pictures whose bytes are missing or damaged.

use std::collections::HashSet;
use std::path::Path;

use backup::BackupError;
use backup::format::Entry;
use backup::pictures::{self, Missing};
use service::Service;

use crate::cli::backup::report::count;
use crate::cli::backup::restore;
use crate::cli::io::print;
use crate::cli::{CliError, database};
use crate::config::DatabaseConfig;

pub const WAYS_OUT: &str = "Check QUORUM_PICTURES first. If a file is really lost, upload it again in its team, restore it from a \
    backup with “quorum picture repair FILE”, or remove it with “quorum picture remove”.";

type Store<'a> = Option<&'a ::pictures::PictureStore>;

pub async fn verify(settings: &DatabaseConfig, service: &Service, store: Store<'_>) -> Result<bool, CliError> {
    let (intact, missing) = find_missing(settings, store).await?;
    print(&format!("Intact: {}.", count(intact, "picture")))?;
    report(service, &missing).await
}

pub async fn repair(settings: &DatabaseConfig, service: &Service, store: Store<'_>, file: &Path) -> Result<bool, CliError> {
    let mut reader = restore::open(file).await?;
    let (_, mut missing) = find_missing(settings, store).await?;
    let mut wanted: HashSet<String> = missing.iter().map(Missing::path).collect();
    loop {
        match reader.next().await? {
            Entry::Picture(picture) if wanted.remove(&picture.path()) => {
                service.repair_picture(picture.team, &picture.name, picture.bytes.to_vec()).await?;
            }
            Entry::End(_) => break,
            _ => {}
        }
    }
    let repaired = missing.len() - wanted.len();
    missing.retain(|picture| wanted.contains(&picture.path()));
    print(&format!("Restored {} from the backup.", count(repaired as u64, "picture")))?;
    report(service, &missing).await
}

async fn find_missing(settings: &DatabaseConfig, store: Store<'_>) -> Result<(u64, Vec<Missing>), CliError> {
    let mut db = database::dedicated(settings).await?;
    Ok(pictures::verify(&mut db, store).await?)
}

/// Names the pictures and the ways out. Returns whether there are none.
async fn report(service: &Service, missing: &[Missing]) -> Result<bool, CliError> {
    let teams = db::teams::list(service.db(), None).await.map_err(BackupError::Sql)?;
    for Missing { team, name, why, .. } in missing {
        let slug = teams.iter().find(|row| row.id == *team).map_or_else(|| team.to_string(), |row| row.slug.clone());
        print(&format!("The picture {name} of {slug} {why}."))?;
    }
    print(if missing.is_empty() { "No picture is lost." } else { WAYS_OUT })?;
    Ok(missing.is_empty())
}
