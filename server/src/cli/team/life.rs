//! The commands that rename, archive and delete a team.

use clap::{ArgGroup, Args, Subcommand};
use model::team_life::TeamState;
use service::Service;

use crate::cli::CliError;
use crate::cli::io::{confirm, print};

#[derive(Debug, Subcommand)]
pub enum LifeCommand {
    /// Change a team's name or slug. URLs with a former slug keep working, and no other team can use that slug
    #[command(group(ArgGroup::new("new").required(true).multiple(true)))]
    Rename {
        /// The team's slug
        #[arg(long, value_name = "SLUG")]
        team: String,
        /// The new display name
        #[arg(long, group = "new")]
        name: Option<String>,
        /// The new name in URLs
        #[arg(long, group = "new")]
        slug: Option<String>,
    },
    /// Make a team read-only
    Archive(StateArgs),
    /// Delete a team, which can be undone for 30 days
    Delete(StateArgs),
}

#[derive(Args, Debug)]
pub struct StateArgs {
    /// The team's slug
    #[arg(long, value_name = "SLUG")]
    team: String,
    /// Make the team active again instead
    #[arg(long)]
    undo: bool,
    /// Go ahead. Without --yes, the command only prints what would happen
    #[arg(long)]
    yes: bool,
}

pub async fn run(service: &Service, command: LifeCommand) -> Result<(), CliError> {
    match command {
        LifeCommand::Rename { team, name, slug } => {
            service.rename_team(&team, name.as_deref(), slug.as_deref()).await?;
            print(&format!("The team {team} was renamed. Links and programs that use a former slug keep working."))
        }
        LifeCommand::Archive(arguments) => set_state(service, arguments, TeamState::Archived).await,
        LifeCommand::Delete(arguments) => set_state(service, arguments, TeamState::Deleted).await,
    }
}

async fn set_state(service: &Service, StateArgs { team, undo, yes }: StateArgs, state: TeamState) -> Result<(), CliError> {
    let state = if undo { TeamState::Active } else { state };
    confirm(state.consequence(), yes || undo)?;
    service.set_team_state(&team, state).await?;
    print(&format!("The team {team} is {}.", state.as_str()))
}
