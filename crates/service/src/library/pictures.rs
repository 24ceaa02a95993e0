//! Serves pictures. Its modules store, list and remove them.

use db::pictures::PictureViewer;
use model::account::Caller;
use model::picture::PictureName;

use crate::{Error, Result, Service};

mod inventory;
mod removal;
mod storage;
mod teams;
mod upload;
mod warnings;

pub use storage::{DEFAULT_QUOTA_MB, PictureStorage};

impl Service {
    /// Returns a picture's file. One that was removed does not exist.
    pub async fn get_picture(&self, caller: &Caller, name: &str) -> Result<(PictureName, Vec<u8>)> {
        let (name, bytes) = self.show_picture(caller, name).await?;
        Ok((name, bytes.ok_or_else(|| Error::missing("This picture was removed from the team."))?))
    }

    /// Returns a picture for a page, without bytes if it was removed.
    pub async fn show_picture(&self, caller: &Caller, name: &str) -> Result<(PictureName, Option<Vec<u8>>)> {
        let team = caller.token.map(|token| token.team);
        self.load_picture(name, PictureViewer { account: caller.account, team, shared: None }).await
    }

    /// Loads a picture, without bytes if it was removed. One that the viewer may not see does not exist.
    pub(crate) async fn load_picture(&self, name: &str, viewer: PictureViewer) -> Result<(PictureName, Option<Vec<u8>>)> {
        let missing = || Error::not_found("picture");
        let name: PictureName = name.parse().map_err(|_| missing())?;
        let found = db::pictures::find(&self.db, &name, viewer).await?.ok_or_else(missing)?;
        let bytes = if found.is_removed { None } else { Some(self.read_picture(found, &name).await?) };
        Ok((name, bytes))
    }
}
