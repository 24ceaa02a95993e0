//! Uploads pictures, which also repairs lost ones. Commenters can upload, because comments show pictures too.

use db::locks::TeamLock;
use db::pictures::NewPicture;
use model::account::Caller;
use model::picture::PictureName;
use model::role::Permission;
use pictures::{EncodedPicture, Fidelity, PictureError, reencode_with};
use serde_json::json;
use sha2::{Digest, Sha256};

use crate::access::Grant;
use crate::blocking::run_cpu;
use crate::{Error, Result, Service};

/// What a picture is uploaded for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Purpose {
    Text,
    Comment,
}

impl Service {
    pub async fn add_picture(&self, caller: &Caller, team: &str, bytes: Vec<u8>, fidelity: Fidelity) -> Result<PictureName> {
        self.upload_picture(caller, team, bytes, fidelity, Purpose::Text).await
    }

    /// Adds a picture that stays private until the caller sends a comment with it.
    pub async fn add_comment_picture(&self, caller: &Caller, team: &str, bytes: Vec<u8>) -> Result<PictureName> {
        self.upload_picture(caller, team, bytes, Fidelity::Visual, Purpose::Comment).await
    }

    async fn upload_picture(
        &self,
        caller: &Caller,
        team: &str,
        bytes: Vec<u8>,
        fidelity: Fidelity,
        purpose: Purpose,
    ) -> Result<PictureName> {
        let grant = self.authorize_team(caller, team, Permission::Discuss).await?;
        let is_admin = grant.role.may(Permission::Administer);
        let lost = db::pictures::lost::list_hashes(&self.db, grant.team).await?;
        // An archive may have thousands, and the team's quota bounds them.
        let is_import = fidelity == Fidelity::Exact && is_admin;
        let charge = self.limit_pictures(caller.account, !is_import).await?;
        let written = self.reencode_picture(bytes, fidelity, lost).await;
        self.refund(charge).await?;
        let EncodedPicture { format, width, height, bytes } = written?;
        let name = PictureName { hash: Sha256::digest(&bytes).into(), width, height, format };
        let found = db::pictures::find_in_team(&self.db, grant.team, &name).await?;
        let is_removed = found.as_ref().is_some_and(|row| row.is_removed);
        // It would be back in every old text, so neither a habit nor `quorum sync` may undo a removal.
        if is_removed && !(is_admin && caller.token.is_none()) {
            return Err(was_removed());
        }
        if is_removed && db::pictures::removal::is_approved_unseen(&self.db, grant.team, &name).await? {
            let message =
                "This picture cannot be restored, because a text that uses it was approved after its removal. Upload a changed picture.";
            return Err(Error::conflict("removed", message));
        }
        if let Some(row) = found.filter(|_| !is_removed) {
            // Any failure counts as lost, because S3 may answer 403 for a missing object (GetObject in its API reference).
            if self.read_picture(row, &name).await.is_ok() {
                return self.record_upload(grant, &name, purpose).await.map(|()| name);
            }
        } else {
            self.require_room(grant.team, bytes.len() as u64).await?;
        }
        self.store_picture(grant, &name, bytes, purpose, is_removed).await?;
        Ok(name)
    }

    async fn reencode_picture(&self, file: Vec<u8>, fidelity: Fidelity, lost: Vec<Vec<u8>>) -> Result<EncodedPicture> {
        let _permit = self.pictures.decode_permit.acquire().await.map_err(|closed| Error::internal(&closed))?;
        run_cpu(file.len(), move || encode(file, fidelity, &lost)).await?.map_err(picture_error)
    }

    /// Whoever uploads a picture again has the file, so they may see it and use it.
    async fn record_upload(&self, grant: Grant, name: &PictureName, purpose: Purpose) -> Result<()> {
        let mut change = self.change_team(grant, TeamLock::Shared).await?;
        // The upload is locked before the picture, as it is when the picture is published.
        db::pictures::insert_upload(&mut change.tx, grant.team, name, grant.account).await?;
        if purpose == Purpose::Text {
            db::pictures::take_over_unsent(&mut change.tx, grant.team, name, grant.account, change.at).await?;
        }
        change.commit().await
    }

    async fn store_picture(&self, grant: Grant, name: &PictureName, bytes: Vec<u8>, purpose: Purpose, undoes_removal: bool) -> Result<()> {
        let (team, size, is_unsent) = (grant.team, bytes.len(), purpose == Purpose::Comment);
        let in_row = self.pictures.put(team, name, bytes).await?;
        let mut change = self.change_team(grant, TeamLock::Shared).await?;
        let new = NewPicture { team, name, size, bytes: in_row.as_deref(), by: Some(grant.account), at: change.at, is_unsent };
        if !db::pictures::save(&mut change.tx, new, undoes_removal).await? {
            // It was removed during this upload.
            self.pictures.delete(team, name).await?;
            return Err(was_removed());
        }
        db::pictures::insert_upload(&mut change.tx, team, name, grant.account).await?;
        if undoes_removal {
            change.audit("picture_restored", json!({ "picture": name.to_string() }));
        }
        change.commit().await
    }
}

/// Re-encodes a file. A photograph gives other bytes when it is pasted, imported or downloaded first, so the form that is lost is chosen.
fn encode(file: Vec<u8>, fidelity: Fidelity, lost: &[Vec<u8>]) -> Result<EncodedPicture, PictureError> {
    let is_lost = |bytes: &[u8]| lost.contains(&Sha256::digest(bytes).to_vec());
    let encoded = reencode_with(&file, fidelity)?;
    if lost.is_empty() || is_lost(&encoded.bytes) {
        return Ok(encoded);
    }
    // A file with a lost picture's hash is our own encoding.
    if is_lost(&file) {
        return Ok(EncodedPicture { bytes: file, ..encoded });
    }
    let other = reencode_with(&file, if fidelity == Fidelity::Exact { Fidelity::Visual } else { Fidelity::Exact });
    Ok(other.ok().filter(|other| is_lost(&other.bytes)).unwrap_or(encoded))
}

fn was_removed() -> Error {
    Error::conflict("removed", "This picture was removed from the team. Only a team admin can upload it again, in a browser.")
}

fn picture_error(refusal: PictureError) -> Error {
    match refusal {
        PictureError::TooLarge | PictureError::TooManyPixels | PictureError::TooLargeToStore => Error::too_large(refusal.to_string()),
        PictureError::Heic | PictureError::Animated | PictureError::UnknownFormat | PictureError::Damaged => {
            Error::invalid("picture", refusal.to_string())
        }
    }
}
