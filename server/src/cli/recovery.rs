//! `quorum recovery`: the steps between a restore and opening the server.

use std::path::{Path, PathBuf};

use clap::Subcommand;
use encoding_rs::UTF_8;
use model::numbering::SKIPPED_NUMBERS;
use model::sign_in::SecurityEvent;
use service::{Actor, Links, Service};

use super::backup::report;
use super::io::print;
use super::{CliError, database};
use crate::config::DatabaseConfig;

/// What an operator does next with a closed server.
pub const NEXT_STEPS: &str = "Quorum admits only operators, and sends nothing. Everybody has the access that they had when the backup was \
    made, so repeat any later changes of access. Then open Quorum at /operator, or with “quorum recovery open”.";

#[derive(Debug, Subcommand)]
pub enum RecoveryCommand {
    /// Declare that the database has gone back in time, after a snapshot or point-in-time recovery
    ///
    /// Run it before you start the server. Quorum notices “quorum restore” and a restored dump by itself.
    Declare,
    /// List the changes of access that the restore has undone
    Changes {
        /// The log of the server before the restore, or `-` for standard input
        #[arg(value_name = "LOG|-")]
        file: PathBuf,
    },
    /// Let people sign in before the server is open, such as the teams' admins
    Admit {
        #[arg(required = true, value_name = "EMAIL")]
        emails: Vec<String>,
    },
    /// Open the server to everybody, and send the e-mails and events that have waited
    Open,
}

pub async fn run(database: &DatabaseConfig, command: RecoveryCommand) -> Result<(), CliError> {
    let service = database::service(database, Links::default()).await?;
    match command {
        RecoveryCommand::Declare => {
            service.declare_restore().await?;
            print(&format!("The restore is recorded. {}\n{NEXT_STEPS}", describe_skip()))
        }
        RecoveryCommand::Changes { file } => list_changes(&service, &file).await,
        RecoveryCommand::Admit { emails } => {
            for email in emails {
                service.admit_person(&email, Actor::default()).await?;
                print(&format!("{email} can sign in."))?;
            }
            Ok(())
        }
        RecoveryCommand::Open => {
            print(if service.open_server(Actor::default()).await? { "Quorum is open to everybody." } else { "Quorum was open already." })
        }
    }
}

pub fn describe_skip() -> String {
    format!("Designs, proposals, versions and revisions skip {SKIPPED_NUMBERS} numbers, so that no lost number comes to mean another text.")
}

async fn list_changes(service: &Service, log: &Path) -> Result<(), CliError> {
    let bytes = client::io::read(log).map_err(|error| CliError::System(format!("Cannot read {}: {error}.", log.display())))?;
    // A crash can leave damaged bytes in a log, and the other lines still count.
    let changes = service.find_lost_changes(UTF_8.decode(&bytes).0.into_owned()).await?;
    print(&changes.sentence())?;
    changes.lost.into_iter().try_for_each(|SecurityEvent { at, text, subject, actor, .. }| {
        let parts = [Some(report::moment(at)), Some(text), subject, actor.map(|actor| format!("by {actor}"))];
        print(&parts.into_iter().flatten().collect::<Vec<_>>().join(" · "))
    })
}
