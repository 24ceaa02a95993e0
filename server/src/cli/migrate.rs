//! Brings the schema up to date, or says why it cannot.

use std::fmt::Display;
use std::time::Duration;

use clap::Args;
use db::schema;
use sqlx::{Connection, PgConnection};
use tokio::time::{Instant, sleep};

use super::{CliError, database, io};
use crate::config::DatabaseConfig;

mod plan;

pub use plan::Plan;

/// How long a migration is retried while others, such as a backup, use its tables.
const RETRY_FOR: Duration = Duration::from_mins(10);
/// Lets the work that queued behind an attempt get through.
const RETRY_DELAY: Duration = Duration::from_secs(1);
/// PostgreSQL still lists the connections of a process for a moment after it has ended.
const EXIT_DELAY: Duration = Duration::from_secs(1);

#[derive(Debug, Args)]
pub struct MigrateArgs {
    /// Change nothing. Show the missing migrations, the older processes that must stop first, and the age of the newest backup
    ///
    /// Exits with 1 if this version cannot use the database.
    #[arg(long)]
    plan: bool,
}

/// Runs `quorum migrate`. Returns false if the plan shows that this binary cannot use the database.
pub async fn run(settings: &DatabaseConfig, arguments: MigrateArgs) -> Result<bool, CliError> {
    if !arguments.plan {
        return apply(settings).await.map(|()| true);
    }
    let plan = plan(settings).await?;
    let mut lines = vec![plan.summary()];
    if plan.format().is_some() {
        lines.extend(plan.missing().map(|migration| format!("  {:04} {}", migration.version, migration.description)));
        lines.extend(plan.problem().into_iter().chain(plan.still_running()));
        let age = schema::find_backup_age(&mut database::dedicated(settings).await?).await.map_err(unreadable)?;
        lines.push(describe_backup(age));
    }
    io::print(&lines.join("\n"))?;
    Ok(plan.problem().is_none())
}

/// Compares the database's schema with this binary's, and changes nothing.
pub async fn plan(settings: &DatabaseConfig) -> Result<Plan, CliError> {
    Plan::read(&mut database::dedicated(settings).await?).await.map_err(unreadable)
}

/// Runs the missing migrations, each in its own transaction, and notices a restored dump. With nothing to do, it takes no lock.
pub async fn apply(settings: &DatabaseConfig) -> Result<(), CliError> {
    let mut db = database::dedicated(settings).await?;
    let mut plan = Plan::read(&mut db).await.map_err(unreadable)?;
    if plan.still_running().is_some() {
        sleep(EXIT_DELAY).await;
        plan = Plan::read(&mut db).await.map_err(unreadable)?;
    }
    let is_upgrade = plan.format().is_some();
    refuse_obstacles(&plan, is_upgrade)?;
    if plan.missing().next().is_some()
        && let Err(error) = apply_missing(&mut db, is_upgrade).await
    {
        // PostgreSQL's own message names only a character that it cannot convert.
        return Err(match db::check::load_facts(&mut db).await.ok().and_then(|facts| facts.encoding_problem()) {
            Some(problem) => CliError::Database(format!("{error} {problem}")),
            None => error,
        });
    }
    db::recovery::notice(&mut db).await.map_err(|error| CliError::Database(format!("The check for a restore failed: {error}.")))?;
    // The work is committed, so a failure to say goodbye does not matter.
    let _ = db.close().await;
    Ok(())
}

async fn apply_missing(db: &mut PgConnection, is_upgrade: bool) -> Result<(), CliError> {
    let mut blocked_since = None;
    loop {
        let mut transaction = schema::begin_migration(db).await.map_err(failed)?;
        // Read again under the lock, because another process may have migrated or started meanwhile.
        let plan = Plan::read(&mut transaction).await.map_err(unreadable)?;
        refuse_obstacles(&plan, is_upgrade)?;
        let Some(migration) = plan.missing().next() else { return transaction.rollback().await.map_err(failed) };
        let name = format!("{:04} ({})", migration.version, migration.description);
        match schema::apply(&mut transaction, migration).await {
            Ok(()) => {
                transaction.commit().await.map_err(failed)?;
                blocked_since = None;
                if is_upgrade {
                    tracing::info!("applied migration {name}");
                }
            }
            Err(error) if schema::is_blocked(&error) => {
                transaction.rollback().await.map_err(failed)?;
                let since = blocked_since.get_or_insert_with(|| {
                    tracing::warn!("migration {name} is waiting for a table that is in use, perhaps by a backup");
                    Instant::now()
                });
                if since.elapsed() > RETRY_FOR {
                    return Err(CliError::Database(format!(
                        "Migration {name} waited ten minutes for a table that is in use, and changed nothing. Let the backup or other long \
                         transaction finish (pg_stat_activity lists them), then try again."
                    )));
                }
                sleep(RETRY_DELAY).await;
            }
            Err(error) => return Err(failed(error)),
        }
    }
}

/// No process can be serving from a database that began empty, so only an upgrade looks for older ones.
fn refuse_obstacles(plan: &Plan, is_upgrade: bool) -> Result<(), CliError> {
    plan.problem().or_else(|| plan.still_running().filter(|_| is_upgrade)).map_or(Ok(()), |reason| Err(CliError::Database(reason)))
}

fn describe_backup(age_in_seconds: Option<i64>) -> String {
    let Some(minutes) = age_in_seconds.map(|seconds| seconds / 60) else {
        return "No backup is recorded. Make one with “quorum backup FILE”.".to_owned();
    };
    let age = match minutes {
        ..2 => "less than 2 minutes".to_owned(),
        2..120 => format!("{minutes} minutes"),
        120..2880 => format!("{} hours", minutes / 60),
        _ => format!("{} days", minutes / 1440),
    };
    format!("The newest backup is {age} old.")
}

fn unreadable(error: impl Display) -> CliError {
    CliError::Database(format!("The state of the schema could not be read: {error}."))
}

fn failed(error: impl Display) -> CliError {
    CliError::Database(format!("The schema could not be migrated: {error}. The failed step changed nothing."))
}
