//! The commands that need no database.

use std::process::ExitCode;

use clap::{Args, Subcommand};
use clap_complete::Shell;
use rmcp::ServiceExt;

use self::connection::Connection;
pub use self::output::{EXIT_CODES, Exit};
use self::output::{Output, finish};
use crate::io::{print, print_exactly};
use crate::mcp::Tools;
use crate::{Error, Result};

mod archives;
mod checkout;
mod conflicts;
mod connection;
mod discuss;
mod files;
mod find;
pub mod gate;
mod history;
mod identity;
mod login;
mod markers;
mod model;
mod output;
mod picture_file;
mod pictures;
mod pull;
mod push;
mod recall;
mod review;
mod subject;
mod templates;
mod unlink;

/// A command's own arguments, and those of every command that asks a server.
#[derive(Args, Debug)]
pub struct Remote<A: Args> {
    #[command(flatten)]
    arguments: A,
    #[command(flatten)]
    connection: Connection,
    /// Print the result, or the error, as JSON
    #[arg(long)]
    json: bool,
}

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Save a token for a server
    ///
    /// Asks for the token, or reads it from standard input. The variables `QUORUM_SERVER` and `QUORUM_TOKEN` override a saved login.
    Login(login::Login),
    /// Delete the saved tokens of one server, or of all servers
    Logout(login::Logout),
    /// List the team's templates and checklists, or print a template
    Templates(Remote<templates::Templates>),
    /// Create a design from a template, by default a blank one
    New(Remote<templates::New>),
    /// Create a design from a file, or add the file's changes to its proposal
    ///
    /// Prints what it changed. Other people's edits are kept, even if git has checked out an older copy of your file. If you and somebody
    /// else changed the same sentence, it changes nothing and exits with 1.
    Push(Remote<push::Push>),
    /// Merge other people's edits into your file, or restore a deleted file
    ///
    /// Once the file's proposal is merged, it pulls the design's accepted text. If you and somebody else changed the same sentence, it
    /// changes nothing and exits with 1.
    Pull(Remote<pull::Pull>),
    /// Unlink a file from its design, so that `sync` ignores the file and `push` creates a new design
    Unlink(Remote<unlink::Unlink>),
    /// Send a file's proposal for review
    Send(Remote<review::Sending>),
    /// List the groups and people who can be asked to review
    Reviewers(Remote<review::Reviewers>),
    /// Wait until it is your turn, and print the points to answer
    ///
    /// It keeps waiting if the server restarts. Exits with 1 if the proposal was closed, and with 3 if it times out.
    Wait(Remote<review::Wait>),
    /// Show what a proposal still needs, or list all your work
    Status(Remote<review::Status>),
    /// List a proposal's conflicts with the accepted text, or resolve one
    Conflicts(Remote<review::Conflicts>),
    /// List a proposal's threads
    Threads(Remote<discuss::Threads>),
    /// Reply in a thread, or answer its point
    Reply(Remote<discuss::Reply>),
    /// Apply a thread's suggestion to the proposal
    Accept(Remote<discuss::Accept>),
    /// Start a thread on a passage, or on the whole proposal
    Comment(Remote<discuss::Comment>),
    /// Suggest new wording for a passage
    Suggest(Remote<discuss::Suggest>),
    /// Post several comments and suggestions as one review, without a verdict. If one is invalid, none is posted
    Review(Remote<discuss::Review>),
    /// Withdraw a thread or a reply that one of your tokens posted, if nobody has answered it yet
    Withdraw(Remote<discuss::Withdraw>),
    /// List the team's designs
    List(Remote<find::Filters>),
    /// Search designs, decisions and comments, best match first
    Search(Remote<find::Search>),
    /// Print the text of a design, a version or a proposal
    ///
    /// The design's state and decision are printed first, on standard error. If you redirect the output, you get only the Markdown, byte
    /// for byte.
    Show(Remote<find::Show>),
    /// Print a design's current decision, with its risks, follow-ups and amendments
    ///
    /// If you name a version or a merged proposal, it prints the record of that merge, with its reviews.
    Decision(Remote<recall::Named>),
    /// Show what a proposal or a version changes
    ///
    /// With `--json`, the field `diff` contains the whole unified diff.
    #[command(visible_alias = "compare")]
    Diff(Remote<recall::Diff>),
    /// List up to five decided designs that are similar to a design, including rejected ones
    Related(Remote<recall::Named>),
    /// Show the amendments and discussions behind a design's passages
    ///
    /// If you name a proposal, it shows the passages that the proposal changes, and the other open proposals that change them.
    Why(Remote<recall::Why>),
    /// Open a design or a proposal in the browser
    Open(Remote<find::Open>),
    /// Import the Markdown files in a folder, a git checkout or a zip file as designs
    ///
    /// It first shows what it would do. A second run skips the files that are unchanged, and turns changed ones into proposals. To import
    /// designs in any state other than "proposed", you need a token with the scope `admin`. Exits with 1 if a file could not be imported.
    Import(Remote<archives::import::Import>),
    /// Write the team's designs, with their pictures, decisions, discussions and revisions, into an empty folder
    Export(Remote<archives::export::Export>),
    /// Write merged designs to their files in a git checkout, and turn commits that changed those files into proposals
    ///
    /// Exits with 1 if a file and its design have both changed, or if a file could not be handled. It never runs `git push`.
    Sync(Remote<archives::sync::Syncing>),
    /// Check whether code that depends on a design may proceed
    ///
    /// The code may proceed if the design has an accepted text, is not superseded, withdrawn or archived, and its re-check date, if any,
    /// has not passed. `D-12@v3` also needs version 3 to be the accepted one, and `D-12/P-4` needs that proposal to be merged. Other open
    /// proposals are listed but do not affect the result.
    ///
    /// With a team and `--named-in`, it checks all of that team's designs that a pull request names.
    ///
    /// Exits with 0 to proceed, 1 to wait, and 2 if the check failed.
    Gate(gate::Gate),
    /// Analyse the architecture in a design
    #[command(subcommand)]
    Model(model::ModelCommand),
    /// Run a Model Context Protocol (MCP) server for a coding agent, on standard input and output
    Mcp(Connection),
    /// Print instructions that teach a coding agent how to get a design reviewed, and how to review one
    Skill,
    /// Print a shell completion script
    Completions { shell: Shell },
}

/// Runs a command and reports its failure. `definition` returns all commands of the binary.
pub async fn run(command: Command, definition: fn() -> clap::Command) -> ExitCode {
    let exit = match command {
        Command::Login(login) => finish(login.json, login::login(login).await),
        Command::Logout(logout) => finish(logout.json, login::logout(&logout)),
        Command::Templates(remote) => remote.run(templates::show).await,
        Command::New(remote) => remote.run(templates::create).await,
        Command::Push(remote) => remote.run(push::run).await,
        Command::Pull(remote) => remote.run(pull::run).await,
        Command::Unlink(remote) => remote.run(unlink::run).await,
        Command::Send(remote) => remote.run(review::send).await,
        Command::Reviewers(remote) => remote.run(review::reviewers).await,
        Command::Wait(remote) => remote.run(review::wait).await,
        Command::Status(remote) => remote.run(review::status).await,
        Command::Conflicts(remote) => remote.run(review::conflicts).await,
        Command::Threads(remote) => remote.run(discuss::threads).await,
        Command::Reply(remote) => remote.run(discuss::reply).await,
        Command::Accept(remote) => remote.run(discuss::accept).await,
        Command::Comment(remote) => remote.run(discuss::comment).await,
        Command::Suggest(remote) => remote.run(discuss::suggest).await,
        Command::Review(remote) => remote.run(discuss::review).await,
        Command::Withdraw(remote) => remote.run(discuss::withdraw).await,
        Command::List(remote) => remote.run(find::list).await,
        Command::Search(remote) => remote.run(find::search).await,
        Command::Show(remote) => remote.run(find::show).await,
        Command::Decision(remote) => remote.run(recall::decision).await,
        Command::Diff(remote) => remote.run(recall::diff).await,
        Command::Related(remote) => remote.run(recall::related).await,
        Command::Why(remote) => remote.run(recall::why).await,
        Command::Open(remote) => remote.run(find::open).await,
        Command::Import(remote) => remote.run(archives::import::run).await,
        Command::Export(remote) => remote.run(archives::export::run).await,
        Command::Sync(remote) => remote.run(archives::sync::run).await,
        Command::Gate(gate) => gate.exit(gate.ask_server().await),
        Command::Model(command) => Exit::of_check(model::run(command)),
        Command::Mcp(connection) => Exit::of_action(serve_tools(&connection).await),
        Command::Skill => Exit::of_action(print(include_str!("cli/skill.md"))),
        Command::Completions { shell } => Exit::of_action(print_completions(shell, definition())),
    };
    exit.into()
}

impl<A: Args> Remote<A> {
    async fn run(self, command: impl AsyncFnOnce(&Connection, A) -> Result<Output>) -> Exit {
        finish(self.json, Box::pin(command(&self.connection, self.arguments)).await)
    }
}

async fn serve_tools(connection: &Connection) -> Result<()> {
    let failed = |reason: String| Error::new("mcp", format!("The connection to the agent failed: {reason}."));
    let service = Tools::new(connection.open(None, None)?).serve(rmcp::transport::io::stdio()).await;
    service.map_err(|error| failed(error.to_string()))?.waiting().await.map(drop).map_err(|error| failed(error.to_string()))
}

fn print_completions(shell: Shell, mut definition: clap::Command) -> Result<()> {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut definition, "quorum", &mut script);
    print_exactly(&String::from_utf8_lossy(&script))
}
