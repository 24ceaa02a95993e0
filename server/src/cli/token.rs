//! `quorum token`: creates API tokens.

use clap::{Args, Subcommand};
use model::token::Scope;
use service::Links;

use super::io::print;
use super::{CliError, database};
use crate::config::DatabaseConfig;

/// Create API tokens.
#[derive(Debug, Subcommand)]
pub enum TokenCommand {
    /// Create a token and print only its secret. It is not shown again
    Create(CreateTokenArgs),
}

/// The token to create.
#[derive(Args, Debug)]
pub struct CreateTokenArgs {
    /// E-mail address of the account that the token acts as. It must be a member of the team
    #[arg(long, value_name = "EMAIL")]
    account: String,
    /// Slug of the team that the token works in
    #[arg(long, value_name = "SLUG")]
    team: String,
    /// What the token may do: `read`, `draft` (also propose and comment), `agent` (also send and answer), `write` (also approve and merge)
    /// or `admin`
    #[arg(long)]
    scope: Scope,
    /// Name shown in the owner's list of tokens
    #[arg(long, default_value = "command line")]
    name: String,
    /// Days until it expires. By default it works until it is revoked
    #[arg(long, value_parser = clap::value_parser!(u16).range(1..))]
    days: Option<u16>,
}

pub async fn run(settings: &DatabaseConfig, command: TokenCommand) -> Result<(), CliError> {
    let TokenCommand::Create(token) = command;
    let service = database::service(settings, Links::default()).await?;
    let secret = service.create_member_token(&token.account, &token.team, &token.name, token.scope, token.days).await?;
    print(&secret)?;
    Ok(())
}
