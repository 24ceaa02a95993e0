//! `quorum sign-in`: switches passwords off for everyone but operators, and on again.

use clap::{Subcommand, ValueEnum};
use service::{Actor, Links};

use super::io::print;
use super::{CliError, database};
use crate::config::DatabaseConfig;

#[derive(Debug, Subcommand)]
pub enum SignInCommand {
    /// Choose who may use a password. Operators always may, at /sign-in?password
    Passwords { who: Who },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Who {
    Everybody,
    Operators,
}

pub async fn run(database: &DatabaseConfig, SignInCommand::Passwords { who }: SignInCommand) -> Result<(), CliError> {
    let service = database::service(database, Links::default()).await?;
    service.set_passwords_allowed(who == Who::Everybody, Actor::default()).await?;
    if who == Who::Everybody {
        return print("Everybody may use a password.");
    }
    print("Only operators may use a password. Everybody else who signed in with a password was signed out.")?;
    let status = service.sign_in_status().await?;
    status.unlinked.iter().try_for_each(|person| print(&format!("Has not used company sign-in yet: {person}")))?;
    status.tokens.iter().try_for_each(|token| print(&format!("Token paused until its owner uses company sign-in: {token}")))
}
