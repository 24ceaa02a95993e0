//! The `quorum` binary for a laptop or a pipeline: the commands that need no database.

use std::process::ExitCode;

use clap::{CommandFactory, Parser};
use client::cli::{self, Command};

/// Write a design in a local file, and take it through its review in Quorum.
#[derive(Parser)]
#[command(name = "quorum", version, max_term_width = 110, after_help = cli::EXIT_CODES)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> ExitCode {
    cli::run(Cli::parse().command, Cli::command).await
}
