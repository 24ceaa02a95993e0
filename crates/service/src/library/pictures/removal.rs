//! Removes a picture that must go. Texts keep its address, so every hash in the record stays true.

use api::pictures::{RemovePicture, StoredPicture};
use async_trait::async_trait;
use db::locks::TeamLock;
use db::pictures::inventory::{self, InventoryFilter, InventoryRow};
use model::account::Caller;
use model::ids::TeamId;
use model::picture::PictureName;
use serde_json::json;

use super::inventory::{describe, is_removable};
use crate::change::Change;
use crate::operating::security_events::Action;
use crate::{Error, Handle, Result, Service};

#[async_trait]
impl Handle<RemovePicture> for Service {
    async fn handle(&self, caller: &Caller, RemovePicture { team, picture }: RemovePicture) -> Result<()> {
        let grant = self.authorize_admin(caller, &team).await?;
        if !picture.bytes().all(|byte| byte.is_ascii_hexdigit()) {
            return Err(no_picture());
        }
        let mut change = self.change_team(grant, TeamLock::Shared).await?;
        let filter = InventoryFilter { viewer: Some(grant.account), key: Some(&picture), ..InventoryFilter::default() };
        let row = inventory::list(&mut *change.tx, grant.team, filter).await?.pop().filter(is_removable).ok_or_else(no_picture)?;
        self.remove_picture(&mut change, (grant.team, &team), &row).await?;
        change.commit().await
    }
}

impl Service {
    /// Describes a picture for the command line.
    pub async fn find_team_picture(&self, team: &str, name: &PictureName) -> Result<StoredPicture> {
        Ok(describe(self.find_stored_picture(self.team_by_slug(team).await?, name).await?))
    }

    /// Removes a picture for the command line.
    pub async fn remove_team_picture(&self, slug: &str, name: &PictureName) -> Result<()> {
        let team = self.team_by_slug(slug).await?;
        let row = self.find_stored_picture(team, name).await?;
        let mut change = self.change_without_role().await?;
        db::locks::team(&mut *change.tx, team, TeamLock::Shared).await?;
        self.remove_picture(&mut change, (team, slug), &row).await?;
        change.commit().await
    }

    async fn find_stored_picture(&self, team: TeamId, name: &PictureName) -> Result<InventoryRow> {
        let filter = InventoryFilter { hash: Some(&name.hash), ..InventoryFilter::default() };
        inventory::list(&self.db, team, filter).await?.pop().ok_or_else(no_picture)
    }

    async fn remove_picture<By>(&self, change: &mut Change<By>, (team, slug): (TeamId, &str), row: &InventoryRow) -> Result<()> {
        if !db::pictures::removal::remove(&mut change.tx, team, &row.name).await? {
            return Err(no_picture());
        }
        // Before the commit, so that nobody is told that a picture is gone while the store still has it.
        if row.is_in_store {
            self.pictures.delete(team, &row.name).await?;
        }
        change.audit_in(team, "picture_removed", json!({ "picture": row.name.to_string(), "bytes": row.size }));
        change.log(Action::PictureRemoved, None, &format!("{} of {slug}", row.name));
        Ok(())
    }
}

fn no_picture() -> Error {
    Error::missing("The team has no such picture. It may have been removed already.")
}
