//! The texts that a design's files have had, and which of them is their base.
//!
//! Git can put an older text back, and a clone lacks what was pushed without a commit. Measured from the newest text, either would look
//! like a deletion. So a base needs proof. If [`git`] has not written the files since the last exchange, they descend from what that
//! left. Otherwise [`proof`] looks for a text that the files or one of their commits have been. Files without proof have no base until
//! a pull gives them one.

use std::path::Path;
use std::time::Duration;

use archive::descent::file_hash;
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use self::git::{GitState, Mark, Writes};
use self::proof::Candidates;
use super::checkout::Link;
use super::files::{Files, JoinedText};
use super::identity::load_texts;
use crate::api::Api;
use crate::{Error, Result};

mod git;
mod mistakes;
mod proof;
mod resume;
mod stale;

/// Every command reads and writes all histories, so they stay small.
const MAX_VERSIONS: usize = 32;
const MAX_BYTES: usize = 2 * 1024 * 1024;
/// Even of a large text: the first version, the last, and those around the last pull.
const MIN_VERSIONS: usize = 4;

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct History {
    /// Oldest first. The last is how the last exchange left the files.
    versions: Vec<Version>,
    /// False if an earlier release wrote the versions. That release guessed a clone's first base.
    is_proven: bool,
    /// The base with everything that was exchanged, while the files lack some of it.
    ahead: Option<String>,
    /// Git's state at the last exchange.
    mark: Option<Mark>,
    /// Git writes a file by creating a new one, so the same times prove that git has not written the files since the last exchange.
    creation_times: Option<Vec<Duration>>,
    /// The files as the last commit had them when this command read them.
    #[serde(skip)]
    committed: Option<JoinedText>,
}

#[derive(Clone, Serialize, Deserialize)]
struct Version {
    files: JoinedText,
    /// The text that the files and the server's text both descend from, if it is not the files' own.
    base: Option<String>,
    proposal: Option<Uuid>,
    #[serde(default)]
    parent: Option<Parent>,
}

/// The version that another was changed from.
#[derive(Clone, Serialize, Deserialize)]
struct Parent {
    hash: String,
    /// Whether a pull made the change.
    is_pull: bool,
}

impl Version {
    fn new(files: JoinedText, base: &str, proposal: Option<Uuid>) -> Self {
        Self { base: (files.text != base).then(|| base.to_owned()), files, proposal, parent: None }
    }

    fn base(&self) -> &str {
        self.base.as_deref().unwrap_or(&self.files.text)
    }

    fn hash(&self) -> String {
        file_hash(&self.files.text)
    }
}

pub struct Traced {
    pub files: Files,
    /// Without proof the link's base is only the last text that it knows, and nothing may be merged from that.
    pub is_proven: bool,
    /// The refusal of files that look like a mistake, after which the link must not be stored.
    pub mistake: Option<Error>,
}

impl Link {
    /// Reads the files, and sets the base to the text that they provably descend from. With `is_forced` the newest takes its place.
    pub async fn trace(&mut self, api: &Api, root: &Path, is_forced: bool) -> Result<Traced> {
        // A restore may have lost what was exchanged, which would then look like a deletion on the server.
        let last_restore = api.last_restore().await?;
        let is_restored = self.last_restore.replace(last_restore.clone()).is_some_and(|known| known != last_restore);
        if is_restored || (!self.history.is_proven && self.published.is_empty()) {
            (self.history, self.published) = Default::default();
        }
        let (local, git) = (Files::read(root, &self.files, &self.base)?, GitState::read(root, &self.files)?);
        let (files, mut newest) = (local.joined(), self.history.ahead.as_ref().unwrap_or(&self.base).clone());
        let found = match self.history.writes(&git, &local) {
            Writes::None => self.history.versions.last().cloned(),
            writes => {
                let mut known = load_texts(api, &self.place()).await?;
                known.retain(|known| known.proposal.is_none() || known.proposal == self.proposal_id());
                let candidates = Candidates::new(&self.history.versions, &known, &files, [&newest, &self.base]);
                let proof = candidates.prove(root, &self.files, &git, &writes)?;
                if let Some(proof) = proof.as_ref().filter(|proof| proof.is_new || is_restored) {
                    proof.version.base().clone_into(&mut newest);
                }
                proof.map(|proof| proof.version)
            }
        };
        let Some(found) = found else {
            let last = self.history.last().cloned().unwrap_or_else(|| JoinedText::whole(&self.base));
            return Ok(Traced { files: local, is_proven: false, mistake: mistakes::find(&last, &files).filter(|_| !is_forced) });
        };
        let found = stale::find(&self.history.versions, &found, &files).cloned().unwrap_or(found);
        let mistake = mistakes::find(&found.files, &files).filter(|_| !is_forced);
        let (base, parent) = (if is_forced { &newest } else { found.base() }, Parent { hash: found.hash(), is_pull: false });
        Ok(Traced { files: self.set_base(root, &local, git, [base, &newest], Some(parent))?, is_proven: true, mistake })
    }

    /// Reads the files, and makes `base` their base. `newest` is the server's text.
    pub fn establish(&mut self, root: &Path, base: &str, newest: &str) -> Result<Files> {
        let local = Files::read(root, &self.files, base)?;
        self.set_base(root, &local, GitState::read(root, &self.files)?, [base, newest], None)
    }

    fn set_base(&mut self, root: &Path, local: &Files, git: GitState, [base, newest]: [&str; 2], parent: Option<Parent>) -> Result<Files> {
        let version = Version { parent, ..Version::new(local.joined(), base, self.proposal_id()) };
        let history = &mut self.history;
        history.add(version);
        history.ahead = (newest != base).then(|| newest.to_owned());
        history.mark = Some(git.mark);
        history.committed = git.committed;
        history.creation_times = local.creation_times();
        base.clone_into(&mut self.base);
        // Read again, because the last line end follows the base.
        Files::read(root, &self.files, base)
    }

    /// Records that the server has received `files`.
    pub fn pushed(&mut self, files: JoinedText) {
        let ahead = self.history.ahead.take().map(|ahead| render::merge_texts(&self.base, &files.text, &ahead).text);
        self.history.ahead = ahead.filter(|ahead| *ahead != files.text);
        self.base.clone_from(&files.text);
        self.history.add(Version::new(files, &self.base, self.proposal_id()));
    }

    /// Records that `theirs` was merged into `files`.
    pub fn pulled(&mut self, files: &Files, theirs: String) {
        let parent = self.history.versions.last().map(|last| Parent { hash: last.hash(), is_pull: true });
        self.history.add(Version { parent, ..Version::new(files.joined(), &theirs, self.proposal_id()) });
        self.history.creation_times = files.creation_times();
        (self.base, self.history.ahead) = (theirs, None);
    }

    /// Records the committed files as a base, and returns their hash. They are none while the files have changes to push.
    pub fn record_commit(&mut self) -> Option<String> {
        let (proposal, versions) = (self.proposal_id(), &mut self.history.versions);
        let last = versions.last().filter(|last| last.base().trim_end() == last.files.text.trim_end())?;
        let committed = self.history.committed.as_ref().filter(|committed| mistakes::find(committed, &last.files).is_none())?;
        let hash = file_hash(&committed.text);
        if !versions.iter().any(|version| version.hash() == hash) {
            versions.insert(versions.len() - 1, Version::new(committed.clone(), &committed.text, proposal));
        }
        Some(hash)
    }

    /// Leaves the proposal, whose changes count as the files' own from now on. `accepted` is the text that it would have changed.
    pub fn leave_proposal(&mut self, accepted: String) {
        let left = self.proposal.take().map(|proposal| proposal.id);
        for version in self.history.versions.iter_mut().filter(|version| version.proposal == left) {
            (version.base, version.proposal) = (Some(accepted.clone()), None);
        }
        (self.base, self.history.ahead) = (accepted, None);
    }

    fn proposal_id(&self) -> Option<Uuid> {
        self.proposal.map(|proposal| proposal.id)
    }
}

impl History {
    /// Returns the base with everything that was exchanged, if the files lack some of it.
    pub fn ahead(&self) -> Option<&str> {
        self.ahead.as_deref()
    }

    /// Returns the files as the last exchange left them.
    pub fn last(&self) -> Option<&JoinedText> {
        self.versions.last().map(|version| &version.files)
    }

    pub fn rename(&mut self, old: &Path, new: &Path) {
        for version in &mut self.versions {
            version.files.rename(old, new);
        }
    }

    fn writes(&self, git: &GitState, local: &Files) -> Writes {
        let Some(last) = self.last() else { return Writes::Any };
        let is_same_file = self.creation_times.is_some() && self.creation_times == local.creation_times();
        if is_same_file || last.text == local.text { Writes::None } else { git.since(&self.mark.clone().unwrap_or_default()) }
    }

    /// The first version is never dropped: merging from too old a text can raise a conflict, but loses nothing.
    fn add(&mut self, mut version: Version) {
        if let Some(same) = self.versions.iter().position(|other| other.files.text == version.files.text) {
            let (same, hash) = (self.versions.remove(same), version.hash());
            version.parent = version.parent.filter(|parent| parent.hash != hash).or(same.parent);
            version.files.adopt_parts(same.files);
        }
        self.versions.push(version);
        self.is_proven = true;
        let size = |version: &Version| version.files.text.len() + version.base.as_ref().map_or(0, String::len);
        let is_large = |versions: &[Version]| versions.len() > MIN_VERSIONS && versions.iter().map(size).sum::<usize>() > MAX_BYTES;
        while self.versions.len() > MAX_VERSIONS || is_large(&self.versions) {
            self.versions.remove(1);
        }
    }
}
