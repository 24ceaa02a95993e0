//! `quorum audit`: prove that nobody has rewritten what was decided, beside the database.

use clap::{Args, Subcommand};

use super::io::print;
use super::{Failed, database};
use crate::config::Database;
use crate::service::{Checked, Links};

/// Prove that what was decided was not rewritten.
#[derive(Debug, Subcommand)]
pub enum Audit {
    /// Check each team's record, and the decisions and texts that it holds
    ///
    /// Ends with 0 when all is as it was recorded, with 1 at the first entry that is not, with 2 when that could not be found out.
    Verify(Verify),
    /// Print the newest number and hash of each team's record, to keep elsewhere
    Head(Head),
}

/// What to check.
#[derive(Args, Debug)]
pub struct Verify {
    /// Only this team's, by its name in links
    #[arg(long, value_name = "SLUG")]
    team: Option<String>,
    /// A hash that “quorum audit head” printed once, all 64 digits: it must still be in a record
    #[arg(long, value_name = "HASH")]
    head: Option<String>,
}

/// Whose to print.
#[derive(Args, Debug)]
pub struct Head {
    /// Only this team's, by its name in links
    #[arg(long, value_name = "SLUG")]
    team: Option<String>,
}

/// Runs the command; false: something is not as it was recorded.
pub async fn run(settings: &Database, command: Audit) -> Result<bool, Failed> {
    let service = database::service(settings, Links::default()).await?;
    match command {
        Audit::Verify(Verify { team, head }) => {
            let found = service.audit_verify(team.as_deref(), head.as_deref()).await?;
            for checked in &found {
                print(&said(checked))?;
            }
            Ok(found.iter().all(|checked| checked.wrong.is_none()) && (head.is_none() || kept(&found)?))
        }
        Audit::Head(Head { team }) => {
            for head in service.audit_heads(team.as_deref()).await? {
                print(&format!("{} {} {}", head.team, head.nth, head.hash))?;
            }
            Ok(true)
        }
    }
}

fn said(Checked { team, right, wrong, .. }: &Checked) -> String {
    match wrong {
        None => format!("{team}: {right} entries, all as they were recorded"),
        Some(why) => format!("{team}: entry {} is wrong: {why}", right + 1),
    }
}

/// Whether the hash that was kept elsewhere is in one of the records; says where.
fn kept(found: &[Checked]) -> Result<bool, Failed> {
    let entry = found.iter().find_map(|checked| Some((&checked.team, checked.kept?)));
    print(&match entry {
        Some((_, 0)) => "The hash is that of a record without entries".into(),
        Some((team, nth)) => format!("The hash is that of entry {nth} of {team}"),
        None => "The hash is in no record: the entries up to it were rewritten or removed".into(),
    })?;
    Ok(entry.is_some())
}
