//! Writes accepted versions to their files. It overwrites only what Quorum has as well.

use std::fmt::Write;
use std::fs;
use std::io::ErrorKind;
use std::path::PathBuf;

use api::proposals::answers::ProposalDetails;
use archive::decode;
use model::file_path;
use model::picture::MappedPicture;
use model::source;

use super::versions::{Snapshot, Version};
use super::{Outcome, Run};
use crate::api::{DesignRef, unexpected};
use crate::cli::files::resolve;
use crate::name::TextName;
use crate::{Error, Result, io};

impl Run<'_> {
    /// Writes the versions from `first` on. `committed` is the file in the last commit, whose changes Quorum has.
    pub(super) async fn write(
        &mut self,
        place: &DesignRef,
        path: &str,
        versions: &[Version],
        first: i32,
        committed: Option<&Snapshot>,
    ) -> Result<()> {
        for version in versions.iter().filter(|version| version.accepted.version >= first) {
            // The text is last, because it is what says which pictures belong to it.
            let mut files: Vec<(&str, Vec<u8>)> = Vec::new();
            let mut removed = Vec::new();
            for (picture, url) in &version.pictures {
                if self.needs_picture(picture, version, versions, committed)? {
                    match self.sender.api.download(url).await? {
                        Some(bytes) => files.push((picture.as_str(), bytes.into())),
                        None => removed.push(picture.as_str()),
                    }
                }
            }
            files.extend(self.changed_text(path, version, versions, committed)?.map(|text| (path, text.into_bytes())));
            if self.is_dry {
                if !files.is_empty() || (self.committer.is_some() && self.uncommitted.contains(path)) {
                    self.note(path, Outcome::Written, format!("Would write D-{}@v{}.", place.design, version.accepted.version));
                }
                continue;
            }
            let is_committed = self.store(place, path, version, &files, &removed).await?;
            if is_committed || !files.is_empty() {
                let (verb, number) = (if is_committed { "Committed" } else { "Wrote" }, version.accepted.version);
                self.note(path, Outcome::Written, format!("{verb} D-{}@v{number}.", place.design));
                for picture in removed {
                    self.note(picture, Outcome::Warning, "This picture was left out, because it was removed in Quorum.".into());
                }
            }
        }
        Ok(())
    }

    /// Writes a version's files and commits them, if the run makes commits. Without that commit, the files are put back.
    async fn store(&self, place: &DesignRef, path: &str, version: &Version, files: &[(&str, Vec<u8>)], removed: &[&str]) -> Result<bool> {
        let message = if self.committer.is_some() { self.message(place, version).await? } else { String::new() };
        let paths = version.pictures.keys().map(String::as_str).chain([path]);
        let before = paths.map(|path| Ok((path, self.read(path)?))).collect::<Result<Vec<_>>>()?;
        // An older picture at the path of a removed one would count as a change.
        for path in removed {
            self.put(path, None)?;
        }
        for (path, bytes) in files {
            self.put(path, Some(bytes))?;
        }
        let Some(committer) = &self.committer else { return Ok(false) };
        let mut names: Vec<&str> = before.iter().map(|(path, _)| self.sender.source.name(path)).collect();
        names.retain(|name| self.git.root.join(name).exists() || self.git.show("HEAD", name).is_some());
        let outcome = committer.commit(&names, &message);
        if outcome.is_err() {
            for (path, bytes) in before.iter().rev() {
                self.put(path, bytes.as_deref())?;
            }
        }
        outcome
    }

    /// Writes a file, or deletes it.
    pub(super) fn put(&self, path: &str, bytes: Option<&[u8]>) -> Result<()> {
        let location = self.locate(path)?;
        match bytes {
            Some(bytes) => io::replace_shared(&location, bytes),
            None if location.exists() => fs::remove_file(&location).map_err(|error| Error::writing(&location, error)),
            None => Ok(()),
        }
    }

    fn needs_picture(&self, path: &str, version: &Version, versions: &[Version], committed: Option<&Snapshot>) -> Result<bool> {
        let Some(hash) = self.read(path)?.map(|bytes| self.sender.source.hash_picture(&bytes)) else { return Ok(true) };
        let is_in = |version: &Version| {
            let Some(url) = version.pictures.get(path) else { return false };
            let own = MappedPicture { url: url.clone(), source: None };
            own.is_file(&hash) || version.accepted.pictures.values().any(|picture| picture.url == *url && picture.is_file(&hash))
        };
        let is_committed = committed.is_some_and(|files| files.pictures.values().any(|file| file.path == path && file.hash == hash));
        if is_committed || versions.iter().any(is_in) { Ok(!is_in(version)) } else { Err(unknown(path)) }
    }

    /// Returns the version's text with the file's own line ends, unless the file has it already.
    fn changed_text(&self, path: &str, version: &Version, versions: &[Version], committed: Option<&Snapshot>) -> Result<Option<String>> {
        let Some(bytes) = self.read(path)? else { return Ok(Some(version.file.form.restore(&version.file.text))) };
        let text = decode::text(&bytes).0;
        let (hash, form) = (archive::describe(path, &text).text_hash, source::parse(text.as_bytes()).map_err(|_| unknown(path))?.form);
        let mut known = versions.iter().map(|version| &version.accepted.text_hash).chain(committed.map(|files| &files.text_hash));
        if !known.any(|known| *known == hash) {
            return Err(unknown(path));
        }
        Ok((hash != version.accepted.text_hash).then(|| form.restore(&version.file.text)))
    }

    pub(super) fn read(&self, path: &str) -> Result<Option<Vec<u8>>> {
        let location = self.locate(path)?;
        match fs::read(&location) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            read => read.map(Some).map_err(|error| Error::reading(&location, error)),
        }
    }

    /// Paths come from the server, and links from whoever can commit. Neither may lead elsewhere.
    fn locate(&self, path: &str) -> Result<PathBuf> {
        let location = file_path::is_safe(path).then(|| self.git.root.join(self.sender.source.name(path))).ok_or_else(unexpected)?;
        if resolve(&location)? != location || location.is_symlink() {
            return Err(Error::new("file", format!("{path} is behind a symbolic link, so it was not written.")));
        }
        Ok(location)
    }

    async fn message(&self, place: &DesignRef, Version { accepted, record, .. }: &Version) -> Result<String> {
        let proposal = self.sender.api.find_proposal(place, Some(TextName::Proposal(record.proposal))).await?;
        let title = self.sender.api.get::<ProposalDetails>(&format!("/proposals/{}", proposal.id)).await?.title;
        // On one line, nobody's words can pass for a trailer.
        let line = |words: &str| words.split_whitespace().collect::<Vec<_>>().join(" ");
        let (design, version) = (place.design, accepted.version);
        // A repository has other readers and keeps a name for good, so only the linked record names the summary's writer.
        let lead = format!("Decided in P-{}. The summary, which no approval covers:", record.proposal);
        let summary = record.summary.as_deref().map(|summary| format!("{lead} {}\n\n", line(summary)));
        let mut message = format!("D-{design}: {}\n\n{}Design: D-{design}@v{version}\n", line(&title), summary.unwrap_or_default());
        let _ = writeln!(message, "Decision: {}{}/decisions/{version}", self.sender.api.server, place.path());
        for vote in record.votes.iter().filter(|vote| vote.counted && vote.verdict == "approve") {
            let _ = writeln!(message, "Approved-by: {}", line(&vote.by.name));
        }
        Ok(message)
    }
}

fn unknown(path: &str) -> Error {
    Error::new("file", format!("{path} has changes that Quorum lacks, so nothing was written. Commit them, or undo them."))
}
