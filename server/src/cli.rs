//! The command line: `quorum serve`, and what operators do without a browser.

use clap::{Parser, Subcommand};

use crate::config::{Database, Log, Serve};
use crate::web::assets::Site;

mod account;
mod audit;
mod database;
mod gate;
pub mod io;
mod log;
mod model;
mod serve;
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
    database: Database,
    #[command(flatten)]
    log: Log,
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Serve the pages, REST and sockets; brings the database's schema up to date first
    Serve(Box<Serve>),
    /// Bring the database's schema up to date, and stop
    Migrate,
    /// Make accounts and set passwords
    #[command(subcommand)]
    Account(account::Account),
    /// Make teams and put accounts into them
    #[command(subcommand)]
    Team(team::Team),
    /// Make bearer tokens for programs
    #[command(subcommand)]
    Token(token::Token),
    /// Ask whether code that waits for a design may go on
    ///
    /// It may when the design is approved and current: a text of it is accepted, it is neither superseded nor withdrawn nor archived, and the day by which
    /// it was to be looked at again, if one is set, has not passed. Open proposals are listed and hold up nothing: what is accepted holds until they merge.
    ///
    /// Ends with 0: go on; with 1: wait; with 2: that could not be found out.
    Gate(gate::Gate),
    /// Prove that what was decided was not rewritten
    #[command(subcommand)]
    Audit(audit::Audit),
    /// Ask what the architecture in a design means
    #[command(subcommand)]
    Model(model::Model),
}

/// Why a command failed, for people.
#[derive(Debug, thiserror::Error)]
pub enum Failed {
    /// A setting cannot be used.
    #[error(transparent)]
    Setting(#[from] crate::config::Wrong),
    /// The database does not let us.
    #[error("{0}")]
    Database(String),
    /// A rule of the product forbids it.
    #[error(transparent)]
    Refused(#[from] app::error::AppError),
    /// The machine does not let us.
    #[error("{0}")]
    Machine(String),
}

/// Runs a command; `site` is what `serve` serves under `/pkg`. False: it was a question, and the answer is no.
pub async fn run(cli: Cli, site: fn() -> Site) -> Result<bool, Failed> {
    let traces = log::start(&cli.log)?;
    let answer = match cli.command {
        Command::Serve(settings) => serve::run(&cli.database, *settings, site()).await.map(done),
        Command::Migrate => database::connect(&cli.database).await.map(|_| true),
        Command::Account(command) => account::run(&cli.database, command).await.map(done),
        Command::Team(command) => team::run(&cli.database, command).await.map(done),
        Command::Token(command) => token::run(&cli.database, command).await.map(done),
        Command::Gate(question) => gate::run(&cli.database, question).await,
        Command::Audit(command) => audit::run(&cli.database, command).await,
        Command::Model(command) => model::run(command),
    };
    if let Some(traces) = traces {
        traces.finish().await;
    }
    answer
}

/// Of what was no question.
fn done((): ()) -> bool {
    true
}
