//! `quorum backup`: writes all data to one file while the server runs.

use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};

use backup::destination::Destination;
use backup::pictures::Missing;
use backup::{BackupError, Problems, destination, dump};
use clap::Args;
use platform::clock::Clock;
use tokio::time::Instant;

use self::interruption::Interruption;
use super::picture::WAYS_OUT;
use super::{CliError, database, io};
use crate::config::{ConfigError, DatabaseConfig, PictureConfig};

mod drill;
mod interruption;
mod nightly;
pub mod report;
pub mod restore;

/// Where to write the backup.
#[derive(Args, Debug)]
pub struct BackupArgs {
    /// A file, a folder (the file in it is named after the time), or `-` for standard output
    #[arg(value_name = "FILE|FOLDER|-")]
    target: PathBuf,
    /// Remove all but the newest N backups from the folder. If a picture is lost, the last backup that contains it is also kept
    #[arg(long, value_name = "N")]
    keep: Option<NonZeroUsize>,
    /// Keep running, and write a backup to the folder every night at 02:30 UTC. A night that was missed is made up for at once
    #[arg(long)]
    nightly: bool,
    #[command(flatten)]
    pictures: PictureConfig,
}

impl From<BackupError> for CliError {
    fn from(error: BackupError) -> Self {
        Self::System(error.to_string())
    }
}

/// Runs the command. Returns false if the backup was written but lacks pictures.
pub async fn run(settings: &DatabaseConfig, arguments: BackupArgs) -> Result<bool, CliError> {
    let BackupArgs { target, keep, nightly, .. } = &arguments;
    if (keep.is_some() || *nightly) && !target.is_dir() {
        let option = if *nightly { "--nightly" } else { "--keep" };
        return Err(ConfigError(format!("{option} needs a folder that exists, and {} is not one.", target.display())).into());
    }
    let mut interruption = Interruption::listen()?;
    if *nightly {
        nightly::run(settings, &arguments, &mut interruption).await
    } else {
        write(settings, &arguments, &mut interruption).await
    }
}

async fn write(settings: &DatabaseConfig, arguments: &BackupArgs, interruption: &mut Interruption) -> Result<bool, CliError> {
    let BackupArgs { target, keep, pictures, .. } = arguments;
    let began = Instant::now();
    let store = pictures.store()?;
    let destination = Destination::open(target, Clock::system().now())?;
    let mut db = interruption.guard(database::dedicated(settings)).await??;
    let written = interruption.guard(dump::write(&mut db, store.as_ref(), destination.output()?)).await??;
    let file = destination.finish().map_err(BackupError::Write)?;

    let contents = report::contents(&written.summary, began);
    match &file {
        Some((path, bytes)) => io::print(&format!("Wrote {} ({}): {contents}.", path.display(), report::size(*bytes)))?,
        None => io::warn(&format!("Wrote the backup: {contents}.")),
    }
    let missing = &written.missing_pictures;
    if !missing.is_empty() {
        name_missing(missing);
    }
    // A standby or a role that may only read cannot record it, and the backup is no worse for that.
    if let Err(error) = dump::record(&mut db, &written).await {
        io::warn(&format!("The time of the backup could not be recorded, so the operator's page will not show it: {error}."));
    }
    if let (Some(keep), Some((path, _))) = (keep, &file) {
        remove_older(path, *keep, missing)?;
    }
    Ok(missing.is_empty())
}

fn name_missing(missing: &[Missing]) {
    let mut problems = Problems::default();
    for Missing { team, name, why, .. } in missing {
        problems.add(format!("The picture {team}/{name} {why}."));
    }
    for line in report::lines(&problems) {
        io::warn(&line);
    }
    io::warn(&format!("The backup lacks {}. Everything else is in it. {WAYS_OUT}", report::count(problems.count, "picture")));
}

fn remove_older(newest: &Path, keep: NonZeroUsize, missing: &[Missing]) -> Result<(), CliError> {
    let (removed, holders) = destination::remove_older(newest, keep.get(), missing)
        .map_err(|error| CliError::System(format!("The backup is written, but older ones could not be removed: {error}.")))?;
    for holder in holders {
        io::warn(&format!("{} stays, because it may be the last backup with a picture that this one lacks.", holder.display()));
    }
    if removed == 0 { Ok(()) } else { io::print(&format!("Removed {}.", report::count(removed as u64, "older backup"))) }
}
