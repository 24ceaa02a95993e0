//! `quorum pull`: from the server to the files.

use std::fs;
use std::path::{Path, PathBuf};

use api::designs::answers::ProposalRef;
use api::proposals::answers::ProposalDetails;
use archive::descent::common_text;
use clap::{Args, ValueEnum};
use model::text_edit::match_last_line_end;
use serde_json::json;

use super::checkout::{Checkout, Link};
use super::connection::Connection;
use super::files::{Files, LinkedFile};
use super::history::Traced;
use super::identity::{self, site};
use super::output::Output;
use super::{conflicts, pictures};
use crate::api::Api;
use crate::name::Name;
use crate::{Error, Result, io};

pub mod deleted;

#[derive(Args, Debug)]
pub struct Pull {
    file: PathBuf,
    /// Start a new file from a design or a proposal, such as `D-12` or `D-12/P-4`
    #[arg(long, value_name = "NAME")]
    from: Option<Name>,
    /// Resolve the conflicts that the last push or pull printed: keep your text (`mine`) or the server's (`theirs`)
    #[arg(long, value_enum, conflicts_with = "from")]
    keep: Option<Side>,
    /// Treat any text that is missing from the file as deleted on purpose, even if the file is empty, unrelated or an older copy
    #[arg(long, conflicts_with = "from")]
    force: bool,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
pub enum Side {
    Mine,
    Theirs,
}

pub async fn run(connection: &Connection, Pull { file, from, keep, force }: Pull) -> Result<Output> {
    let mut checkout = Checkout::around(&file)?;
    let is_lost = from.is_none() && !file.exists() && checkout.find(&file)?.is_none();
    if let Some(name) = if is_lost { deleted::find_design(connection, &checkout, &file).await? } else { from } {
        return start(connection, &mut checkout, &file, &name).await;
    }
    let mut link = identity::require_link(connection, &mut checkout, &file).await?;
    let api = link.connect(connection)?;
    link.confirm(&api).await?;
    let (theirs, proposal) = fetch(&api, &link).await?;
    let is_restored = !file.exists() && deleted::restore(&checkout, &link)?;
    let Traced { files: mut local, is_proven, mistake } = link.trace(&api, &checkout.root, force).await?;
    if let Some(mistake) = mistake {
        return if theirs == link.base { Ok(describe(&link, false, true, false)) } else { Err(mistake) };
    }
    if !is_proven {
        let base = if force { theirs.clone() } else { common_text(&local.text, &theirs) };
        local = link.establish(&checkout.root, &base, &theirs)?;
    }
    let mut merged = render::merge_texts(&link.base, &local.text, &theirs);
    if !merged.conflicts.is_empty() && (keep.is_none() || !conflicts::were_shown(&link, &merged)) {
        return conflicts::refuse(&mut checkout, &mut link, &local, &merged);
    }
    if matches!(keep, Some(Side::Theirs)) {
        for conflict in merged.conflicts.iter().rev() {
            merged.text.replace_range(conflict.range.clone(), &conflict.theirs);
        }
    }
    let (is_changed, was_behind) = (merged.text != local.text, link.history.ahead().is_some());
    // The files come first: after a crash in between, the next pull finds the same changes on both sides.
    link.files = local.write(&merged.text)?;
    (link.proposal, link.shown) = (proposal, Vec::new());
    link.pulled(&Files::read(&checkout.root, &link.files, &theirs)?, theirs);
    site::publish(&api, &mut checkout, &mut link).await?;
    let is_unpushed = merged.text != link.base || pictures::has_unpushed(&link, &checkout.root, &checkout.read(&link)?.joined());
    Ok(describe(&link, is_changed || is_restored, is_unpushed, was_behind && is_changed))
}

/// Returns the text that the files follow, and its proposal unless that is merged.
pub async fn fetch(api: &Api, link: &Link) -> Result<(String, Option<ProposalRef>)> {
    match link.proposal {
        Some(proposal) if api.get::<ProposalDetails>(&format!("/proposals/{}", proposal.id)).await?.state != "merged" => {
            Ok((api.proposal_text(proposal, None).await?, Some(proposal)))
        }
        _ => Ok((api.accepted_text(&link.place()).await?, None)),
    }
}

async fn start(connection: &Connection, checkout: &mut Checkout, file: &Path, name: &Name) -> Result<Output> {
    let api = connection.open(None, name.team.as_deref())?;
    let place = api.place(name).await?;
    let ((base, proposal), path) = (api.find_text(&place, name.part).await?, checkout.relative(file)?);
    let is_new = !file.exists();
    if is_new {
        let location = checkout.root.join(&path);
        // Created first, so that it gets the permissions of any new file.
        let create = || fs::create_dir_all(location.parent().unwrap_or(&checkout.root)).and_then(|()| fs::File::create_new(&location));
        create().map_err(|error| Error::writing(file, error))?;
        io::replace(&location, base.as_bytes())?;
    } else if match_last_line_end(io::read_text(file)?.text, &base) != base {
        let advice = format!("Pull into a new file, or link this one with “quorum push {} --design D-{}”.", file.display(), place.design);
        return Err(Error::new("file", format!("{} differs from {name}, and was not changed. {advice}", file.display())));
    }
    let mut link = Link::new(&api, vec![LinkedFile::new(path)], place, proposal, base.clone());
    let files = link.establish(&checkout.root, &base, &base)?.joined();
    if pictures::has_unpushed(&link, &checkout.root, &files) {
        let known = identity::load_texts(&api, &link.place()).await?;
        pictures::recognise(&mut link, &checkout.root, &files, &known);
    }
    site::publish(&api, checkout, &mut link).await?;
    Ok(describe(&link, is_new, false, false))
}

fn describe(link: &Link, is_changed: bool, has_own_changes: bool, was_behind: bool) -> Output {
    let (name, file) = (link.name(), link.files[0].path.display());
    let source = if link.proposal.is_some() { name.to_string() } else { format!("the accepted text of {name}") };
    let mut text = vec![if is_changed { format!("Pulled {source}.") } else { format!("Nothing new in {source}.") }];
    text.extend(has_own_changes.then(|| "Your own changes are not pushed yet.".into()));
    if was_behind {
        text.push(format!("{file} looked like an older copy, so the changes that it lacked were restored."));
        text.push(format!("If you undid them on purpose, undo them again and run “quorum push {file} --force”."));
    }
    let data = json!({ "name": name.to_string(), "changed": is_changed, "unpushed": has_own_changes, "behind": was_behind });
    Output::new(text.join(" "), data)
}
