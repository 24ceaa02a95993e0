//! Commits an accepted version, and takes the commit back if a hook or a filter of git has altered it.

use std::collections::{BTreeSet, HashSet};
use std::fs;
use std::path::Path;

use archive::decode;

use super::super::git::Git;
use crate::io::warn;
use crate::{Error, Result};

const FILE_HOOKS: [&str; 2] = ["pre-commit", "post-commit"];
const MESSAGE_HOOKS: [&str; 3] = ["prepare-commit-msg", "commit-msg", "post-commit"];
const REFUSING_HOOKS: [&str; 3] = ["pre-commit", "prepare-commit-msg", "commit-msg"];
const TRAILERS: [&str; 3] = ["design:", "decision:", "approved-by:"];

pub struct Committer<'a> {
    pub git: &'a Git,
    pub runs_hooks: bool,
    /// The paths of all designs' texts and pictures. A hook may change other files, such as a table of contents.
    pub designs: HashSet<String>,
}

/// A file's name and its approved content, which is `None` for a removed picture.
type File<'a> = (&'a str, Option<Vec<u8>>);

impl Committer<'_> {
    /// Commits these files alone, if any of them has changed. Returns whether one had. After a failure, they are staged as before.
    pub fn commit(&self, names: &[&str], message: &str) -> Result<bool> {
        let files: Vec<File<'_>> = names.iter().map(|name| (*name, self.read(name))).collect();
        // An index with conflicts makes no tree.
        let index = self.git.text(&["write-tree"]).unwrap_or_else(|_| "HEAD".into());
        let committed = self.stage(names, &files).and_then(|is_changed| {
            if is_changed {
                self.commit_staged(names, &files, message, &index)?;
            }
            Ok(is_changed)
        });
        if committed.is_err() {
            self.git.on_files(&["reset", "--quiet", &index], names)?;
        }
        committed
    }

    fn read(&self, name: &str) -> Option<Vec<u8>> {
        fs::read(self.git.root.join(name)).ok()
    }

    /// Returns whether any file differs from the last commit.
    fn stage(&self, names: &[&str], files: &[File<'_>]) -> Result<bool> {
        self.git.on_files(&["add", "--force"], names)?;
        if let Some(name) = self.find_altered(":0", files) {
            let attribute = self.git.list(&["check-attr", "-z", "filter", "--", name])?.pop();
            let filter = attribute.filter(|value| value != "unspecified");
            let filter = filter.map_or("attributes".into(), |value| format!("filter “{value}”"));
            let advice = "Turn that off for this file in .gitattributes.";
            return Err(Error::new("file", format!("git's {filter} would alter the approved {name}, so nothing was committed. {advice}")));
        }
        Ok(!self.git.on_files(&["diff", "--cached", "--name-only"], names)?.is_empty())
    }

    /// `index` is the tree of what the user had staged.
    fn commit_staged(&self, names: &[&str], files: &[File<'_>], message: &str, index: &str) -> Result<()> {
        let (git, before, dirty) = (self.git, self.git.head(), self.git.uncommitted()?);
        let staged = git.list(&["diff", "--cached", "-z", "--name-only", "--no-renames"])?;
        let start: &[&str] = if self.runs_hooks { &[] } else { &Git::NO_HOOKS };
        let made = git.on_files(&[start, &["commit", "--quiet", "--cleanup=whitespace", "--message", message, "--only"]].concat(), names);
        let added = if git.head() == before { Vec::new() } else { git.changed_since(before.as_deref())? };
        let mut others: Vec<&str> = added.iter().map(String::as_str).filter(|name| !names.contains(name)).collect();
        let checked = made.map_err(|error| self.refusal(error)).and_then(|_| self.check(before.as_deref(), files, &others, message));
        if checked.is_err() {
            git.move_head(before.as_deref())?;
        } else if !others.is_empty() {
            warn(&format!("{} added {} to the commit.", self.culprit(&FILE_HOOKS), others.join(", ")));
            // A hook stages files for the commit alone, so the index still has their old content. What the user staged stays.
            others.retain(|name| !staged.iter().any(|staged| staged == name));
        }
        if !others.is_empty() {
            git.on_files(&["reset", "--quiet", if checked.is_ok() { "HEAD" } else { index }], &others)?;
        }
        self.tidy(files, &dirty)?;
        checked
    }

    /// Adds the hooks that may be the cause to git's own error, which ends the run.
    fn refusal(&self, error: Error) -> Error {
        if !self.runs_hooks || self.hooks(&REFUSING_HOOKS).is_empty() {
            return error;
        }
        Error { detail: format!("{error}\n{}", self.blame(&REFUSING_HOOKS, "may have refused the commit")), ..error }
    }

    /// Checks the commits after `before`, because a hook can also amend one or add another.
    fn check(&self, before: Option<&str>, files: &[File<'_>], others: &[&str], message: &str) -> Result<()> {
        let other_design = || others.iter().copied().find(|name| self.designs.contains(&decode::path(name)));
        if let Some(name) = self.find_altered("HEAD", files).or_else(other_design) {
            return Err(self.blame(&FILE_HOOKS, &format!("committed {name} in a form that nobody approved")));
        }
        if trailers(&self.git.messages_since(before)?) != trailers(message) {
            return Err(self.blame(&MESSAGE_HOOKS, "changed the trailers that name the decision and its approvers"));
        }
        Ok(())
    }

    /// Returns the first file that a commit or the index has in another form. Line ends alone are no other form.
    fn find_altered<'f>(&self, revision: &str, files: &[File<'f>]) -> Option<&'f str> {
        let lines = |bytes: &[u8]| std::str::from_utf8(bytes).map_or_else(|_| bytes.to_vec(), |text| text.replace("\r\n", "\n").into());
        let is_kept = |(name, wanted): &&File<'f>| match (self.git.show(revision, name), wanted) {
            (Some(stored), Some(wanted)) => {
                // Git LFS can be told to give out its pointers.
                lines(&stored) == lines(wanted)
                    || String::from_utf8_lossy(&stored).contains(&format!("oid sha256:{}", archive::hash(wanted)))
            }
            (stored, wanted) => stored.is_none() && wanted.is_none(),
        };
        files.iter().find(|file| !is_kept(file)).map(|(name, _)| *name)
    }

    /// Undoes what hooks left in the files of designs that had no changes, or the next run would take it for somebody's work.
    fn tidy(&self, files: &[File<'_>], dirty: &HashSet<String>) -> Result<()> {
        let now = self.git.uncommitted()?;
        let own = files.iter().filter(|(name, wanted)| self.read(name) != *wanted && now.contains(&decode::path(name)));
        let others = now.difference(dirty).filter(|path| self.designs.contains(*path)).map(String::as_str);
        let changed: BTreeSet<&str> = own.map(|(name, _)| *name).chain(others).collect();
        let changed: Vec<&str> = changed.into_iter().filter(|name| self.git.show("HEAD", name).is_some()).collect();
        if changed.is_empty() {
            return Ok(());
        }
        let deed = format!("{} changed {}.", self.culprit(&FILE_HOOKS), changed.join(", "));
        // Somebody may have saved a file while the hook ran.
        if let Ok(saved) = self.git.text(&["stash", "create"]) {
            self.git.on_files(&[&Git::NO_HOOKS[..], &["checkout", "--quiet", "HEAD"]].concat(), &changed)?;
            warn(&format!("{deed} The uncommitted changes were undone. You can recover them from the commit {saved}."));
        } else {
            warn(&deed);
        }
        Ok(())
    }

    fn blame(&self, hooks: &[&str], deed: &str) -> Error {
        let advice = "Make the hook skip these commits, or add --no-hooks.";
        Error::new("file", format!("{} {deed}. The file and the branch are as they were. {advice}", self.culprit(hooks)))
    }

    fn culprit(&self, hooks: &[&str]) -> String {
        let installed = self.hooks(hooks);
        if installed.is_empty() { "A git hook".into() } else { format!("The git hook {}", installed.join(" or ")) }
    }

    /// Returns the paths of those that are installed.
    fn hooks(&self, hooks: &[&str]) -> Vec<String> {
        let folder = self.git.text(&["rev-parse", "--git-path", "hooks"]).unwrap_or_default();
        let paths = hooks.iter().map(|hook| Path::new(&folder).join(hook));
        paths.filter(|path| self.git.root.join(path).is_file()).map(|path| path.display().to_string()).collect()
    }
}

fn trailers(message: &str) -> Vec<&str> {
    message.lines().map(str::trim).filter(|line| TRAILERS.iter().any(|key| line.to_lowercase().starts_with(key))).collect()
}
