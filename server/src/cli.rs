//! The command line: `quorum serve`, and the commands for operators.

use clap::{Parser, Subcommand};

use crate::config::{DatabaseConfig, LogConfig, ServeConfig};
use crate::web::assets::Site;

mod account;
mod audit;
mod database;
mod gate;
pub mod io;
mod log;
mod migrate;
mod model;
mod provider;
mod serve;
mod sign_in;
mod team;
mod token;
mod traces;

/// Write design documents together, review them, approve them, merge them.
///
/// One server and PostgreSQL. Every setting is a flag and an environment variable.
#[derive(Debug, Parser)]
#[command(name = "quorum", version, max_term_width = 110)]
pub struct Cli {
    #[command(flatten)]
    database: DatabaseConfig,
    #[command(flatten)]
    log: LogConfig,
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Migrate the database, then serve pages, the REST API and sockets
    Serve(Box<ServeConfig>),
    /// Migrate the database and exit
    Migrate,
    /// Create and suspend accounts, and set passwords
    #[command(subcommand)]
    Account(account::AccountCommand),
    /// Set up company sign-in through OpenID Connect
    #[command(subcommand)]
    Provider(provider::ProviderCommand),
    /// Choose who may sign in with a password
    #[command(subcommand)]
    SignIn(sign_in::SignInCommand),
    /// Create teams and add members
    #[command(subcommand)]
    Team(team::TeamCommand),
    /// Create API tokens
    #[command(subcommand)]
    Token(token::TokenCommand),
    /// Check whether code that depends on a design may proceed
    ///
    /// It may proceed if the design has an accepted text, is not superseded, withdrawn or archived, and its review-by date, if any, has not
    /// passed. Open proposals are listed but do not affect the result until they are merged.
    ///
    /// Exits with 0 to proceed, 1 to wait, and 2 if the check failed.
    Gate(gate::GateArgs),
    /// Verify that recorded decisions have not been altered
    #[command(subcommand)]
    Audit(audit::Audit),
    /// Analyse the architecture in a design
    #[command(subcommand)]
    Model(model::ModelCommand),
}

/// Why a command failed, as a message for the user.
#[derive(Debug, thiserror::Error)]
pub enum CliError {
    /// A setting is invalid.
    #[error(transparent)]
    Config(#[from] crate::config::ConfigError),
    #[error("{0}")]
    Database(String),
    /// A use case returned an error.
    #[error(transparent)]
    App(#[from] app::error::AppError),
    /// An I/O, network or other system error.
    #[error("{0}")]
    System(String),
}

impl From<crate::service::Error> for CliError {
    fn from(error: crate::service::Error) -> Self {
        Self::App(error.0)
    }
}

/// Runs a command; `site` is what `serve` serves under `/pkg`. Returns false if the command is a check that did not pass.
pub async fn run(cli: Cli, site: fn() -> Site) -> Result<bool, CliError> {
    let traces = log::start(&cli.log)?;
    let passed = match cli.command {
        Command::Serve(settings) => serve::run(&cli.database, *settings, site()).await.map(done),
        Command::Migrate => database::connect(&cli.database).await.map(|_| true),
        Command::Account(command) => account::run(&cli.database, command).await.map(done),
        Command::Provider(command) => provider::run(&cli.database, command).await.map(done),
        Command::SignIn(command) => sign_in::run(&cli.database, command).await.map(done),
        Command::Team(command) => team::run(&cli.database, command).await.map(done),
        Command::Token(command) => token::run(&cli.database, command).await.map(done),
        Command::Gate(question) => gate::run(&cli.database, question).await,
        Command::Audit(command) => audit::run(&cli.database, command).await,
        Command::Model(command) => model::run(command),
    };
    if let Some(traces) = traces {
        traces.finish().await;
    }
    passed
}

/// The result of a command that is not a check.
fn done((): ()) -> bool {
    true
}
