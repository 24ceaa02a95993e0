//! From the files that a push names to all the files of its design.

use std::path::PathBuf;

use api::designs::record::DesignDetails;

use super::Push;
use crate::cli::checkout::{Checkout, Link};
use crate::cli::connection::Connection;
use crate::cli::files::LinkedFile;
use crate::cli::{identity, unlink};
use crate::io::warn;
use crate::{Error, Result};

/// Some of a design's files stand for all. A file leaves the design only once it is deleted.
pub fn choose_files(checkout: &Checkout, files: &[PathBuf], known: Option<&Link>) -> Result<Vec<LinkedFile>> {
    let mut named: Vec<LinkedFile> = Vec::new();
    for file in files {
        let path = checkout.relative(file)?;
        if named.iter().any(|other| other.path == path) {
            return Err(Error::usage(format!("{} is named twice.", file.display())));
        }
        named.push(LinkedFile::new(path));
    }
    let has = |files: &[LinkedFile], file: &LinkedFile| files.iter().any(|other| other.path == file.path);
    let mut linked = known.map_or_default(|link| link.files.clone());
    let missing = |file: &LinkedFile| !has(&named, file) && !checkout.root.join(&file.path).exists();
    if linked.iter().any(missing) && linked.iter().all(|file| missing(file) || has(&named, file)) {
        linked.retain(|file| !missing(file));
    }
    if named.iter().all(|file| has(&linked, file)) {
        return Ok(linked);
    }
    match linked.iter().find(|file| !has(&named, file)) {
        Some(file) => {
            Err(Error::usage(format!("{} belongs to this design too. To add a file, name them all in order.", file.path.display())))
        }
        None => Ok(named),
    }
}

pub async fn find_link(connection: &Connection, checkout: &mut Checkout, push: &Push) -> Result<Option<Link>> {
    if !push.new && push.design.is_none() {
        for file in &push.files {
            identity::find_link(connection, checkout, file, push.team.as_deref()).await?;
        }
    }
    let links: Vec<Link> = push.files.iter().filter_map(|file| checkout.find(file).transpose()).collect::<Result<_>>()?;
    if let Some(pair) = links.windows(2).find(|pair| pair[0].files[0].path != pair[1].files[0].path) {
        return Err(Error::usage(format!(
            "These files belong to {} and to {}. Push each design separately.",
            pair[0].name(),
            pair[1].name()
        )));
    }
    match links.into_iter().next() {
        Some(link) if push.new => leave_design(connection, checkout, link, push).await.map(|()| None),
        link => Ok(link),
    }
}

/// Only files that hold another document leave, so that repeating `--new` creates nothing twice.
async fn leave_design(connection: &Connection, checkout: &mut Checkout, mut link: Link, push: &Push) -> Result<()> {
    let api = link.connect(connection)?;
    let mistake = link.trace(&api, &checkout.root, false).await.ok().and_then(|traced| traced.mistake);
    let is_other = mistake.is_some_and(|mistake| mistake.code == "unrelated");
    let (file, design) = (link.files[0].path.display(), link.design);
    // A rewrite of a restricted design must not reach the whole team before `unlink` has warned of that.
    let is_open = api.get::<DesignDetails>(&link.place().path()).await.is_ok_and(|design| !design.restricted);
    if !(is_other && (is_open || push.start.restricted)) {
        return Err(Error::usage(format!("{file} is the file of D-{design}. Run “quorum unlink {file}” first.")));
    }
    let names = unlink::part(connection, checkout, &link).await?;
    warn(&format!("D-{design} keeps its text, and is no longer linked to {}.", names.join(", ")));
    Ok(())
}
