//! The command line: `quorum serve`, the commands for operators, and those of the client.

use std::process::ExitCode;

use clap::{CommandFactory, Parser, Subcommand};
use client::cli::{Command as ClientCommand, Exit};

use crate::config::{ConfigError, DatabaseConfig, LogConfig, ServeConfig};
use crate::web::assets::Site;

mod account;
mod audit;
mod backup;
mod check;
mod database;
mod design;
mod events;
mod gate;
mod io;
mod leavers;
pub mod log;
mod migrate;
mod picture;
mod probe;
mod provider;
mod ready;
mod recovery;
mod serve;
mod settings;
mod sign_in;
mod source_lines;
mod systemd;
mod team;
mod token;
mod traces;

pub use settings::parse;

/// Write design documents together, review them, approve them, merge them.
///
/// Quorum runs as one server with a PostgreSQL database. You can give every setting as a flag, as an environment variable or in the
/// settings file.
#[derive(Debug, Parser)]
#[command(name = "quorum", version, max_term_width = 110, arg = settings::file_argument())]
pub struct Cli {
    #[command(flatten)]
    database: DatabaseConfig,
    #[command(flatten)]
    log: LogConfig,
    #[command(subcommand)]
    command: Command,
    #[arg(skip)]
    findings: settings::Findings,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Migrate the database, then serve pages, the REST API and sockets
    Serve(Box<ServeConfig>),
    /// Test the settings of `serve`, and report any that are wrong
    ///
    /// Tests the database, its schema and clock, the picture store, the bus, mail, the public URL and the secrets key. It changes no data.
    ///
    /// Exits with 1 if any line of the report begins with "wrong", and with 0 otherwise.
    Check(Box<check::CheckArgs>),
    /// Ask the server on this machine whether it is ready
    ///
    /// Exits with 0 if it is, and 1 otherwise.
    Ready(ready::ReadyArgs),
    /// Migrate the database and exit
    Migrate(migrate::MigrateArgs),
    /// Back up all data and pictures to one file. The server can keep running
    ///
    /// Exits with 0 if the backup is complete, 1 if it was written but lacks pictures, and 2 if it failed.
    Backup(backup::BackupArgs),
    /// Restore a backup into an empty database, or test a backup with --drill
    ///
    /// Exits with 0 if all is well, 1 if the data was restored but already had faults, and 2 if the restore failed.
    Restore(backup::restore::RestoreArgs),
    /// After a restore: list the lost changes of access, admit people, and open the server
    #[command(subcommand)]
    Recovery(recovery::RecoveryCommand),
    /// Create, suspend and erase accounts, set passwords and release e-mail addresses
    #[command(subcommand)]
    Account(account::AccountCommand),
    /// Set up company sign-in through OpenID Connect
    #[command(subcommand)]
    Provider(provider::ProviderCommand),
    /// Choose who may sign in with a password, and whether a second factor is required
    #[command(subcommand)]
    SignIn(sign_in::SignInCommand),
    /// Create, rename, archive and delete teams, and manage their members
    #[command(subcommand)]
    Team(team::TeamCommand),
    /// Change a design's owner, or move it to another team
    #[command(subcommand)]
    Design(design::DesignCommand),
    /// List and remove pictures, and repair lost ones
    #[command(subcommand)]
    Picture(picture::PictureCommand),
    /// List security events, or export them as CSV
    Events(events::EventsArgs),
    /// Create API tokens
    #[command(subcommand)]
    Token(token::TokenCommand),
    /// Verify that recorded decisions have not been altered
    #[command(subcommand)]
    Audit(audit::Audit),
    #[command(flatten)]
    Client(ClientCommand),
}

/// Why a command failed, as a message for the user.
#[derive(Debug, thiserror::Error)]
pub enum CliError {
    /// A setting is invalid.
    #[error(transparent)]
    Config(#[from] ConfigError),
    #[error("{0}")]
    Database(String),
    /// A use case returned an error.
    #[error(transparent)]
    App(#[from] model::error::AppError),
    #[error(transparent)]
    Client(#[from] client::Error),
    /// An I/O, network or other system error.
    #[error("{0}")]
    System(String),
}

impl From<service::Error> for CliError {
    fn from(error: service::Error) -> Self {
        Self::App(error.0)
    }
}

/// Runs a command and reports its failure. `site` is what `serve` serves under `/pkg`.
pub async fn run(cli: Cli, site: fn() -> Site) -> ExitCode {
    // `check` reports on the settings itself, and a log would only repeat its lines.
    let traces = if matches!(cli.command, Command::Check(_)) { Ok(None) } else { start(&cli) };
    let traces = match traces {
        Ok(traces) => traces,
        Err(error) => return Exit::of_check(Err(error)).into(),
    };
    let passed = match cli.command {
        Command::Serve(settings) => serve::run(&cli.database, *settings, site()).await.map(done),
        Command::Check(arguments) => Box::pin(check::run(&cli.database, &cli.log, &cli.findings, *arguments)).await,
        Command::Ready(arguments) => ready::run(arguments).await,
        Command::Migrate(arguments) => migrate::run(&cli.database, arguments).await,
        Command::Backup(arguments) => Box::pin(backup::run(&cli.database, arguments)).await,
        Command::Restore(arguments) => Box::pin(backup::restore::run(&cli.database, arguments)).await,
        Command::Recovery(command) => Box::pin(recovery::run(&cli.database, command)).await.map(done),
        Command::Account(command) => Box::pin(account::run(&cli.database, command)).await.map(done),
        Command::Provider(command) => provider::run(&cli.database, command).await.map(done),
        Command::SignIn(command) => sign_in::run(&cli.database, command).await.map(done),
        Command::Team(command) => Box::pin(team::run(&cli.database, command)).await.map(done),
        Command::Design(command) => Box::pin(design::run(&cli.database, command)).await.map(done),
        Command::Picture(command) => Box::pin(picture::run(&cli.database, command)).await,
        Command::Events(arguments) => events::run(&cli.database, arguments).await.map(done),
        Command::Token(command) => token::run(&cli.database, command).await.map(done),
        Command::Audit(command) => audit::run(&cli.database, command).await,
        Command::Client(ClientCommand::Gate(gate)) if !gate.names_a_server() && cli.database.database_url.is_some() => {
            return gate::run(&cli.database, &gate).await.into();
        }
        Command::Client(command) => return Box::pin(client::cli::run(command, Cli::command)).await,
    };
    if let Some(traces) = traces {
        traces.finish().await;
    }
    Exit::of_check(passed.map_err(|error| source_lines::remove(&error.to_string()))).into()
}

/// Starts logging, unless a setting is invalid.
fn start(cli: &Cli) -> Result<Option<traces::Traces>, ConfigError> {
    let invalid: Vec<&str> = cli.findings.invalid.iter().map(|(_, error)| error.0.as_str()).collect();
    if !invalid.is_empty() {
        return Err(ConfigError(invalid.join("\n")));
    }
    let traces = log::start(&cli.log, matches!(cli.command, Command::Serve(_)))?;
    // Only a warning, so that an older version still starts with a newer version's settings.
    for unknown in &cli.findings.unknown {
        tracing::warn!("{}", unknown.message);
    }
    Ok(traces)
}

/// The result of a command that is not a check.
fn done((): ()) -> bool {
    true
}
