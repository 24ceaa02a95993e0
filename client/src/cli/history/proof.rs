//! Finds the base of files that git may have written: a known text that they, or one of their commits, have been.

use std::path::Path;

use archive::descent::{file_hash, find_base};
use archive::{ExchangedText, export};
use model::picture::PictureMap;

use super::git::{GitState, Writes};
use super::{Version, mistakes};
use crate::Result;
use crate::cli::files::{JoinedText, LinkedFile};
use crate::cli::identity::site::Site;

pub struct Proof {
    pub version: Version,
    /// Whether another checkout exchanged it after this one's last exchange.
    pub is_new: bool,
}

/// The texts that files may descend from.
pub struct Candidates<'a> {
    /// Oldest first.
    all: Vec<Candidate>,
    known: &'a [ExchangedText],
    files: &'a JoinedText,
}

struct Candidate {
    hash: String,
    proof: Proof,
}

impl Candidate {
    fn new(version: Version, is_new: bool) -> Self {
        Self { hash: version.hash(), proof: Proof { version, is_new } }
    }
}

impl<'a> Candidates<'a> {
    /// Orders the server's `known` texts around this checkout's `own` versions. `latest` are the last texts that it has exchanged.
    pub fn new(own: &[Version], known: &'a [ExchangedText], files: &'a JoinedText, latest: [&str; 2]) -> Self {
        let (latest, has_exchanged) = (latest.map(file_hash), !own.is_empty());
        let own: Vec<Candidate> = own.iter().map(|version| Candidate::new(version.clone(), false)).collect();
        let last = known.iter().rposition(|known| has_exchanged && latest.contains(&file_hash(&known.text)));
        let others = known.iter().enumerate().map(|(index, known)| {
            let text = as_written(&known.text, files);
            Candidate::new(Version::new(JoinedText::whole(&text), &text, known.proposal), last.is_some_and(|last| index > last))
        });
        let others = others.filter(|other| own.iter().all(|own| own.hash != other.hash));
        let (newer, older): (Vec<_>, Vec<_>) = others.partition(|other| other.proof.is_new);
        Self { all: older.into_iter().chain(own).chain(newer).collect(), known, files }
    }

    pub fn prove(mut self, root: &Path, linked: &[LinkedFile], git: &GitState, writes: &Writes) -> Result<Option<Proof>> {
        let (site, files) = (Site::at(root), self.files);
        let commit = match git.committed.as_ref().filter(|committed| self.admit(committed)) {
            Some(committed) => Some(committed.clone()),
            None => site.find_commit(linked, |committed| self.admit(committed))?,
        };
        let uncommitted = site.staged(linked).into_iter().chain([files.clone()]).filter(|text| self.admit(text));
        let mut held: Vec<String> = commit.into_iter().chain(uncommitted).map(|text| file_hash(&text.text)).collect();
        if let Writes::Since(hash) = writes {
            held.push(hash.clone());
        }
        // The newest counts, so that going back to an earlier text by hand or by `git revert` is a change.
        let proven = self.all.iter().rposition(|candidate| held.contains(&candidate.hash));
        let versions = self.all.iter().map(|candidate| &candidate.proof.version);
        let texts: Vec<&str> = versions.map(|version| if proven.is_some() { &version.files.text } else { version.base() }).collect();
        Ok(find_base(&texts, proven, &files.text).map(|found| self.all.swap_remove(found).proof))
    }

    /// Returns whether a text is a candidate. It becomes one if the server knows it as the commit beneath an exchanged text.
    fn admit(&mut self, text: &JoinedText) -> bool {
        let hash = file_hash(&text.text);
        let position = |hash: &str| self.all.iter().position(|candidate| candidate.hash == hash);
        if position(&hash).is_some() {
            return true;
        }
        // The file may have held another document until that exchange.
        let is_above =
            |known: &&ExchangedText| known.committed.contains(&hash) && mistakes::find(text, &JoinedText::whole(&known.text)).is_none();
        let Some(known) = self.known.iter().find(is_above) else { return false };
        let at = position(&file_hash(&known.text)).unwrap_or_default();
        let is_new = self.all[at].proof.is_new;
        self.all.insert(at, Candidate::new(Version::new(text.clone(), &text.text, known.proposal), is_new));
        true
    }
}

/// Returns a text of the server in the form of `files`, because `sync` gives uploaded pictures relative addresses, which is no change.
pub fn as_written(text: &str, files: &JoinedText) -> String {
    let is_written = export::as_stored(&files.text, |_| true) != files.text;
    if is_written { export::as_file("", text, &PictureMap::new()).0 } else { text.to_owned() }
}
