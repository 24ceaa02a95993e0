//! Sends one file of an archive, after its pictures.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};

use archive::web_file::WebFile;
use archive::{Imported, Inventory, Row, Updated};
use model::file_path;
use model::picture::{MappedPicture, PictureMap};
use serde_json::{Value, json};

use super::fetch;
use super::past::{Authorship, Past};
use super::source::Source;
use crate::api::Api;
use crate::api::network::Network;
use crate::cli::picture_file::{self, POINTER};
use crate::io::warn;
use crate::{Error, Result};

pub struct Sender<'a> {
    pub api: &'a Api,
    pub team: &'a str,
    pub source: &'a Source,
    /// Where the files that are not imported can be read.
    pub repository: Option<String>,
    /// For pictures on other hosts, if they are to be fetched.
    pub network: Option<Network>,
    /// Whether new designs are restricted.
    pub restricts: bool,
    /// Whether the authors of new drafts are told.
    pub notifies: bool,
    /// The URL of each picture that was uploaded, by its file's hash.
    uploaded: Mutex<HashMap<String, String>>,
}

impl<'a> Sender<'a> {
    pub fn new(api: &'a Api, team: &'a str, source: &'a Source) -> Self {
        Self { api, team, source, repository: None, network: None, restricts: false, notifies: false, uploaded: Mutex::default() }
    }

    /// Tells the server the folder and the `skipped` files, for later runs.
    pub async fn remember(&self, inventory: &Inventory, skipped: &[String]) -> Result<()> {
        let is_new =
            |folder: &&String| !folder.is_empty() && file_path::is_safe(&format!("{folder}a.md")) && !inventory.folders.contains(folder);
        let folder = Some(&self.source.scope).filter(is_new);
        if folder.is_some() || !skipped.is_empty() {
            match self.api.post(&format!("/teams/{}/archive/choices", self.team), json!({ "folder": folder, "skipped": skipped })).await {
                Err(error) if error.is_forbidden() && skipped.is_empty() => {}
                Err(error) if error.is_forbidden() => warn(&format!("Later runs will not know which files were left out. {error}")),
                told => told?,
            }
        }
        Ok(())
    }

    /// Returns the new design's number.
    pub async fn create(&self, row: &Row, commit: Option<&str>, by: &Authorship, past: Option<&Past<'_>>) -> Result<i32> {
        // A file without uncommitted changes is known by its text.
        let committed = past.filter(|_| commit.is_none()).and_then(|past| past.committed(row).next());
        let Row { path, number, name, title, state, status, date, successor, .. } = row;
        // The remote's address names the commit, but the texts of a fork link to another repository.
        let project = |start: &String| WebFile::parse(start).map(|root| root.project);
        let linked = row.repository.as_ref().filter(|start| project(start) != self.repository.as_ref().and_then(project));
        let fields = json!({
            "path": path, "number": number, "name": name, "title": title, "state": state, "status": status, "date": date,
            "authors": by.authors, "other_addresses": by.addresses, "successor": successor, "commit": commit,
            "repository": linked.or(self.repository.as_ref()), "restricted": self.restricts, "shown_authors": by.shown,
            "notify": self.notifies, "committed": committed,
        });
        let imported: Imported =
            self.api.post(&format!("/teams/{}/archive/designs", self.team), self.with_file(row, fields).await?).await?;
        for warning in imported.warnings.iter().filter(|warning| !row.warnings.contains(warning)) {
            warn(&format!("{path}: {warning}"));
        }
        Ok(imported.number)
    }

    /// Proposes a file's changes since the version `base`, or else since it was last sent.
    pub async fn change(
        &self,
        design: i32,
        row: &Row,
        commit: Option<&str>,
        by: &Authorship,
        base: Option<i32>,
        past: Option<&Past<'_>>,
    ) -> Result<Updated> {
        let committed: Vec<String> = past.map_or_default(|past| past.committed(row).collect());
        let fields =
            json!({ "commit": commit, "committed": committed, "authors": by.authors, "other_addresses": by.addresses, "base": base });
        let body = self.with_file(row, fields).await?;
        self.api.post(&format!("/teams/{}/designs/{design}/file", self.team), body).await
    }

    pub async fn keep(&self, row: &Row) -> Result<()> {
        let body = self.with_file(row, json!({ "path": row.path, "parent": row.parent })).await?;
        self.api.post(&format!("/teams/{}/archive/files", self.team), body).await
    }

    pub async fn place(&self, design: i32, path: &str) -> Result<()> {
        self.api.post(&format!("/teams/{}/designs/{design}/path", self.team), json!({ "path": path })).await
    }

    /// Adds the text and its pictures to a request. A picture that the server refuses is named, and the text still goes.
    async fn with_file(&self, row: &Row, mut fields: Value) -> Result<Value> {
        let (text, mut pictures) = (self.source.text(&row.path)?, PictureMap::new());
        let remote = self.network.as_ref().map_or_default(|_| render::picture_keys(&text));
        for key in row.pictures.keys().chain(remote.iter().filter(|key| file_path::is_remote(key) && !row.pictures.contains_key(*key))) {
            match self.upload(row, key).await {
                // The real file has the same fingerprint, so no later run would send it.
                Err(error) if error.code == "pointer" => return Err(Error::new("file", error.detail)),
                Err(error) if error.is_about_input() => warn(&format!("{}: The picture {key} was left out. {error}", row.path)),
                uploaded => pictures.extend([(key.clone(), uploaded?)]),
            }
        }
        (fields["text"], fields["pictures"], fields["fingerprint"]) = (text.into(), json!(pictures), json!(row.fingerprint));
        Ok(fields)
    }

    async fn upload(&self, row: &Row, key: &str) -> Result<MappedPicture> {
        let bytes = match &self.network {
            Some(network) if !row.pictures.contains_key(key) => fetch::picture(network, key).await?,
            _ => self.source.read(&row.pictures[key].path)?,
        };
        let (hash, uploaded) = (self.source.hash_picture(&bytes), || self.uploaded.lock().unwrap_or_else(PoisonError::into_inner));
        let stored = || self.source.known_pictures.get(&hash).filter(|_| hash != archive::hash(&bytes)).cloned();
        let known = uploaded().get(&hash).cloned().or_else(stored);
        let url = match known {
            Some(url) => url,
            None if picture_file::pointed_to(&bytes).is_some() => return Err(Error::new("pointer", format!("{key} {POINTER}"))),
            None => self.api.upload(self.team, bytes).await?,
        };
        uploaded().insert(hash.clone(), url.clone());
        Ok(MappedPicture { url, source: Some(hash) })
    }
}
