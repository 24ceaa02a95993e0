//! Pictures that come or go without an upload: with a moved design, from a backup, or with their team.

use std::collections::HashSet;

use db::locks::TeamLock;
use db::pictures::{NewPicture, PictureViewer, removal};
use futures::future::try_join_all;
use model::ids::{AccountId, ProposalId, TeamId};
use model::picture::PictureName;
use serde_json::json;

use crate::{Result, Service};

/// Objects are deleted this many at a time, so that a distant store's delay is not paid for each.
const BATCH_SIZE: i64 = 32;

impl Service {
    /// Deletes all of a team's pictures. Each object goes before its row, so a second run finishes what a crash left.
    pub(crate) async fn delete_team_pictures(&self, team: TeamId) -> Result<()> {
        loop {
            let names = removal::list_names(&self.db, team, BATCH_SIZE).await?;
            if names.is_empty() {
                return Ok(());
            }
            try_join_all(names.iter().map(|name| self.pictures.delete(team, name))).await?;
            let mut change = self.change_without_role().await?;
            removal::delete(&mut change.tx, team, &names).await?;
            change.commit().await?;
        }
    }

    /// Gives a team the pictures of another, as if `account` had uploaded them. Skips those that the proposal's design does not show, and
    /// those that either team has removed. If one is lost or they do not fit, it fails before it copies any.
    pub(crate) async fn copy_pictures(
        &self,
        (from, proposal): (TeamId, ProposalId),
        to: TeamId,
        account: AccountId,
        addresses: &[String],
    ) -> Result<()> {
        let names: HashSet<PictureName> = addresses.iter().filter_map(|address| PictureName::from_url(address)).collect();
        let (viewer, mut wanted, mut size) = (PictureViewer { account, team: Some(from), shared: Some(proposal) }, Vec::new(), 0);
        for name in names {
            let Some(bytes) = self.read_visible_picture(&name, viewer).await? else { continue };
            match db::pictures::find_in_team(&self.db, to, &name).await? {
                Some(row) if row.is_removed => continue,
                Some(_) => {}
                None => size += bytes.len() as u64,
            }
            wanted.push(name);
        }
        self.require_room(to, size).await?;
        // Each is read again, because all of them may not fit into memory.
        for name in &wanted {
            let Some(bytes) = self.read_visible_picture(name, viewer).await? else { continue };
            self.put_picture(to, name, bytes, Some(account)).await?;
        }
        Ok(())
    }

    async fn read_visible_picture(&self, name: &PictureName, viewer: PictureViewer) -> Result<Option<Vec<u8>>> {
        let Some(row) = db::pictures::find(&self.db, name, viewer).await?.filter(|row| !row.is_removed) else { return Ok(None) };
        self.read_picture(row, name).await.map(Some)
    }

    /// Gives a lost picture the bytes that a backup has for it.
    pub async fn repair_picture(&self, team: TeamId, name: &PictureName, bytes: Vec<u8>) -> Result<()> {
        self.put_picture(team, name, bytes, None).await
    }

    /// Stores bytes that match their name. `by` is `None` for a repair on the command line.
    async fn put_picture(&self, team: TeamId, name: &PictureName, bytes: Vec<u8>, by: Option<AccountId>) -> Result<()> {
        let size = bytes.len();
        let in_row = self.pictures.put(team, name, bytes).await?;
        let mut change = self.change_without_role().await?;
        db::locks::team(&mut *change.tx, team, TeamLock::Shared).await?;
        let new = NewPicture { team, name, size, bytes: in_row.as_deref(), by, at: change.at, is_unsent: false };
        if !db::pictures::save(&mut change.tx, new, false).await? {
            // It was removed in the meantime.
            return self.pictures.delete(team, name).await;
        }
        if let Some(account) = by {
            db::pictures::insert_upload(&mut change.tx, team, name, account).await?;
        } else {
            change.audit_in(team, "picture_repaired", json!({ "picture": name.to_string() }));
        }
        change.commit().await
    }
}
