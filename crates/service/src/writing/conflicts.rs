//! Lists and resolves the conflicts between a proposal and the accepted text.

use api::conflicts::{ChooseResolution, ListConflicts, ResolveConflict};
use async_trait::async_trait;
use data_encoding::HEXLOWER;
use model::account::Caller;
use model::conflict::{Conflict, Resolution};
use model::ids::ProposalId;
use model::picture::PictureMap;
use model::role::Permission;
use model::token::Scope;
use rooms::{AnchorRange, CommittedText, RangeReplacement, RoomError, ServerEdit, TextChange};
use sha2::{Digest, Sha256};

use self::locate::LocatedConflict;
use crate::access::Grant;
use crate::library::history::Event;
use crate::{Error, Handle, Result, Service};

mod locate;

#[async_trait]
impl Handle<ListConflicts> for Service {
    async fn handle(&self, caller: &Caller, ListConflicts { proposal }: ListConflicts) -> Result<Vec<Conflict>> {
        self.authorize_proposal(caller, proposal, Permission::Read).await?;
        let rows = db::conflicts::list_open(&self.db, proposal).await?;
        if rows.is_empty() {
            return Ok(Vec::new());
        }
        Ok(self.locate_conflicts(proposal, rows).await?.1.into_iter().map(|located| located.conflict).collect())
    }
}

#[async_trait]
impl Handle<ChooseResolution> for Service {
    async fn handle(
        &self,
        caller: &Caller,
        ChooseResolution { proposal, conflict, resolution, text, mine }: ChooseResolution,
    ) -> Result<()> {
        let resolution = match (resolution.as_str(), text) {
            ("mine", None) => Resolution::Mine,
            ("theirs", None) => Resolution::Theirs,
            ("new", Some(text)) => Resolution::New(text),
            ("mine" | "theirs" | "new", _) => return Err(Error::invalid("text", "Give a text with “new”, and with nothing else.")),
            (other, _) => return Err(Error::invalid("resolution", format!("“{other}” is not one of mine, theirs and new."))),
        };
        self.handle(caller, ResolveConflict { proposal, conflict, resolution, mine }).await
    }
}

#[async_trait]
impl Handle<ResolveConflict> for Service {
    /// The edit comes first, so a failure in between leaves the conflict open and never a side dropped unseen.
    async fn handle(&self, caller: &Caller, ResolveConflict { proposal, conflict, resolution, mine }: ResolveConflict) -> Result<()> {
        let grant = self.authorize_author(caller, proposal, Scope::Agent).await?;
        if matches!(&resolution, Resolution::New(text) if text.contains('\0')) {
            return Err(Error::invalid("text", "This contains a null character (U+0000). Remove it."));
        }
        let Some(row) = db::conflicts::list_open(&self.db, proposal).await?.into_iter().find(|row| row.id == conflict) else {
            let exists = db::conflicts::exists(&self.db, proposal, conflict).await?;
            return Err(if exists { already_resolved() } else { Error::not_found("conflict") });
        };
        let version = row.version;
        if resolution != Resolution::Mine {
            self.require_editable(proposal).await?;
            let (live, mut located) = self.locate_conflicts(proposal, vec![row]).await?;
            let located = located.pop().filter(|located| mine.is_none() || located.conflict.mine == mine).ok_or_else(passage_changed)?;
            match &located.conflict.picture {
                Some(path) if resolution == Resolution::Theirs => self.take_picture(grant, proposal, version, path).await?,
                Some(_) => return Err(Error::invalid("resolution", "To use a third picture, replace this one and then keep yours.")),
                None => self.replace_passage(caller, proposal, &live, located, &resolution).await?,
            }
        }
        let (mut change, context) = self.change_proposal(grant, proposal).await?;
        if !db::conflicts::resolve(&mut change.tx, conflict, resolution.as_str()).await? {
            return Err(already_resolved());
        }
        if db::conflicts::find_facts(&mut *change.tx, proposal).await?.open == 0 {
            change.announce_last_resolution(&context, version).await?;
        }
        change.record(&context, &Event::ConflictResolved { version, resolution: resolution.as_str().into() });
        change.commit().await
    }
}

impl Service {
    /// Gives a path the picture that it has in an accepted version.
    async fn take_picture(&self, grant: Grant, proposal: ProposalId, version: i32, path: &str) -> Result<()> {
        let accepted = db::versions::find_by_proposal(&self.db, proposal, version).await?.ok_or_else(|| Error::not_found("version"))?;
        let theirs: PictureMap = accepted.pictures.0.into_iter().filter(|(key, _)| key == path).collect();
        self.change_pictures(grant, proposal, &theirs, &[]).await
    }

    /// Replaces the proposal's side of a conflict, as an edit of the caller's.
    async fn replace_passage(
        &self,
        caller: &Caller,
        proposal: ProposalId,
        live: &CommittedText,
        LocatedConflict { conflict, place }: LocatedConflict,
        resolution: &Resolution,
    ) -> Result<()> {
        let (Some(mine), Some(place)) = (conflict.mine, place) else { return Err(passage_changed()) };
        let text = resolution.replacement(&mine, &conflict.theirs);
        // In an empty text there are no positions, and none are needed.
        let range = self.rooms.anchor(proposal, live.seq, vec![place.anchored]).await?.pop().flatten();
        let range = range.unwrap_or(AnchorRange { start: vec![0], end: vec![0] });
        let replacement = RangeReplacement { range, replacement: place.with_words(&text), original: place.quote };
        // A repeated request must not insert the text twice.
        let cause = format!("conflict {} {}", conflict.id, HEXLOWER.encode(&Sha256::digest(&text)));
        let edit = ServerEdit { account: Some(caller.account), cause: Some(cause), change: TextChange::Replace(vec![replacement]) };
        match self.rooms.edit(proposal, edit).await {
            Err(RoomError::Outdated) => Err(passage_changed()),
            edited => Ok(edited.map(drop)?),
        }
    }
}

fn already_resolved() -> Error {
    Error::conflict("already-resolved", "This conflict has already been resolved.")
}

fn passage_changed() -> Error {
    Error::conflict("passage-changed", "This passage has changed in the meantime. Check it, then choose again.")
}
