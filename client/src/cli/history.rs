//! The texts that a design's files have had, and which of them the files descend from.
//!
//! Git, or an editor with a stale buffer, can put an older text back. Measured from the newest text, that would look like a deletion of
//! everything since. So each exchange remembers the files together with their base, and the next one starts from the version that
//! [`ancestor`] finds.

use std::path::Path;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use uuid::Uuid;

use self::git::{Mark, Tracked};
use super::checkout::Link;
use super::files::{Files, JoinedText};
use crate::{Error, Result};

mod adopt;
mod ancestor;
mod git;
mod mistakes;
mod resume;
mod wording;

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
    /// The base with everything that was exchanged, while the files lack some of it.
    ahead: Option<String>,
    /// Git's state at the last exchange.
    mark: Option<Mark>,
    /// Git writes a file by creating a new one, so the same times prove that git has not written the files since the last exchange.
    creation_times: Option<Vec<Duration>>,
    /// The commit that was checked out at the first exchange. A branch that forked earlier has an older text than any version.
    first_commit: Option<String>,
}

#[derive(Clone, Serialize, Deserialize)]
struct Version {
    files: JoinedText,
    /// The text that the files and the server's text both descend from, if it is not the files' own.
    base: Option<String>,
    /// Grows with each pull that brings changes. Two versions with the same count differ only by this checkout's own edits.
    pulls: u32,
    proposal: Option<Uuid>,
}

impl Version {
    fn new(files: JoinedText, base: &str, pulls: u32, proposal: Option<Uuid>) -> Self {
        Self { base: (files.text != base).then(|| base.to_owned()), files, pulls, proposal }
    }

    /// A text that is older than the first exchange.
    fn earlier(files: JoinedText) -> Self {
        Self { files, base: None, pulls: 0, proposal: None }
    }

    fn base(&self) -> &str {
        self.base.as_deref().unwrap_or(&self.files.text)
    }
}

impl Link {
    /// Reads the files, and sets the base to the text that they descend from. With `is_forced` that is the newest.
    /// Also returns the refusal of files that look like a mistake, after which the link must not be stored.
    pub fn trace(&mut self, root: &Path, is_forced: bool) -> Result<(Files, Option<Error>)> {
        let local = Files::read(root, &self.files, &self.base)?;
        let (files, creation_times, proposal) = (local.joined(), local.creation_times(), self.proposal.map(|proposal| proposal.id));
        let (history, tracked) = (&mut self.history, Tracked::open(root, &self.files));
        if history.versions.is_empty() {
            history.versions.push(Version::new(JoinedText::whole(&self.base), &self.base, 1, proposal));
        }
        let traces = tracked.as_ref().zip(history.mark.as_ref()).and_then(|(tracked, mark)| tracked.since(mark, &files));
        if let Some(fork) = traces.as_ref().zip(history.first_commit.as_ref()).and_then(|(traces, first)| traces.fork(first)) {
            history.add_earlier(fork);
        }
        let writes = traces.as_ref().filter(|_| creation_times.is_none() || creation_times != history.creation_times);
        let newest = history.ahead.take().unwrap_or_else(|| self.base.clone());
        let found = ancestor::find(&history.versions, &newest, &files, writes).clone();
        let mistake = mistakes::find(&found.files, &files).filter(|_| !is_forced);
        if let Some(tracked) = &tracked {
            history.add_staged(tracked, &newest, &files, traces.as_ref());
        }
        let (base, pulls) = if is_forced { (newest.as_str(), history.pulls()) } else { (found.base(), found.pulls) };
        history.add(Version::new(files, base, pulls, proposal));
        base.clone_into(&mut self.base);
        history.ahead = Some(newest).filter(|newest| *newest != self.base);
        history.first_commit = history.first_commit.take().or_else(|| tracked.as_ref()?.head());
        (history.mark, history.creation_times) = (tracked.map(|tracked| tracked.mark), creation_times);
        // Read again, because the last line end follows the base.
        Ok((Files::read(root, &self.files, &self.base)?, mistake))
    }

    /// Records that the server has received `files`.
    pub fn pushed(&mut self, files: JoinedText) {
        let history = &mut self.history;
        let ahead = history.ahead.take().map(|ahead| render::merge_texts(&self.base, &files.text, &ahead).text);
        history.ahead = ahead.filter(|ahead| *ahead != files.text);
        self.base.clone_from(&files.text);
        let pulls = history.versions.last().map_or(0, |last| last.pulls);
        history.add(Version::new(files, &self.base, pulls, self.proposal.map(|proposal| proposal.id)));
    }

    /// Records that `theirs` was merged into `files`.
    pub fn pulled(&mut self, files: &Files, theirs: String) {
        let pulls = self.history.pulls() + u32::from(theirs != self.base);
        self.history.add(Version::new(files.joined(), &theirs, pulls, self.proposal.map(|proposal| proposal.id)));
        self.history.creation_times = files.creation_times();
        (self.base, self.history.ahead) = (theirs, None);
    }

    /// Leaves the proposal, whose changes count as the files' own from now on. `accepted` is the text that it would have changed.
    pub fn leave_proposal(&mut self, accepted: String) {
        let left = self.proposal.take().map(|proposal| proposal.id);
        for version in self.history.versions.iter_mut().filter(|version| version.proposal == left) {
            (version.base, version.proposal) = (Some(accepted.clone()), None);
        }
        (self.base, self.history.ahead) = (accepted, None);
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

    fn pulls(&self) -> u32 {
        self.versions.iter().map(|version| version.pulls).max().unwrap_or_default()
    }

    fn has(&self, files: &JoinedText) -> bool {
        self.versions.iter().any(|version| version.files.text == files.text)
    }

    /// The first version is never dropped: merging from too old a text can raise a conflict, but loses nothing.
    fn add(&mut self, mut version: Version) {
        if let Some(same) = self.versions.iter().position(|other| other.files.text == version.files.text) {
            version.files.adopt_parts(self.versions.remove(same).files);
        }
        self.versions.push(version);
        let size = |version: &Version| version.files.text.len() + version.base.as_ref().map_or(0, String::len);
        let is_large = |versions: &[Version]| versions.len() > MIN_VERSIONS && versions.iter().map(size).sum::<usize>() > MAX_BYTES;
        while self.versions.len() > MAX_VERSIONS || is_large(&self.versions) {
            self.versions.remove(1);
        }
    }

    fn add_earlier(&mut self, files: JoinedText) {
        if !self.has(&files) && self.versions.iter().any(|version| wording::is_related(&files.text, &version.files.text)) {
            self.versions.insert(0, Version::earlier(files));
        }
    }

    /// Remembers the text that `git restore` would bring back, if it was never exchanged.
    fn add_staged(&mut self, tracked: &Tracked<'_>, exchanged: &str, files: &JoinedText, traces: Option<&git::Traces<'_>>) {
        let is_new = self.mark.is_none() || traces.is_some();
        let Some(staged) = is_new.then(|| tracked.staged()).flatten().filter(|staged| staged.text != files.text && !self.has(staged))
        else {
            return;
        };
        if self.mark.is_none() {
            return self.add_earlier(staged);
        }
        let found = ancestor::find(&self.versions, exchanged, &staged, traces);
        if mistakes::find(&found.files, &staged).is_none() {
            self.add(Version::new(staged, found.base(), found.pulls, found.proposal));
        }
    }
}
