//! Gives a file its link again after a rename, or in a clone that never had one.

use std::collections::BTreeSet;
use std::path::Path;

use archive::ExchangedText;
use archive::descent::{has_most_changes, resemblance, share};
use uuid::Uuid;

use super::evidence::{ALIKE, NEARLY_SAME};
use super::site::Site;
use super::{Finder, Found, Identity, Trail, load_inventory, missing_paths};
use crate::api::{Api, DesignRef};
use crate::cli::checkout::{Checkout, Link};
use crate::cli::connection::Connection;
use crate::cli::files::LinkedFile;
use crate::io::{self, warn};
use crate::{Error, Result};

/// Returns `None` if the file has no design in `team`, which is by default the token's.
pub async fn find_link(connection: &Connection, checkout: &mut Checkout, file: &Path, team: Option<&str>) -> Result<Option<Link>> {
    if let Some(link) = checkout.find(file)? {
        let link = follow_renames(checkout, link)?;
        if !file.is_file() || checkout.find(file)?.is_some() {
            return Ok(Some(link));
        }
    }
    if !file.is_file() {
        return Ok(None);
    }
    // A renamed file's design may be in another team than the newest login's.
    let broken = checkout.links().iter().filter(|link| team.is_none() && checkout.lacks_file(link));
    let others: BTreeSet<(String, String)> = broken.map(|link| (link.server.clone(), link.team.clone())).collect();
    let api = connection.open(None, team)?;
    let own = (api.server.to_string(), api.team(team).await?);
    for (server, team) in others.iter().filter(|other| **other != own) {
        if let Ok(api) = connection.open(Some(server), Some(team))
            && let Ok(Some(link)) = recognise(&api, team, checkout, file).await
        {
            return Ok(Some(link));
        }
    }
    recognise(&api, &own.1, checkout, file).await
}

pub async fn require_link(connection: &Connection, checkout: &mut Checkout, file: &Path) -> Result<Link> {
    find_link(connection, checkout, file, None).await?.map_or_else(|| checkout.require(file), Ok)
}

/// Gives the files that git has renamed their new paths.
fn follow_renames(checkout: &mut Checkout, mut link: Link) -> Result<Link> {
    let base = link.base.clone();
    let likeness = |file: &Path| io::read_text(file).ok().map(|file| resemblance(&file.text, &base));
    // A file that has changed much may be another one, at the path that the design's file has left.
    let is_alike = || link.files.len() > 1 || likeness(&checkout.root.join(&link.files[0].path)) >= Some(NEARLY_SAME);
    if !checkout.lacks_file(&link) && is_alike() {
        return Ok(link);
    }
    let site = Site::of(checkout);
    let names = site.names(&link);
    let history = site.history(&names[0], names.iter().cloned().collect())?;
    let trail = site.trail(&history)?;
    for (part, name) in names.iter().enumerate() {
        if let Some(new) = trail.heir(name).map(|new| site.location(new))
            && likeness(&new) > likeness(&site.location(name)).map(|own| own.max(ALIKE))
            && checkout.find(&new)?.is_none()
        {
            checkout.rename(&mut link, part, &new)?;
        }
    }
    Ok(link)
}

async fn recognise(api: &Api, team: &str, checkout: &mut Checkout, file: &Path) -> Result<Option<Link>> {
    let site = Site::of(checkout);
    let (name, repository, text) = (site.name(&checkout.relative(file)?), site.repository(), io::read_text(file)?.text);
    let mut inventory = match load_inventory(api, team, repository.as_deref()).await {
        Err(error) if error.is_forbidden() => return Ok(None),
        loaded => loaded?,
    };
    let linked = site.add_links(checkout, api, team, &mut inventory);
    let history = site.history(&name, missing_paths(&inventory, repository.as_deref(), |path| site.has(path)))?;
    let mut trail = site.trail(&history)?;
    (trail.repository, trail.linked) = (repository.as_deref(), linked);
    let mut finder = Finder::new(api, team, &inventory, &trail, |path| site.has(path));
    let found = match finder.find(&name, &render::proposed_title(&text).unwrap_or_default(), &text).await? {
        Identity::Design(found) => found,
        Identity::Doubtful(number) => return Err(Error::new("ambiguous", format!("{} {}", file.display(), doubt(file.display(), number)))),
        Identity::Hidden => {
            let advice = "If it is another file that the whole team may read, push it with --new.";
            return Err(Error::new("ambiguous", format!("{} may belong to a design that you cannot read. {advice}", file.display())));
        }
        Identity::Skipped | Identity::New => return Ok(None),
    };
    // This checkout's own link knows best what the file descends from.
    let has_left = |link: &&Link| {
        let old = link.files.get(found.part).map(|old| site.name(&old.path));
        link.is_in(api, team) && link.design == found.number && old.is_some_and(|old| !site.has(&old) || trail.names(&name).contains(&old))
    };
    if let Some(mut link) = checkout.links().iter().find(has_left).cloned() {
        checkout.rename(&mut link, found.part, file)?;
        return follow_renames(checkout, link).map(Some);
    }
    let texts = finder.texts(found.number).await?;
    let files = join(checkout, (&site, &trail), file, &found, texts)?;
    let mut link = Link::new(api, files, DesignRef { team: team.into(), design: found.number }, None, String::new());
    // A shallow clone does not know its first commit.
    let mut names = inventory.designs.iter().filter(|design| design.number == found.number).flat_map(|design| &design.ties.names);
    link.repository = repository.clone().or_else(|| names.find(|name| name.paths == found.paths)?.repository.clone());
    link.resume(&checkout.root, texts)?;
    checkout.remember(&link)?;
    warn(&format!("{} is the file of D-{}.", file.display(), found.number));
    Ok(Some(link))
}

/// Returns the proposal that a file belongs to. Of an accepted design, that is an amendment only if the file has most of its changes.
pub fn find_proposal(known: &[ExchangedText], file: &str) -> Option<Uuid> {
    let accepted = known.iter().rfind(|known| known.proposal.is_none());
    let is_followed = |known: &&ExchangedText| accepted.is_none_or(|accepted| has_most_changes(&accepted.text, &known.text, file));
    known.iter().filter(|known| known.proposal.is_some()).rfind(is_followed)?.proposal
}

/// Completes a sentence about a file that may be a design's.
pub fn doubt(file: impl std::fmt::Display, number: i32) -> String {
    format!("looks like D-{number}. If it is, run “quorum push {file} --design D-{number}”. If not, run “quorum push {file} --new”.")
}

/// Returns a file with those that it was joined with. Any editor can give the server a path, so only a file with the design's text counts.
fn join(
    checkout: &Checkout,
    (site, trail): (&Site, &Trail<'_>),
    file: &Path,
    found: &Found,
    texts: &[ExchangedText],
) -> Result<Vec<LinkedFile>> {
    let mut files = Vec::new();
    for (_, name) in found.paths.iter().enumerate().filter(|(part, _)| *part != found.part) {
        let location = site.location(trail.moved_to(name).filter(|_| !site.has(name)).unwrap_or(name));
        let is_part = |text: &str| !text.trim().is_empty() && texts.iter().any(|known| share(text, &known.text) >= ALIKE);
        files.push(LinkedFile::new(checkout.relative(&location)?));
        if !io::read_text(&location).is_ok_and(|part| is_part(&part.text)) {
            let advice = format!("Name all of its files, with --design D-{}.", found.number);
            return Err(Error::new(
                "ambiguous",
                format!("D-{} also has {name}, which is missing or has a different text. {advice}", found.number),
            ));
        }
    }
    files.insert(found.part, LinkedFile::new(checkout.relative(file)?));
    Ok(files)
}
