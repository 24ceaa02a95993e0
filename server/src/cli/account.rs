//! `quorum account`: creates accounts and sets passwords directly in the database, whether or not the server is running.

use std::path::{Path, PathBuf};

use clap::{Args, Subcommand};
use model::error::AppError;
use service::{Actor, Links};

use super::io::{print, read_text};
use super::{CliError, database, leavers};
use crate::config::{AddressConfig, DatabaseConfig, MailConfig};

mod address;
mod disputes;
mod identities;

/// Create accounts and set passwords.
#[derive(Debug, Subcommand)]
pub enum AccountCommand {
    /// Create an account. The first account in an empty database becomes the operator
    ///
    /// Running it again with the same e-mail address and password changes nothing.
    Create(CreateAccountArgs),
    /// Set an account's password and end its sessions, or print a password reset link
    ///
    /// Either way the account's passkeys are removed, and its later votes are marked until its owner resets the password by e-mail.
    Reset(Box<Reset>),
    /// Suspend an account and end its sessions. Its tokens do not work while it is suspended
    Suspend {
        /// E-mail address of the account
        #[arg(long)]
        email: String,
        /// Reactivate the account instead
        #[arg(long, conflicts_with = "successor")]
        undo: bool,
        #[command(flatten)]
        successors: leavers::SuccessorArgs,
    },
    /// Permanently erase a person's name and e-mail address. Their texts, comments and votes are kept
    Erase {
        /// E-mail address of the account
        #[arg(long)]
        email: String,
        #[command(flatten)]
        successors: leavers::SuccessorArgs,
        /// Go ahead. Without --yes, the command only prints what would happen
        #[arg(long)]
        yes: bool,
    },
    /// Correct an account's e-mail address, or mark it as confirmed
    ///
    /// Changing the address cancels the account's password links, codes and named guest links, and the invitations to the old address. If
    /// somebody then opens the account with a link or code sent to the new address, the account's later votes are marked.
    Address(Box<address::AddressArgs>),
    #[command(flatten)]
    Identity(identities::IdentityCommand),
    #[command(flatten)]
    Dispute(disputes::DisputeCommand),
}

/// The account to create.
#[derive(Args, Debug)]
pub struct CreateAccountArgs {
    /// E-mail address used to sign in
    #[arg(long)]
    email: String,
    /// Display name
    #[arg(long)]
    name: String,
    /// File containing the password, or `-` for standard input. A trailing line break is ignored
    #[arg(long, value_name = "FILE", required_unless_present = "machine")]
    password_file: Option<PathBuf>,
    /// Create an account for a pipeline. It cannot sign in, and its tokens are never paused for lack of a company sign-in
    #[arg(long, conflicts_with = "password_file")]
    machine: bool,
}

/// The password to reset.
#[derive(Args, Debug)]
pub struct Reset {
    /// E-mail address of the account
    #[arg(long)]
    email: String,
    /// File containing the new password. Without it, prints a reset link that is valid for two hours
    #[arg(long, value_name = "FILE")]
    password_file: Option<PathBuf>,
    #[command(flatten)]
    address: AddressConfig,
    #[command(flatten)]
    mail: MailConfig,
}

pub async fn run(settings: &DatabaseConfig, command: AccountCommand) -> Result<(), CliError> {
    match command {
        AccountCommand::Create(person) => create(settings, person).await,
        AccountCommand::Reset(reset) => reset_password(settings, *reset).await,
        AccountCommand::Address(arguments) => address::run(settings, *arguments).await,
        AccountCommand::Identity(command) => identities::run(settings, command).await,
        AccountCommand::Dispute(command) => disputes::run(settings, command).await,
        AccountCommand::Erase { email, successors, yes } => {
            leavers::erase(&database::service(settings, Links::default()).await?, &email, &successors, yes).await
        }
        AccountCommand::Suspend { email, undo: false, successors } => {
            leavers::suspend(&database::service(settings, Links::default()).await?, &email, &successors).await
        }
        AccountCommand::Suspend { email, undo: true, .. } => {
            let service = database::service(settings, Links::default()).await?;
            service.suspend(service.account_by_email(&email).await?, false, Actor::default()).await?;
            print(&format!("{email} is active."))
        }
    }
}

async fn create(settings: &DatabaseConfig, person: CreateAccountArgs) -> Result<(), CliError> {
    let password = person.password_file.as_deref().map(read_password).transpose()?;
    let service = database::service(settings, Links::default()).await?;
    let created = match password {
        Some(password) => service.ensure_account(&person.name, &person.email, &password).await?,
        None => service.ensure_machine(&person.name, &person.email).await?,
    };
    print(&format!("{} {}", person.email, if created { "now has an account." } else { "already has this account; nothing was changed." }))?;
    Ok(())
}

async fn reset_password(settings: &DatabaseConfig, reset: Reset) -> Result<(), CliError> {
    let service = database::service_with_mail(settings, &reset.address, &reset.mail).await?;
    let account = service.account_by_email(&reset.email).await?;
    match reset.password_file {
        Some(file) => {
            service.set_password(account, &read_password(&file)?).await?;
            print(&format!("Changed the password of {} and ended all their sessions.", reset.email))?;
        }
        None => print(&service.issue_reset_link(account).await?)?,
    }
    database::finish_mail(&service).await;
    Ok(())
}

/// Reads a password from a file, dropping trailing line breaks.
fn read_password(file: &Path) -> Result<String, CliError> {
    let text = read_text("password", file)?;
    let line = text.trim_end_matches(['\r', '\n']);
    if line.is_empty() {
        return Err(AppError::invalid("password", "The password file is empty.").into());
    }
    if line.contains('\n') {
        return Err(AppError::invalid("password", "The password file has more than one line.").into());
    }
    Ok(line.to_owned())
}
