//! `quorum backup --nightly`: a schedule for containers, which have no timers.

use std::time::Duration;

use backup::destination;
use platform::clock::Clock;
use time::{OffsetDateTime, Time};

use super::interruption::Interruption;
use super::{BackupArgs, write};
use crate::cli::{CliError, io};
use crate::config::DatabaseConfig;

/// In UTC, counted from midnight.
const BACKUP_TIME: time::Duration = time::Duration::minutes(150);
/// The clock is read again and again, because a long sleep does not count the time in which the machine was suspended.
const POLL_INTERVAL: Duration = Duration::from_mins(1);
/// A database that is away or a disk that is full needs some time.
const RETRY_DELAY: Duration = Duration::from_mins(15);

/// Writes a backup whenever the folder has none since the last night, until a signal comes.
pub async fn run(settings: &DatabaseConfig, arguments: &BackupArgs, interruption: &mut Interruption) -> Result<bool, CliError> {
    while !interruption.has_come() {
        let outcome = match destination::has_backup_since(&arguments.target, last_night(Clock::system().now())) {
            Ok(true) => Ok(()),
            Ok(false) => write(settings, arguments, interruption).await.map(drop),
            Err(error) => Err(CliError::System(format!("Cannot read {}: {error}.", arguments.target.display()))),
        };
        let pause = outcome.map_or_else(
            |error| {
                io::warn(&format!("The backup failed, and will be tried again in 15 minutes. {error}"));
                RETRY_DELAY
            },
            |()| POLL_INTERVAL,
        );
        interruption.pause(pause).await;
    }
    Ok(true)
}

fn last_night(now: OffsetDateTime) -> OffsetDateTime {
    (now - BACKUP_TIME).replace_time(Time::MIDNIGHT) + BACKUP_TIME
}
