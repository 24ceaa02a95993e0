//! The pictures that a pushed text names by a path.

use std::fs;
use std::path::{Path, PathBuf};

use api::designs::answers::ProposalRef;
use api::pictures::ChangedProposal;
use archive::ExchangedText;
use model::file_path::{self, FileKind};
use serde_json::json;

use super::checkout::Link;
use super::files::JoinedText;
use super::picture_file::{self, POINTER};
use crate::api::Api;
use crate::io::warn;
use crate::name::TextName;
use crate::{Error, Result};

/// The replaced pictures of a design that are remembered, so that the stored state stays small.
const MAX_REPLACED: usize = 200;

pub struct LocalPicture {
    address: String,
    location: PathBuf,
    bytes: Vec<u8>,
}

impl LocalPicture {
    fn hash(&self, link: &Link) -> String {
        picture_file::hash(&self.bytes, |hash| link.pictures.get(&self.address).is_some_and(|pushed| pushed == hash))
    }

    fn is_changed(&self, link: &Link) -> bool {
        link.pictures.get(&self.address) != Some(&self.hash(link))
    }

    /// Returns whether a later file was pushed in its place.
    fn is_older(&self, link: &Link) -> bool {
        link.replaced_pictures.contains(&(self.address.clone(), self.hash(link)))
    }
}

/// Returns the pictures of a text, and warns of those that are missing. Fails if one address means two pictures.
pub fn find(root: &Path, files: &JoinedText) -> Result<Vec<LocalPicture>> {
    locate(root, files, |address| warn(&format!("The picture {address} is not in this checkout, so it was not sent.")))
}

/// Returns whether a push would send a picture.
pub fn has_unpushed(link: &Link, root: &Path, files: &JoinedText) -> bool {
    let is_due = |picture: &LocalPicture| {
        picture.is_changed(link) && !picture.is_older(link) && !link.refused_pictures.contains(&picture.hash(link))
    };
    locate(root, files, |_| {}).map_or(true, |pictures| pictures.iter().any(is_due))
}

/// Takes the pictures that the design has or had as pushed, so that a new link does not undo a replacement.
pub fn recognise(link: &mut Link, root: &Path, files: &JoinedText, known: &[ExchangedText]) {
    let shown = render::picture_keys(&link.base);
    for LocalPicture { address, bytes, .. } in locate(root, files, |_| {}).unwrap_or_default() {
        let is_known = |hash: &str| address.contains(hash) || known.iter().flat_map(|text| &text.pictures).any(|other| other == hash);
        let hash = picture_file::hash(&bytes, is_known);
        if shown.contains(&address) && is_known(&hash) {
            link.pictures.insert(address, hash);
        }
    }
}

fn locate(root: &Path, files: &JoinedText, on_missing: impl Fn(&str)) -> Result<Vec<LocalPicture>> {
    let (parts, mut pictures): (Vec<_>, _) = (files.parts().map(|(file, text)| (file, render::picture_keys(text))).collect(), Vec::new());
    for address in render::picture_keys(&files.text).into_iter().filter(|address| !file_path::is_remote(address)) {
        let showing = parts.iter().filter(|(_, keys)| keys.contains(&address));
        let mut found: Vec<LocalPicture> = showing.filter_map(|(file, _)| read(root, file, &address)).collect();
        if let Some(other) = found.iter().find(|other| other.bytes != found[0].bytes) {
            let [one, other] = [&found[0], other].map(|picture| picture.location.strip_prefix(root).unwrap_or(&picture.location).display());
            let detail = format!("{one} and {other} are different pictures, but both are named {address}. Nothing was sent. Rename one.");
            return Err(Error::new("file", detail));
        }
        // The address can also be defined in another file than the one that shows the picture.
        match found.pop().or_else(|| parts.iter().find_map(|(file, _)| read(root, file, &address))) {
            Some(picture) => pictures.push(picture),
            None => on_missing(&address),
        }
    }
    Ok(pictures)
}

/// A text can come from anybody, so it names no file outside the checkout.
fn read(root: &Path, file: &Path, address: &str) -> Option<LocalPicture> {
    let path = file_path::join(&file.to_string_lossy().replace('\\', "/"), address);
    if !file_path::is_safe(&path) || FileKind::of(&path) != FileKind::Picture {
        return None;
    }
    let location = root.join(path).canonicalize().ok().filter(|location| location.starts_with(root))?;
    Some(LocalPicture { address: address.into(), bytes: fs::read(&location).ok()?, location })
}

/// Keeps the pictures that have changed since the last push. One that went back to an earlier file is sent only if `is_forced`.
pub fn changed(link: &Link, mut pictures: Vec<LocalPicture>, is_forced: bool) -> Vec<LocalPicture> {
    pictures.retain(|picture| {
        let (address, is_changed) = (&picture.address, picture.is_changed(link));
        let is_older = is_changed && !is_forced && picture.is_older(link);
        if is_older {
            warn(&format!(
                "The picture {address} is an older version that you have since replaced, so it was not sent. To send it, add --force."
            ));
        }
        is_changed && !is_older
    });
    pictures
}

/// Gives the pictures to the `open` proposal, or else to a new one. Returns the addresses of those that changed anything.
pub async fn send(api: &Api, link: &mut Link, mut open: Option<ProposalRef>, pictures: Vec<LocalPicture>) -> Result<Vec<String>> {
    let mut sent = Vec::new();
    link.refused_pictures.clear();
    for picture in pictures {
        let (hash, LocalPicture { address, bytes, .. }) = (picture.hash(link), picture);
        let is_pointer = picture_file::pointed_to(&bytes).is_some();
        let uploaded = if is_pointer { Err(Error::new("file", format!("It {POINTER}"))) } else { api.upload(&link.team, bytes).await };
        let picture = match uploaded {
            Err(error) if error.is_about_input() => {
                warn(&format!("The picture {address} was not sent. {error}"));
                link.refused_pictures.push(hash);
                continue;
            }
            uploaded => uploaded?,
        };
        let body = json!({ "proposal": open.map(|open| open.id), "address": address, "picture": picture });
        match api.post::<ChangedProposal>(&format!("{}/pictures", link.place().path()), body).await {
            Err(error) if error.code == "same-picture" => {}
            Err(error) => return Err(error),
            Ok(changed) => {
                if open.is_none() {
                    open = Some(api.find_proposal(&link.place(), Some(TextName::Proposal(changed.proposal))).await?);
                    link.proposal = open;
                }
                sent.push(address.clone());
            }
        }
        link.replaced_pictures.extend(link.pictures.insert(address.clone(), hash).map(|old| (address, old)));
        link.replaced_pictures.drain(..link.replaced_pictures.len().saturating_sub(MAX_REPLACED));
    }
    Ok(sent)
}
