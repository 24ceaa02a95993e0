//! `quorum push`: from the files to the server.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::PathBuf;

use clap::Args;
use serde_json::json;

use self::changes::Changes;
use self::choice::{choose_files, find_link};
use super::checkout::{Checkout, Link};
use super::conflicts;
use super::connection::Connection;
use super::files::{Files, LinkedFile};
use super::output::Output;
use super::pictures::{self, LocalPicture};
use crate::api::answers::{Design, Proposal, ProposalRef};
use crate::api::{Api, DesignRef, Start};
use crate::io::warn;
use crate::name::{Name, slug};
use crate::{Error, Result};

mod changes;
mod choice;

#[derive(Args, Debug)]
pub struct Push {
    /// A Markdown file. Several become one design, in this order; afterwards any one of them means all
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// The team of a new design. By default the token's
    #[arg(long, value_name = "SLUG", value_parser = |text: &str| slug(text).ok_or("use the slug from the team's address"))]
    team: Option<String>,
    /// Open a new proposal that makes these files the text of an accepted design, such as `D-12`
    #[arg(long, value_name = "DESIGN", conflicts_with = "team")]
    design: Option<Name>,
    /// The title of a new design or proposal. By default the first heading, or the design's title
    #[arg(long)]
    title: Option<String>,
    /// The reason for a new proposal
    #[arg(long, default_value = "", hide_default_value = true)]
    why: String,
    #[command(flatten)]
    start: Start,
    /// Treat whatever the file lacks as deleted on purpose, even if the file is empty, unrelated or an older copy
    #[arg(long)]
    force: bool,
}

pub async fn run(connection: &Connection, push: Push) -> Result<Output> {
    let mut checkout = Checkout::around(&push.files[0])?;
    let known = find_link(&checkout, &push.files)?;
    let files = choose_files(&checkout, &push.files, known.as_ref())?;
    let (last, known) = (known.as_ref().and_then(|link| link.proposal), known.map(|link| Link { files: files.clone(), ..link }));
    let is_other = |name: &Name, link: &Link| name.design != link.design || name.team.as_ref().is_some_and(|team| *team != link.team);
    let (api, mut link) = match (&push.design, known) {
        (Some(name), known) if known.as_ref().is_none_or(|link| is_other(name, link)) => adopt(connection, name, files).await?,
        (_, Some(link)) => (link.connect(connection)?, link),
        (_, None) => return create(connection, &mut checkout, &push, files).await,
    };
    if push.start.restricted {
        require_restricted(&api, &link, "Nothing was sent, because --restricted can only create a design.").await?;
    }
    if push.start.is_named() {
        warn("This design exists already, so --template and --checklist change nothing.");
    }
    link.confirm(&api).await?;
    if push.design.is_some() {
        leave_closed_proposal(&api, &mut link).await?;
    }
    let (local, mistake) = link.trace(&checkout.root, push.force)?;
    mistake.map_or(Ok(()), Err)?;
    let pictures = pictures::changed(&link, pictures::find(&checkout.root, &local.joined())?, push.force);
    if local.text == link.base {
        return finish(&api, &mut checkout, link, Changes::default(), pictures).await;
    }
    let open = open_proposal(&api, &link).await?;
    let theirs = match open {
        Some(proposal) => api.proposal_text(proposal, None).await?,
        None => api.accepted_text(&link.place()).await?,
    };
    let merged = render::merge_texts(&link.base, &local.text, &theirs);
    if !merged.conflicts.is_empty() {
        return conflicts::refuse(&mut checkout, &mut link, &local, &merged);
    }
    if merged.text != theirs {
        let key = key(&(&checkout.root, link.design, last.map(|last| last.id), &local.text, &push.title, &push.why));
        let proposal = if let Some(open) = open { open } else { propose(&api, &link, &push, &key).await.map_err(advise)? };
        if let Some(refusal) = send(&api, &mut checkout, &mut link, proposal, &local).await? {
            return Ok(refusal);
        }
    }
    link.pushed(local.joined());
    (link.unconfirmed, link.shown) = (None, Vec::new());
    finish(&api, &mut checkout, link, Changes { diff: render::unified_diff(&theirs, &merged.text), ..Changes::default() }, pictures).await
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

/// Remembers the text as sent, and then sends its pictures.
async fn finish(api: &Api, checkout: &mut Checkout, mut link: Link, mut changes: Changes, pictures: Vec<LocalPicture>) -> Result<Output> {
    checkout.remember(&link)?;
    if !pictures.is_empty() {
        let open = open_proposal(api, &link).await?;
        let sent = pictures::send(api, &mut link, open, pictures).await;
        checkout.remember(&link)?;
        changes.pictures = sent?;
    }
    changes::describe(api, &link, changes).await
}

async fn create(connection: &Connection, checkout: &mut Checkout, push: &Push, files: Vec<LinkedFile>) -> Result<Output> {
    let (api, joined) = (connection.open(None, push.team.as_deref())?, Files::read(&checkout.root, &files, "")?.joined());
    let (team, pictures, text) = (api.team(push.team.as_deref()).await?, pictures::find(&checkout.root, &joined)?, joined.text.clone());
    let stem = || files[0].path.file_stem().map(|stem| stem.to_string_lossy().into_owned());
    let title = push.title.clone().or_else(|| render::proposed_title(&text)).or_else(stem);
    let key = key(&(checkout.root.join(&files[0].path), &team, &title, &text)) + if push.start.restricted { "-restricted" } else { "" };
    let key = if push.start.is_named() { self::key(&(key, &push.start.template, &push.start.checklist)) } else { key };
    let created = api.create_design(&team, title.as_deref(), Some(&text), &push.start, Some(&key)).await.map_err(advise)?;
    for warning in &created.warnings {
        warn(warning);
    }
    let changes = Changes { diff: render::unified_diff("", &text), is_new: true, pictures: Vec::new() };
    let mut link = Link::new(&api, files, DesignRef { team, design: created.number }, Some(created.proposal), text);
    link.pushed(joined);
    link.trace(&checkout.root, true)?;
    if push.start.restricted {
        // During an upgrade, an older process may have taken the request.
        checkout.remember(&link)?;
        require_restricted(&api, &link, "The server created it so that the whole team can read it.").await?;
    }
    finish(&api, checkout, link, changes, pictures).await
}

/// `outcome` tells what has become of the files.
async fn require_restricted(api: &Api, link: &Link, outcome: &str) -> Result<()> {
    let path = link.place().path();
    if api.get::<Design>(&path).await?.restricted {
        return Ok(());
    }
    let advice = format!("Restrict it on its page: {}{path}", api.server);
    Err(Error::new("not-restricted", format!("D-{} is not restricted. {outcome} {advice}", link.design)))
}

/// Links files to an accepted design, as if they had been pulled from it and changed since.
async fn adopt(connection: &Connection, name: &Name, files: Vec<LinkedFile>) -> Result<(Api, Link)> {
    if name.part.is_some() {
        return Err(Error::usage(format!("--design takes a design. To work on {name}, run “quorum pull FILE --from {name}”.")));
    }
    let api = connection.open(None, name.team.as_deref())?;
    let place = api.place(name).await?;
    let base = api.accepted_text(&place).await?;
    let link = Link::new(&api, files, place, None, base);
    Ok((api, link))
}

/// Takes a closed proposal's changes as the files' own, so that they go into a new one and undo nothing that was accepted since.
async fn leave_closed_proposal(api: &Api, link: &mut Link) -> Result<()> {
    let Some(proposal) = link.proposal else { return Ok(()) };
    if api.get::<Proposal>(&format!("/proposals/{}", proposal.id)).await?.state != "closed" {
        return Ok(());
    }
    if api.proposal_text(proposal, None).await? != link.base {
        return Err(Error::new("unpulled", format!("{} has changes that the file lacks. Pull first.", link.name())));
    }
    link.leave_proposal(api.proposal_text(proposal, Some("accepted")).await?);
    Ok(())
}

/// Returns `None` if the change needs a new proposal.
async fn open_proposal(api: &Api, link: &Link) -> Result<Option<ProposalRef>> {
    let Some(proposal) = link.proposal else { return Ok(None) };
    match api.get::<Proposal>(&format!("/proposals/{}", proposal.id)).await?.state.as_str() {
        "merged" => Ok(None),
        "closed" => {
            let is_accepted = api.get::<Design>(&link.place().path()).await?.version > 0;
            let other = if is_accepted { format!(", or start a new proposal with --design D-{}", link.design) } else { String::new() };
            Err(Error::new("not-open", format!("{} is closed. Reopen it on its page{other}.", link.name())))
        }
        _ => Ok(Some(proposal)),
    }
}

/// The title is part of a push's key.
fn advise(mut error: Error) -> Error {
    if error.code == "key-in-use" {
        error.detail = "This push was cut off before. If “quorum list” does not show its result, push with another --title.".into();
    }
    error
}

async fn propose(api: &Api, link: &Link, push: &Push, key: &str) -> Result<ProposalRef> {
    let path = link.place().path();
    let title = match &push.title {
        Some(title) => title.clone(),
        None => api.get::<Design>(&path).await?.title,
    };
    api.create(&format!("{path}/proposals"), json!({ "title": title, "why": push.why }), Some(key)).await
}

/// The same push gets the same key, so repeating one whose answer was lost creates nothing twice.
fn key(push: &impl Hash) -> String {
    let mut hasher = DefaultHasher::new();
    push.hash(&mut hasher);
    format!("push-{:x}", hasher.finish())
}
