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

/// As much as the main thread has on Linux and macOS. On Windows it has an eighth of that.
const STACK_BYTES: usize = 8 << 20;

fn main() -> ExitCode {
    let thread = std::thread::Builder::new().stack_size(STACK_BYTES).spawn(run).expect("a thread starts");
    thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}

#[tokio::main(flavor = "current_thread")]
async fn run() -> ExitCode {
    cli::run(Cli::parse().command, Cli::command).await
}
