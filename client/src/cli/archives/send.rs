//! Sends one file of an archive, after its pictures.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};

use archive::{Imported, Inventory, Row, Updated, decode};
use model::file_path;
use model::picture::{MappedPicture, PictureMap};
use serde_json::{Value, json};

use super::fetch;
use super::past::Authorship;
use super::source::Source;
use crate::Result;
use crate::api::Api;
use crate::api::network::Network;
use crate::io::warn;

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
    /// The URL of each picture that was uploaded, by its file's hash.
    uploaded: Mutex<HashMap<String, String>>,
}

impl<'a> Sender<'a> {
    pub fn new(api: &'a Api, team: &'a str, source: &'a Source) -> Self {
        Self { api, team, source, repository: None, network: None, restricts: false, uploaded: Mutex::default() }
    }

    pub async fn inventory(&self) -> Result<Inventory> {
        self.api.get(&format!("/teams/{}/archive", self.team)).await
    }

    /// Returns the new design's number.
    pub async fn create(&self, row: &Row, commit: Option<&str>, by: &Authorship) -> Result<i32> {
        let Row { path, number, name, title, state, status, date, successor, .. } = row;
        let fields = json!({
            "path": path, "number": number, "name": name, "title": title, "state": state, "status": status, "date": date,
            "authors": by.authors, "other_addresses": by.addresses, "successor": successor, "commit": commit,
            "repository": self.repository, "restricted": self.restricts,
        });
        let imported: Imported =
            self.api.post(&format!("/teams/{}/archive/designs", self.team), self.with_file(row, fields).await?).await?;
        for warning in imported.warnings.iter().filter(|warning| !row.warnings.contains(warning)) {
            warn(&format!("{path}: {warning}"));
        }
        Ok(imported.number)
    }

    /// Proposes a file's changes since the version `base`, or else since it was last sent.
    pub async fn change(&self, design: i32, row: &Row, commit: Option<&str>, by: &Authorship, base: Option<i32>) -> Result<Updated> {
        let fields = json!({ "commit": commit, "authors": by.authors, "other_addresses": by.addresses, "base": base });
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
        let (text, mut pictures) = (decode::text(&self.source.read(&row.path)?).0, PictureMap::new());
        let remote = self.network.as_ref().map(|_| render::picture_keys(&text)).unwrap_or_default();
        for key in row.pictures.keys().chain(remote.iter().filter(|key| file_path::is_remote(key))) {
            match self.upload(row, key).await {
                Err(error) if error.is_about_input() => warn(&format!("{}: The picture {key} was left out. {error}", row.path)),
                uploaded => pictures.extend([(key.clone(), uploaded?)]),
            }
        }
        (fields["text"], fields["pictures"], fields["fingerprint"]) = (text.into(), json!(pictures), json!(row.fingerprint));
        Ok(fields)
    }

    async fn upload(&self, row: &Row, key: &str) -> Result<MappedPicture> {
        let bytes = match &self.network {
            Some(network) if file_path::is_remote(key) => fetch::picture(network, key).await?,
            _ => self.source.read(&row.pictures[key].path)?,
        };
        let (hash, uploaded) = (archive::hash(&bytes), || self.uploaded.lock().unwrap_or_else(PoisonError::into_inner));
        let known = uploaded().get(&hash).cloned();
        let url = match known {
            Some(url) => url,
            None => self.api.upload(self.team, bytes).await?,
        };
        uploaded().insert(hash.clone(), url.clone());
        Ok(MappedPicture { url, source: Some(hash) })
    }
}
