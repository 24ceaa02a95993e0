//! `quorum design`: gives a design another owner, or moves it to another team.

use api::team_life::MoveDesign;
use clap::{Args, Subcommand};
use model::lifecycle::MOVE_CONSEQUENCE;
use service::Links;

use super::io::{confirm, print};
use super::{CliError, database};
use crate::config::{DatabaseConfig, PictureConfig};

/// Change a design's owner or team.
#[derive(Debug, Subcommand)]
pub enum DesignCommand {
    /// Make a member the owner of a design. The owner is notified of changes to the design
    Owner {
        #[command(flatten)]
        design: NamedDesign,
        /// E-mail address of the new owner
        #[arg(long, value_name = "EMAIL")]
        account: String,
    },
    /// Move a design: copy its accepted text to a new design in another team, and archive the original
    Move {
        #[command(flatten)]
        design: NamedDesign,
        /// The other team's slug
        #[arg(long, value_name = "SLUG")]
        to: String,
        /// E-mail address of an admin of both teams. The move is recorded in their name
        #[arg(long, value_name = "EMAIL")]
        by: String,
        /// Go ahead. Without --yes, the command only prints what would happen
        #[arg(long)]
        yes: bool,
        #[command(flatten)]
        pictures: Box<PictureConfig>,
    },
}

#[derive(Args, Debug)]
pub struct NamedDesign {
    /// The team's slug
    #[arg(long, value_name = "SLUG")]
    team: String,
    /// The design, such as D-12 or 12
    #[arg(long, value_name = "D-12", value_parser = parse_number)]
    design: i32,
}

pub async fn run(settings: &DatabaseConfig, command: DesignCommand) -> Result<(), CliError> {
    match command {
        DesignCommand::Owner { design: NamedDesign { team, design }, account } => {
            database::service(settings, Links::default()).await?.set_owner_by_slug(&team, design, &account).await?;
            print(&format!("{account} owns D-{design} and is notified of changes to it."))
        }
        DesignCommand::Move { design: NamedDesign { team, design }, to, by, yes, pictures } => {
            let service = database::service(settings, Links::default()).await?.with_pictures(pictures.storage()?);
            let caller = service.caller_by_email(&by).await?;
            confirm(&MOVE_CONSEQUENCE.join("\n"), yes)?;
            print(&format!("D-{design} is now {}.", service.call(&caller, MoveDesign { team, number: design, to }).await?))
        }
    }
}

fn parse_number(name: &str) -> Result<i32, &'static str> {
    name.trim().trim_start_matches(['D', 'd']).trim_start_matches('-').parse().map_err(|_| "name a design by its number, such as D-12")
}
