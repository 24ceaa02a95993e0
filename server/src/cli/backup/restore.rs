//! `quorum restore`: fills an empty database from a backup.

use std::fs::File;
use std::io::{IsTerminal, Read, stdin};
use std::path::{Path, PathBuf};

use backup::format::Summary;
use backup::load::{Loaded, Options};
use backup::reader::Reader;
use backup::{BackupError, PictureTarget, load};
use clap::Args;
use service::Links;
use tokio::time::Instant;

use super::interruption::Interruption;
use super::{drill, report};
use crate::cli::{CliError, database, io, recovery};
use crate::config::{DatabaseConfig, PictureConfig};

/// What to restore, and how.
#[derive(Args, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command")]
pub struct RestoreArgs {
    /// A file that “quorum backup” wrote, or `-` for standard input
    #[arg(value_name = "FILE|-")]
    file: PathBuf,
    /// Sign everybody out and revoke all API tokens, for example after a break-in. Browsers then do not resend the edits that were made
    /// after the backup
    #[arg(long)]
    end_sessions: bool,
    /// Restore as a test copy. The copy sends no e-mail until its operator allows it, and all its integrations are switched off
    #[arg(long)]
    copy: bool,
    /// Admit everybody at once. Otherwise Quorum admits only operators, and sends nothing, until one of them opens it
    #[arg(long)]
    open: bool,
    /// Only test that the backup can be restored, in a scratch database that is dropped afterwards. Exits with 0 if the test passes, and
    /// with 1 otherwise
    #[arg(long, conflicts_with_all = ["end_sessions", "copy", "open"])]
    drill: bool,
    /// An empty database for the drill, if the database user may not create one. It is emptied again afterwards
    #[arg(long, requires = "drill", value_name = "URL")]
    into: Option<String>,
    #[command(flatten)]
    pictures: PictureConfig,
}

/// Runs the command. Returns false if a drill failed, or if the restored data has faults.
pub async fn run(settings: &DatabaseConfig, arguments: RestoreArgs) -> Result<bool, CliError> {
    let RestoreArgs { file, end_sessions, copy, open: is_open, drill, into, pictures } = arguments;
    if drill {
        let pictures = if pictures.pictures.is_some() { PictureTarget::Nowhere } else { PictureTarget::Database };
        return Box::pin(drill::run(settings, &file, into, pictures)).await;
    }
    let began = Instant::now();
    let pictures = pictures.store()?.map_or(PictureTarget::Database, PictureTarget::Store);
    let options = Options { pictures, end_sessions, pause_mail: copy, open: is_open };
    let unchanged = |error: CliError| CliError::System(format!("{error} The database is as it was."));
    let mut interruption = Interruption::listen()?;
    let mut reader = interruption.guard(open(&file)).await??;
    let mut db = interruption.guard(database::dedicated(settings)).await??;
    let loading = interruption.guard(load::load(&mut db, &mut reader, &options)).await;
    let Loaded { transaction, summary, mail_paused } = loading.and_then(|loaded| Ok(loaded?)).map_err(unchanged)?;
    transaction.commit().await.map_err(BackupError::Sql)?;

    let moment = report::moment(reader.manifest.created_at);
    io::print(&format!("Restored the backup of {moment}: {}.", report::contents(&summary, began)))?;
    io::print(&recovery::describe_skip())?;
    io::print(if end_sessions {
        "Everybody is signed out, and all API tokens are revoked."
    } else {
        "People stay signed in, and their browsers send back newer edits of the texts that they open."
    })?;
    io::print(if mail_paused {
        "This is a copy: it sends no e-mail until the operator allows it."
    } else {
        "Once open, this Quorum sends e-mail to real people. For a test copy, restore with --copy instead."
    })?;
    if summary.rows_of("connections") > 0 {
        io::print(if copy {
            "Integrations (webhooks, chat and code hosts) are switched off until a team's admin switches each one on."
        } else {
            "Integrations (webhooks, chat and code hosts) need the same QUORUM_SECRETS_KEY as before, which the backup does not contain."
        })?;
    }
    io::print(if is_open {
        "Quorum is open. Everybody has the access that they had when the backup was made, so repeat any later changes of access."
    } else {
        recovery::NEXT_STEPS
    })?;
    let faults = interruption.guard(find_faults(settings, &summary)).await??;
    if faults.is_empty() {
        io::print("The audit records are intact.")?;
    } else {
        io::print(&format!("The backup is restored, but the data already had these faults:\n{}", faults.join("\n")))?;
    }
    Ok(faults.is_empty())
}

/// Opens a backup and reads its manifest.
pub async fn open(file: &Path) -> Result<Reader, BackupError> {
    let input: Box<dyn Read + Send> = if file != Path::new("-") {
        if file.is_dir() {
            return Err(BackupError::Refused(format!("{} is a folder. Name one of the backups in it.", file.display())));
        }
        Box::new(File::open(file).map_err(|error| BackupError::Refused(format!("Cannot read {}: {error}.", file.display())))?)
    } else if stdin().is_terminal() {
        let advice = "Standard input is a terminal. Redirect it from the backup, and give “docker compose run” the option -T.";
        return Err(BackupError::Refused(advice.into()));
    } else {
        Box::new(stdin())
    };
    Reader::open(input).await
}

/// Verifies the audit records of a restored database, and returns a line for each fault, including missing pictures.
pub(super) async fn find_faults(settings: &DatabaseConfig, summary: &Summary) -> Result<Vec<String>, CliError> {
    let service = database::service(settings, Links::default()).await?;
    let reports = service.audit_verify(None, None).await;
    service.rooms().shutdown().await;
    service.db().close().await;
    let mut faults: Vec<String> = reports?
        .into_iter()
        .filter_map(|report| {
            Some(format!("Entry {} of the audit record of {} is wrong: {}.", report.valid + 1, report.team, report.error?))
        })
        .collect();
    if summary.missing_pictures > 0 {
        faults.push(format!("{} could not be read when the backup was written.", report::count(summary.missing_pictures, "picture")));
    }
    Ok(faults)
}
