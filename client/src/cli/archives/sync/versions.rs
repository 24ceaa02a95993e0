//! A design's accepted versions as files, and which of them a file has held.

use std::collections::BTreeMap;

use api::designs::record::DecisionRecord;
use archive::{AcceptedFile, PictureFile, Row, Source, decode, export};
use model::source::{self, ImportedFile};

use super::Run;
use crate::Result;
use crate::api::{Api, DesignRef, unexpected};
use crate::name::TextName;

pub struct Version {
    pub accepted: AcceptedFile,
    pub record: DecisionRecord,
    pub file: ImportedFile,
    /// The URL of each picture, by its file's path.
    pub pictures: BTreeMap<String, String>,
    /// The keys of its pictures that the server no longer gives out, so that a checkout may lack them.
    pub removed: Vec<String>,
}

/// A text and its pictures at one time.
pub struct Snapshot {
    pub text_hash: String,
    pub pictures: BTreeMap<String, PictureFile>,
}

/// What a file's commits say about it.
#[derive(Default)]
pub struct Lineage {
    /// The newest version that the file has been equal to, or 0, and the last commit in which it was.
    pub held: (i32, Option<String>),
    /// The last commit in which it was as it was last sent, unless it has held a version since.
    pub sent: Option<String>,
    /// That same commit, if the file has gone back to the version that it held before.
    pub undone: Option<String>,
    /// Whether any commit has it as it was last sent.
    pub has_sent: bool,
    /// Whether the last commit has it in none of these forms.
    pub is_changed: bool,
    /// As the last commit has it.
    pub last: Option<Snapshot>,
}

/// Loads the versions up to `latest`, as they are written to `path`.
pub async fn load(api: &Api, place: &DesignRef, latest: i32, path: &str) -> Result<Vec<Version>> {
    let mut versions = Vec::new();
    for version in api.list_versions(place).await?.into_iter().filter(|version| *version <= latest) {
        let record: DecisionRecord = api.get(&format!("{}/decisions/{version}", place.path())).await?;
        let (text, pictures) = export::as_file(path, &api.find_text(place, Some(TextName::Version(version))).await?.0, &record.pictures);
        let accepted = AcceptedFile { version, text_hash: archive::describe(path, &text).text_hash, pictures: record.pictures.clone() };
        versions.push(Version {
            accepted,
            record,
            file: source::parse(text.as_bytes()).map_err(|_| unexpected())?,
            pictures,
            removed: Vec::new(),
        });
    }
    Ok(versions)
}

/// Asks which pictures were removed, unless the checkout has them.
pub async fn find_removed(api: &Api, versions: &mut [Version], row: &Row) {
    let mut answers = BTreeMap::new();
    for version in versions {
        for (key, picture) in &version.accepted.pictures {
            if row.pictures.get(key).is_some_and(|file| picture.is_file(&file.hash)) {
                continue;
            }
            let is_removed = match answers.get(&picture.url) {
                Some(is_removed) => *is_removed,
                None => api.lacks_picture(&picture.url).await,
            };
            answers.insert(picture.url.clone(), is_removed);
            version.removed.extend(is_removed.then(|| key.clone()));
        }
    }
}

impl Snapshot {
    /// Returns whether the files at `path` are this version, with none of its pictures missing but the `removed`.
    pub fn is(&self, accepted: &AcceptedFile, path: &str, removed: &[String]) -> bool {
        let keys: Vec<String> = accepted.pictures.keys().filter(|key| !removed.contains(key)).cloned().collect();
        let written = archive::find_pictures(path, &keys, |_| Some(String::new()));
        accepted.is_file(&self.text_hash, &self.pictures) && written.keys().all(|key| self.pictures.contains_key(key))
    }
}

impl Run<'_> {
    /// Goes through a file's commits. The version that it holds only rises, so going back to an older text counts as a change.
    pub(super) fn trace(&self, row: &Row, source: Option<&Source>, versions: &[Version]) -> Lineage {
        let mut lineage = Lineage::default();
        let commits = self.past.history.of(row).into_iter().map(|(commit, name)| (commit.id.as_str(), name));
        // A merge that keeps one side's file lists no change, so the last commit that lists one may not be what is checked out.
        for (commit, name) in commits.chain(self.head.as_deref().map(|head| (head, self.sender.source.name(&row.path)))) {
            let Some(snapshot) = self.snapshot(row, commit, name) else { continue };
            let held = lineage.held.0;
            let mut later = versions.iter().filter(|version| version.accepted.version >= held);
            let version = later.find(|version| snapshot.is(&version.accepted, &row.path, &version.removed));
            let fingerprint = archive::fingerprint(&snapshot.text_hash, &snapshot.pictures);
            let sent = source.filter(|source| source.fingerprint.as_ref() == Some(&fingerprint));
            lineage.has_sent |= sent.is_some();
            lineage.is_changed = false;
            if let Some(version) = version {
                lineage.undone = lineage.sent.take().or(lineage.undone.take()).filter(|_| version.accepted.version == held);
                lineage.held = (version.accepted.version, Some(commit.into()));
            } else if sent.is_some_and(|source| source.version.is_none_or(|version| version >= held)) {
                (lineage.sent, lineage.undone) = (Some(commit.into()), None);
            } else {
                lineage.is_changed = true;
            }
            lineage.last = Some(snapshot);
        }
        lineage
    }

    fn snapshot(&self, row: &Row, commit: &str, name: &str) -> Option<Snapshot> {
        let (path, files) = (decode::path(name), self.sender.source);
        let facts = archive::describe(&path, &decode::text(&self.git.show(commit, name)?).0);
        let hash_of = |path: &str| self.git.show(commit, files.name(path)).map(|bytes| files.hash_picture(&bytes));
        let mut pictures = archive::find_pictures(&path, &facts.pictures, hash_of);
        // The plan also finds a picture whose address is spelt in another case.
        for (key, PictureFile { path, .. }) in row.pictures.iter().filter(|(key, _)| facts.pictures.contains(key)) {
            if !pictures.contains_key(key) {
                pictures.extend(hash_of(path).map(|hash| (key.clone(), PictureFile { path: path.clone(), hash })));
            }
        }
        Some(Snapshot { text_hash: facts.text_hash, pictures })
    }
}
