//! `quorum audit`: verifies that no one has altered recorded decisions directly in the database.

use clap::{Args, Subcommand};
use service::{AuditReport, Links};

use super::io::print;
use super::{CliError, database};
use crate::config::DatabaseConfig;

/// Verify that recorded decisions have not been altered.
#[derive(Debug, Subcommand)]
pub enum Audit {
    /// Verify each team's audit record, including its decisions and texts
    ///
    /// Exits with 0 if everything matches, 1 at the first entry that does not, and 2 if the check failed.
    Verify(Verify),
    /// Print the latest entry number and hash of each team's audit record, to store elsewhere
    Head(Head),
}

/// What to verify.
#[derive(Args, Debug)]
pub struct Verify {
    /// Only the team with this slug
    #[arg(long, value_name = "SLUG")]
    team: Option<String>,
    /// A hash printed earlier by “quorum audit head” (all 64 digits) that must still be in a record
    #[arg(long, value_name = "HASH")]
    head: Option<String>,
}

/// Which team to print.
#[derive(Args, Debug)]
pub struct Head {
    /// Only the team with this slug
    #[arg(long, value_name = "SLUG")]
    team: Option<String>,
}

/// Runs the command. Returns false if something does not match the record.
pub async fn run(settings: &DatabaseConfig, command: Audit) -> Result<bool, CliError> {
    let service = database::service(settings, Links::default()).await?;
    match command {
        Audit::Verify(Verify { team, head }) => {
            let results = service.audit_verify(team.as_deref(), head.as_deref()).await?;
            for checked in &results {
                print(&format_result(checked))?;
            }
            Ok(results.iter().all(|checked| checked.error.is_none()) && (head.is_none() || report_head(&results)?))
        }
        Audit::Head(Head { team }) => {
            for head in service.audit_heads(team.as_deref()).await? {
                print(&format!("{} {} {}", head.team, head.nth, head.hash))?;
            }
            Ok(true)
        }
    }
}

fn format_result(AuditReport { team, valid: right, error: wrong, .. }: &AuditReport) -> String {
    match wrong {
        None => format!("{team}: {right} entries, all as they were recorded"),
        Some(why) => format!("{team}: entry {} is wrong: {why}", right + 1),
    }
}

/// Prints where the `--head` hash is in the records, and returns whether it was found.
fn report_head(results: &[AuditReport]) -> Result<bool, CliError> {
    let entry = results.iter().find_map(|checked| Some((&checked.team, checked.expected_at?)));
    print(&match entry {
        Some((_, 0)) => "The hash belongs to a record without entries".into(),
        Some((team, nth)) => format!("The hash belongs to entry {nth} of {team}"),
        None => "The hash is in no record: the entries up to it were rewritten or removed".into(),
    })?;
    Ok(entry.is_some())
}
