//! `quorum team`: creates and changes teams, and adds and removes members.

use clap::{Args, Subcommand};
use model::role::Role;
use service::Links;

use super::io::print;
use super::{CliError, database, leavers};
use crate::config::DatabaseConfig;

mod invite;
mod life;

/// Create and change teams, and add and remove members.
#[derive(Debug, Subcommand)]
pub enum TeamCommand {
    /// Create a team. Running it again with the same name and admin changes nothing
    Create(CreateTeamArgs),
    /// Add an account to a team, or change a member's role
    Add(Add),
    /// Invite people by their e-mail addresses, or send their invitations again
    Invite(Box<invite::InviteArgs>),
    /// Remove a member, and hand their responsibilities over to a successor
    Remove(leavers::LeaverArgs),
    /// Hand a person's responsibilities in a team over to a successor, even after the person has left
    HandOver(leavers::LeaverArgs),
    #[command(flatten)]
    Life(life::LifeCommand),
}

/// The team to create.
#[derive(Args, Debug)]
pub struct CreateTeamArgs {
    /// Name used in URLs: lower-case letters, digits and hyphens
    #[arg(long)]
    slug: String,
    /// Display name
    #[arg(long)]
    name: String,
    /// E-mail address of the team's first admin
    #[arg(long, value_name = "EMAIL")]
    admin: String,
}

/// The member to add.
#[derive(Args, Debug)]
pub struct Add {
    /// The team's slug
    #[arg(long, value_name = "SLUG")]
    team: String,
    /// E-mail address of the account
    #[arg(long, value_name = "EMAIL")]
    account: String,
    /// viewer, commenter, editor or admin
    #[arg(long)]
    role: Role,
}

pub async fn run(settings: &DatabaseConfig, command: TeamCommand) -> Result<(), CliError> {
    let service = database::service(settings, Links::default()).await?;
    match command {
        TeamCommand::Create(team) => {
            let created = service.ensure_team(&team.slug, &team.name, &team.admin).await?;
            print(&format!("Team {} {}", team.slug, if created { "was created." } else { "already exists; nothing was changed." }))?;
        }
        TeamCommand::Invite(arguments) => invite::run(settings, *arguments).await?,
        TeamCommand::Remove(leaver) => leavers::hand_over(&service, leaver, true).await?,
        TeamCommand::HandOver(leaver) => leavers::hand_over(&service, leaver, false).await?,
        TeamCommand::Life(command) => life::run(&service, command).await?,
        TeamCommand::Add(member) => {
            service.ensure_member(&member.team, &member.account, member.role).await?;
            print(&format!("{} is {} in {}.", member.account, member.role, member.team))?;
        }
    }
    Ok(())
}
