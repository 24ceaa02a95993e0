//! `quorum push`: from the files to the server.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::PathBuf;

use api::designs::answers::ProposalRef;
use api::designs::record::DesignDetails;
use archive::descent::only_adds;
use clap::Args;
use serde_json::json;

use self::changes::Changes;
use self::choice::{choose_files, find_link};
use self::proposal::{leave_closed_proposal, open_proposal, propose, retitle};
use super::checkout::{Checkout, Link};
use super::connection::Connection;
use super::files::{Files, LinkedFile};
use super::history::Traced;
use super::identity::{self, site};
use super::output::Output;
use super::pictures::{self, LocalPicture};
use super::{conflicts, markers, pull};
use crate::api::{Api, DesignRef, Start};
use crate::io::warn;
use crate::name::{DesignName, Name, slug};
use crate::{Error, Result};

mod changes;
mod choice;
mod proposal;

#[derive(Args, Debug)]
pub struct Push {
    /// One or more Markdown files. Several files are joined into one design, in this order. After that, naming any one of them pushes them
    /// all
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// The team of a new design. Default: the token's team
    #[arg(long, value_name = "SLUG", value_parser = |text: &str| slug(text).ok_or("use the slug from the team's URL"))]
    team: Option<String>,
    /// Make these files the text of a design, such as `D-12`. An accepted design gets a new proposal
    #[arg(long, value_name = "DESIGN", conflicts_with = "team")]
    design: Option<Name>,
    /// Create a new design, even if the files resemble or have replaced another design's files, or have the path of a restricted design
    #[arg(long, conflicts_with = "design")]
    new: bool,
    /// The title of the draft or the proposal. Default: the first heading, or the design's title
    #[arg(long)]
    title: Option<String>,
    /// The reason for a new proposal
    #[arg(long, default_value = "", hide_default_value = true)]
    why: String,
    #[command(flatten)]
    start: Start,
    /// Treat any text that is missing from the file as deleted on purpose, even if the file is empty, unrelated, an older copy or of unknown
    /// origin. Also push a file that contains git conflict markers
    #[arg(long)]
    force: bool,
}

pub async fn run(connection: &Connection, mut push: Push) -> Result<Output> {
    if let Some(name) = push.design.as_mut().filter(|name| matches!(name.design, DesignName::Other(_))) {
        let place = connection.open(None, name.team.as_deref())?.place(name).await?;
        (name.team, name.design) = (Some(place.team), DesignName::Number(place.design));
    }
    let mut checkout = Checkout::around(&push.files[0])?;
    let known = find_link(connection, &mut checkout, &push).await?;
    let files = choose_files(&checkout, &push.files, known.as_ref())?;
    let (last, known) = (known.as_ref().and_then(|link| link.proposal), known.map(|link| Link { files: files.clone(), ..link }));
    let is_other = |name: &Name, link: &Link| {
        name.design != DesignName::Number(link.design) || name.team.as_ref().is_some_and(|team| *team != link.team)
    };
    let (api, link) = match (&push.design, known) {
        (Some(name), known) if known.as_ref().is_none_or(|link| is_other(name, link)) => adopt(connection, &checkout, name, files).await?,
        (_, Some(link)) => (link.connect(connection)?, link),
        (_, None) => return create(connection, &mut checkout, &push, files).await,
    };
    let (place, file) = (link.place(), push.files[0].display());
    match update(&api, &mut checkout, link, &push, last).await {
        Err(error) if error.status == Some(404) && api.get::<DesignDetails>(&place.path()).await.is_err() => Err(Error {
            detail: format!("{error} If D-{} was deleted, run “quorum unlink {file}” and push again.", place.design),
            ..error
        }),
        done => done,
    }
}

/// `last` is the proposal that the files followed before this push.
async fn update(api: &Api, checkout: &mut Checkout, mut link: Link, push: &Push, last: Option<ProposalRef>) -> Result<Output> {
    if push.start.restricted {
        require_restricted(api, &link).await?;
    }
    if push.start.is_named() {
        warn("This design exists already, so --template and --checklist change nothing.");
    }
    link.confirm(api).await?;
    if push.design.is_some() {
        leave_closed_proposal(api, &mut link).await?;
    }
    let Traced { files: mut local, is_proven, mistake } = link.trace(api, &checkout.root, push.force).await?;
    mistake.map_or(Ok(()), Err)?;
    if !is_proven {
        let theirs = pull::fetch(api, &link).await?.0;
        if !push.force && !only_adds(&theirs, &local.text) {
            checkout.remember(&link)?;
            return Ok(changes::refuse_unproven(&link, &local, &theirs));
        }
        local = link.establish(&checkout.root, &theirs, &theirs)?;
    }
    check_markers(&local, &link.base, push.force)?;
    let pictures = pictures::changed(&link, pictures::find(&checkout.root, &local.joined())?, push.force);
    if local.text == link.base {
        return finish(api, checkout, link, Changes::default(), pictures, push).await;
    }
    let open = open_proposal(api, &link).await?;
    if open.is_some() && !push.why.is_empty() {
        warn("This proposal exists already, so --why changes nothing.");
    }
    let theirs = match open {
        Some(proposal) => api.proposal_text(proposal, None).await?,
        None => api.accepted_text(&link.place()).await?,
    };
    let merged = render::merge_texts(&link.base, &local.text, &theirs);
    if !merged.conflicts.is_empty() {
        return conflicts::refuse(checkout, &mut link, &local, &merged);
    }
    if merged.text != theirs {
        let key = key(&(&checkout.root, link.design, last.map(|last| last.id), &local.text, &push.title, &push.why));
        let proposal = if let Some(open) = open { open } else { propose(api, &link, push, &key).await.map_err(advise)? };
        if let Some(refusal) = send(api, checkout, &mut link, proposal, &local).await? {
            return Ok(refusal);
        }
    }
    link.pushed(local.joined());
    (link.unconfirmed, link.shown) = (None, Vec::new());
    finish(api, checkout, link, Changes { diff: render::unified_diff(&theirs, &merged.text), ..Changes::default() }, pictures, push).await
}

/// Has the server merge the files into a proposal. Returns the conflicts, if somebody has just changed the same words.
async fn send(api: &Api, checkout: &mut Checkout, link: &mut Link, proposal: ProposalRef, local: &Files) -> Result<Option<Output>> {
    (link.proposal, link.unconfirmed) = (Some(proposal), Some(local.text.clone()));
    checkout.remember(link)?;
    match api.post::<()>(&format!("/proposals/{}/text/merge", proposal.id), json!({ "base": link.base, "text": local.text })).await {
        Err(error) if error.code == "text-conflict" => {
            let merged = render::merge_texts(&link.base, &local.text, &api.proposal_text(proposal, None).await?);
            if merged.conflicts.is_empty() { Err(error) } else { conflicts::refuse(checkout, link, local, &merged).map(Some) }
        }
        other => other.map(|()| None),
    }
}

/// Remembers the text as sent, and then sends its pictures and its title.
async fn finish(
    api: &Api,
    checkout: &mut Checkout,
    mut link: Link,
    mut changes: Changes,
    pictures: Vec<LocalPicture>,
    push: &Push,
) -> Result<Output> {
    site::publish(api, checkout, &mut link).await?;
    if !pictures.is_empty() {
        let open = open_proposal(api, &link).await?;
        let sent = pictures::send(api, &mut link, open, pictures).await;
        site::publish(api, checkout, &mut link).await?;
        changes.pictures = sent?;
    }
    if let Some(title) = push.title.as_deref().filter(|_| !changes.is_new) {
        changes.is_renamed = retitle(api, &link, title).await?;
    }
    changes::describe(api, &link, changes).await
}

async fn create(connection: &Connection, checkout: &mut Checkout, push: &Push, files: Vec<LinkedFile>) -> Result<Output> {
    let (api, local) = (connection.open(None, push.team.as_deref())?, Files::read(&checkout.root, &files, "")?);
    check_markers(&local, "", push.force)?;
    let (team, pictures, text) = (api.team(push.team.as_deref()).await?, pictures::find(&checkout.root, &local.joined())?, local.text);
    let stem = || files[0].path.file_stem().map(|stem| stem.to_string_lossy().into_owned());
    let title = push.title.clone().or_else(|| render::proposed_title(&text)).or_else(stem);
    let key = key(&(checkout.root.join(&files[0].path), &team, &title, &text)) + if push.start.restricted { "-restricted" } else { "" };
    let key = if push.start.is_named() { self::key(&(key, &push.start.template, &push.start.checklist)) } else { key };
    let key = if checkout.unlinks() > 0 || push.new { self::key(&(key, checkout.unlinks())) } else { key };
    let created = api.create_design(&team, title.as_deref(), Some(&text), &push.start, Some(&key)).await.map_err(advise)?;
    for warning in &created.warnings {
        warn(warning);
    }
    let changes = Changes { diff: render::unified_diff("", &text), is_new: true, ..Changes::default() };
    let mut link = Link::new(&api, files, DesignRef { team, design: created.number }, Some(created.proposal), text.clone());
    link.establish(&checkout.root, &text, &text)?;
    finish(&api, checkout, link, changes, pictures, push).await
}

fn check_markers(local: &Files, base: &str, is_forced: bool) -> Result<()> {
    let Some(found) = markers::find(&local.text, base) else { return Ok(()) };
    let finding = format!("{} contains git conflict markers.", local.locate(&local.text, &[found.byte])[0]);
    if !is_forced && !found.is_in_code {
        return Err(Error::new("conflict-markers", format!("{finding} Nothing was sent. Resolve the conflict, or add --force.")));
    }
    warn(&finding);
    Ok(())
}

async fn require_restricted(api: &Api, link: &Link) -> Result<()> {
    let path = link.place().path();
    if api.get::<DesignDetails>(&path).await?.restricted {
        return Ok(());
    }
    let advice = format!("Nothing was sent, because --restricted can only create a design. Restrict it on its page: {}{path}", api.server);
    Err(Error::new("not-restricted", format!("D-{} is not restricted. {advice}", link.design)))
}

/// Links files to a design's draft, or to its accepted text.
async fn adopt(connection: &Connection, checkout: &Checkout, name: &Name, files: Vec<LinkedFile>) -> Result<(Api, Link)> {
    if name.part.is_some() {
        return Err(Error::usage(format!("--design takes a design. To work on {name}, run “quorum pull FILE --from {name}”.")));
    }
    let api = connection.open(None, name.team.as_deref())?;
    let mut link = Link::new(&api, files, api.place(name).await?, None, String::new());
    let mut known = identity::load_texts(&api, &link.place()).await?;
    if known.iter().any(|known| known.proposal.is_none()) {
        known.retain(|known| known.proposal.is_none());
    }
    link.resume(&checkout.root, &known)?;
    Ok((api, link))
}

/// The title is part of a push's key.
fn advise(mut error: Error) -> Error {
    if error.code == "key-in-use" {
        error.detail =
            "An earlier attempt at this push was interrupted. If “quorum list” does not show its result, push with another --title.".into();
    }
    error
}

/// The same push gets the same key, so repeating one whose answer was lost creates nothing twice.
fn key(push: &impl Hash) -> String {
    let mut hasher = DefaultHasher::new();
    push.hash(&mut hasher);
    format!("push-{:x}", hasher.finish())
}
