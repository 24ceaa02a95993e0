//! `quorum picture`: lists and removes a team's pictures, and finds and repairs lost ones.

use std::path::PathBuf;

use api::pictures::{PictureDetails, PictureUsage, StoredPicture};
use clap::{Args, Subcommand};
use model::picture::PictureName;
use service::{Links, Service};

use super::backup::report::{moment, size};
use super::io::{confirm, print};
use super::{CliError, database};
use crate::config::{DatabaseConfig, PictureConfig};

mod lost;

pub use lost::WAYS_OUT;

/// List and remove pictures, and repair lost ones.
#[derive(Debug, Subcommand)]
pub enum PictureCommand {
    /// List a team's pictures, largest first
    List(ListArgs),
    /// Delete a picture's file. Without --yes, the command only prints what would happen
    Remove(RemoveArgs),
    /// Read every picture, and name those that are missing or damaged
    ///
    /// Exits with 0 if all are intact, and 1 otherwise.
    Verify(PictureConfig),
    /// Restore missing or damaged pictures from a backup
    ///
    /// Exits with 0 if all are intact afterwards, and 1 otherwise.
    Repair(RepairArgs),
}

/// Whose pictures to list.
#[derive(Args, Debug)]
pub struct ListArgs {
    /// The team's slug
    #[arg(long, value_name = "SLUG")]
    team: String,
    /// How many pictures to list
    #[arg(long, default_value_t = 50, value_name = "N", value_parser = clap::value_parser!(u32).range(1..))]
    limit: u32,
    #[command(flatten)]
    pictures: PictureConfig,
}

/// The picture to remove.
#[derive(Args, Debug)]
pub struct RemoveArgs {
    /// The team's slug
    #[arg(long, value_name = "SLUG")]
    team: String,
    /// The picture's name, or its URL from a design's text or from the browser
    #[arg(value_parser = parse_name)]
    picture: PictureName,
    /// Delete the file. This cannot be undone
    #[arg(long)]
    yes: bool,
    #[command(flatten)]
    pictures: PictureConfig,
}

/// Where to take lost pictures from.
#[derive(Args, Debug)]
pub struct RepairArgs {
    /// A file that “quorum backup” wrote, or `-` for standard input
    #[arg(value_name = "FILE|-")]
    backup: PathBuf,
    #[command(flatten)]
    pictures: PictureConfig,
}

/// Runs the command. Returns false if pictures are lost.
pub async fn run(settings: &DatabaseConfig, command: PictureCommand) -> Result<bool, CliError> {
    use PictureCommand::{List, Remove, Repair, Verify};
    let (List(ListArgs { pictures, .. }) | Remove(RemoveArgs { pictures, .. }) | Verify(pictures) | Repair(RepairArgs { pictures, .. })) =
        &command;
    let (store, storage) = (pictures.store()?, pictures.storage()?);
    let service = database::service(settings, Links::default()).await?.with_pictures(storage);
    match &command {
        List(arguments) => list(&service, arguments).await.map(|()| true),
        Remove(arguments) => remove(&service, arguments).await.map(|()| true),
        Verify(_) => lost::verify(settings, &service, store.as_ref()).await,
        Repair(arguments) => lost::repair(settings, &service, store.as_ref(), &arguments.backup).await,
    }
}

async fn list(service: &Service, ListArgs { team, limit, .. }: &ListArgs) -> Result<(), CliError> {
    let PictureUsage { used, quota, pictures } = service.list_team_pictures(team, *limit).await?;
    print(&format!("The pictures of {team} use {} of {} MB.", size(used), quota / 1_000_000))?;
    pictures.items.iter().try_for_each(|picture| print(&line(picture)))?;
    pictures.next.map_or(Ok(()), |_| print("There are more. Raise --limit to list them."))
}

async fn remove(service: &Service, RemoveArgs { team, picture: name, yes, pictures }: &RemoveArgs) -> Result<(), CliError> {
    let picture = service.find_team_picture(team, name).await?;
    print(&line(&picture))?;
    if pictures.pictures.is_none() && picture.details.is_some_and(|details| details.is_in_store) {
        print("Its file is not in the database, and --pictures is not set. If a store has the file, it stays there.")?;
    }
    confirm(StoredPicture::REMOVAL, *yes)?;
    service.remove_team_picture(team, name).await?;
    print("The picture was removed.")
}

fn line(picture: &StoredPicture) -> String {
    let mut parts = vec![format!("{:>8}", size(picture.size))];
    let mut users: Vec<String> = picture.designs.iter().map(|number| format!("D-{number}")).collect();
    if let Some(PictureDetails { url, by, at, is_lost, is_in_file, .. }) = &picture.details {
        parts.extend([url.clone(), format!("{by}, {}", moment(*at))]);
        parts.extend(is_lost.then(|| "LOST".into()));
        users.extend(is_in_file.then(|| "an imported file".into()));
    }
    parts.push(if users.is_empty() { "used by no design".into() } else { format!("used by {}", users.join(", ")) });
    parts.join("  ")
}

/// Finds the name in a URL, a path or a line of Markdown.
fn parse_name(text: &str) -> Result<PictureName, &'static str> {
    let mut words = text.split(|letter: char| !letter.is_ascii_alphanumeric() && !"-.".contains(letter));
    let name = words.find_map(|word| word.trim_end_matches('.').parse().ok());
    name.ok_or("give the picture's whole URL, as “quorum picture list” prints it")
}
