//! The pictures that a text names by a path. Which picture a path means is part of a revision, so replacing one needs review.

use api::pictures::{ListPictures, ProposalPictures, ReplacePicture};
use async_trait::async_trait;
use db::context::ProposalContext;
use model::account::Caller;
use model::file_path;
use model::ids::{DesignId, ProposalId};
use model::picture::{MappedPicture, PictureMap, PictureName};
use model::role::Permission;
use model::token::Scope;
use sha2::{Digest, Sha256};

use super::edits::merging;
use super::state::require_open;
use crate::blocking::run_cpu;
use crate::change::Change;
use crate::change::edit::{EditRows, EditWithRows};
use crate::library::designs::{InitialChanges, ProposalDraft};
use crate::library::history::{Event, Subject};
use crate::{Error, Handle, Result, Service};

/// Returns the pictures that a text shows.
pub(crate) async fn shown_in(text: &str, pictures: &PictureMap) -> Result<PictureMap> {
    if pictures.is_empty() {
        return Ok(PictureMap::new());
    }
    let (text, mut pictures) = (text.to_owned(), pictures.clone());
    let keys = run_cpu(text.len(), move || render::picture_keys(&text)).await?;
    pictures.retain(|key, _| keys.contains(key));
    Ok(pictures)
}

/// SHA-256 over each path and its URL, both followed by a zero byte, which neither can contain. An empty map has none.
pub(crate) fn hash(pictures: &PictureMap) -> Option<Vec<u8>> {
    let parts = pictures.iter().flat_map(|(key, picture)| [key.as_str(), "\0", &picture.url, "\0"]);
    (!pictures.is_empty()).then(|| parts.fold(Sha256::new(), Sha256::chain_update).finalize().to_vec())
}

/// Returns the entries of `new` that mean another picture than in `old`.
pub(crate) fn changed(old: &PictureMap, new: &PictureMap) -> PictureMap {
    let is_same =
        |old: &MappedPicture, new: &MappedPicture| old.url == new.url || new.source.as_deref().is_some_and(|file| old.is_file(file));
    new.iter()
        .filter(|(key, new)| !old.get(*key).is_some_and(|old| is_same(old, new)))
        .map(|(key, new)| (key.clone(), new.clone()))
        .collect()
}

impl Change {
    /// Gives paths in a proposal other pictures, which makes the caller an author. The proposal's document must be new or locked.
    pub async fn set_pictures(&mut self, design: DesignId, proposal: ProposalId, pictures: &PictureMap) -> Result<()> {
        if !pictures.is_empty() {
            db::pictures::set_in_proposal(&mut self.tx, proposal, pictures).await?;
            db::pictures::hold(&mut self.tx, design, self.by.account, pictures).await?;
            db::authors::insert(&mut self.tx, proposal, &[self.by.account], self.at).await?;
        }
        Ok(())
    }
}

#[async_trait]
impl Handle<ListPictures> for Service {
    async fn handle(&self, caller: &Caller, ListPictures { proposal }: ListPictures) -> Result<ProposalPictures> {
        self.authorize_proposal(caller, proposal, Permission::Read).await?;
        let context = self.proposal_context(proposal).await?;
        let place = db::sources::find_place(&self.db, context.design).await?;
        Ok(ProposalPictures {
            source: place.map(|(team, _, path)| format!("/teams/{team}/files/{}", file_path::encode(&path))),
            pictures: context.pictures.into_iter().map(|(key, picture)| (key, picture.url)).collect(),
        })
    }
}

#[async_trait]
impl Handle<ReplacePicture> for Service {
    async fn handle(&self, caller: &Caller, ReplacePicture { team, number, proposal, address, picture }: ReplacePicture) -> Result<i32> {
        let (grant, design) = self.authorize_design(caller, &team, number, Permission::Propose).await?;
        let (grant, text, before) = if let Some(proposal) = proposal {
            let own = self.authorize_author(caller, proposal, Scope::Draft).await?;
            if self.require_editable(proposal).await?.design != design {
                return Err(Error::not_found("proposal"));
            }
            (own, self.rooms.read(proposal).await?.text, self.proposal_context(proposal).await?.pictures)
        } else {
            let accepted = db::versions::find_latest(&self.db, design).await?;
            let accepted = accepted.ok_or_else(|| {
                Error::conflict("not-accepted-yet", "This design has no accepted text yet. Say which proposal the picture is for.")
            })?;
            (grant, accepted.text, accepted.pictures.0)
        };
        let (edited, pictures) = replace(&text, &before, &address, picture).await?;
        if let Some(proposal) = proposal {
            let number = db::proposals::find_number(&self.db, proposal).await?;
            let edit = merging(text, edited).await?.unwrap_or_else(EditWithRows::without_words);
            return self.merge_edit(grant, proposal, edit.with(PictureChanges::setting(pictures))).await.map(|()| number);
        }
        let name: String = pictures.keys().next().map_or("a picture", |key| file_path::name(key)).chars().take(150).collect();
        let changes = Some(InitialChanges { base: text, edited });
        Ok(self.fork_proposal(grant, design, ProposalDraft { title: &format!("Replace {name}"), why: "", changes, pictures }).await?.number)
    }
}

impl Service {
    pub(crate) async fn proposal_context(&self, proposal: ProposalId) -> Result<ProposalContext> {
        db::context::find(&self.db, proposal).await?.ok_or_else(|| Error::not_found("proposal"))
    }
}

/// Pictures that an edit sets and removes.
pub(crate) struct PictureChanges {
    pub set: PictureMap,
    pub removed: Vec<String>,
}

impl PictureChanges {
    pub fn setting(set: PictureMap) -> Self {
        Self { set, removed: Vec::new() }
    }

    /// Returns the changes after which a text shows the pictures that it showed `then`.
    pub async fn back_to(text: &str, then: &PictureMap, context: &ProposalContext) -> Result<Self> {
        let now = shown_in(text, &context.pictures).await?;
        Ok(Self { set: changed(&now, then), removed: now.into_keys().filter(|key| !then.contains_key(key)).collect() })
    }

    pub fn is_empty(&self) -> bool {
        self.set.is_empty() && self.removed.is_empty()
    }
}

#[async_trait]
impl EditRows for PictureChanges {
    async fn write(&self, change: &mut Change, context: &ProposalContext) -> Result<()> {
        db::pictures::unset_in_proposal(&mut change.tx, context.proposal, &self.removed).await?;
        change.set_pictures(context.design, context.proposal, &self.set).await?;
        for path in self.set.keys().chain(&self.removed) {
            let before = context.pictures.get(path).map(|picture| picture.url.clone());
            change.record(Subject::from(context), &Event::PictureSet { path: path.clone(), before });
        }
        Ok(())
    }
}

/// Refuses, under the document's lock, what the log would refuse to an edit of the text.
pub(crate) fn require_editable(context: &ProposalContext) -> Result<()> {
    require_open(context.state)?;
    if context.held { Err(Error::conflict("held", "This text is on hold. An editor must release it first.")) } else { Ok(()) }
}

/// Returns the text and the changed pictures after the replacement. An uploaded picture's address is in the text itself.
async fn replace(text: &str, before: &PictureMap, address: &str, url: String) -> Result<(String, PictureMap)> {
    if PictureName::from_url(&url).is_none() {
        return Err(Error::invalid("picture", "Give the URL that the upload returned, which starts with /pictures/."));
    }
    let (edited, pictures) = if PictureName::from_url(address).is_some() && text.contains(address) {
        (text.replace(address, &url), PictureMap::new())
    } else {
        // Pages send the key, and a file's name may have a `%` or a `#`.
        let keys = std::iter::once(address.to_owned()).chain(file_path::picture_key(address));
        let shown = shown_in(text, &keys.map(|key| (key, MappedPicture { url: url.clone(), source: None })).collect()).await?;
        if shown.is_empty() {
            return Err(Error::invalid("address", "The text has no picture with this address. Load the page again."));
        }
        (text.to_owned(), changed(before, &shown))
    };
    if edited == text && pictures.is_empty() {
        return Err(Error::conflict("same-picture", "The text already has this picture."));
    }
    Ok((edited, pictures))
}
