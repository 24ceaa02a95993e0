//! `quorum export`: from the server to a folder.

use std::fs;
use std::path::PathBuf;

use archive::export::Folder;
use archive::{ExportedFile, ExportedFiles};
use clap::Args;
use model::file_path;
use serde_json::json;

use super::progress::Progress;
use crate::api::{query, unexpected};
use crate::cli::connection::Connection;
use crate::cli::output::Output;
use crate::io::{self, warn};
use crate::name::Name;
use crate::{Error, Result};

#[derive(Args, Debug)]
pub struct Export {
    /// The team's slug
    #[arg(value_parser = super::team)]
    team: String,
    /// A folder that is empty, or does not exist yet
    folder: PathBuf,
    /// Export only this design, such as `D-12`
    #[arg(long)]
    design: Option<Name>,
}

pub async fn run(connection: &Connection, Export { team, folder, design }: Export) -> Result<Output> {
    let api = connection.open(None, Some(&team))?;
    let design = match design {
        Some(name) => Some(api.design_number(&team, &name.design).await?.to_string()),
        None => None,
    };
    if fs::read_dir(&folder).is_ok_and(|mut entries| entries.next().is_some()) {
        return Err(Error::usage(format!("{} is not empty. To keep a checkout up to date, use “quorum sync”.", folder.display())));
    }
    let (mut after, mut progress) = (None::<String>, Progress::new("Writing file", None));
    let (mut paths, mut written) = (Folder::default(), 0_usize);
    let mut missing = Vec::new();
    loop {
        let filters = query(&[("design", design.as_deref()), ("after", after.as_deref())]);
        let page: ExportedFiles = api.get(&format!("/teams/{team}/archive/files?{filters}")).await?;
        for ExportedFile { path, text, picture } in paths.place(&page.items) {
            let location = file_path::is_safe(&path).then(|| folder.join(&path)).ok_or_else(unexpected)?;
            let bytes = match &picture {
                Some(url) => api.download(url).await?,
                None => Some(text.unwrap_or_default().into()),
            };
            let Some(bytes) = bytes else {
                warn(&format!("The picture {path} was left out, because it was removed or you may not see it."));
                missing.push(path);
                continue;
            };
            io::replace_shared(&location, &bytes)?;
            written += 1;
            progress.advance();
        }
        for (path, bytes) in page.attachments.iter().filter_map(|file| paths.place_attachment(file)) {
            io::replace_shared(&archive::attachment::is_safe(&path).then(|| folder.join(&path)).ok_or_else(unexpected)?, &bytes)?;
            written += 1;
            progress.advance();
        }
        after = page.next;
        if after.is_none() {
            break;
        }
    }
    if let Some((path, text)) = paths.place_missing(&missing) {
        io::replace_shared(&folder.join(path), text.as_bytes())?;
        written += 1;
    }
    Ok(Output::new(format!("Files written to {}: {written}.", folder.display()), json!({ "files": written })))
}
