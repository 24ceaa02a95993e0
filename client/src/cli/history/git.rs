//! Whether git may have written a design's files since the last exchange.

use std::collections::BTreeSet;
use std::path::Path;

use archive::descent::file_hash;
use serde::{Deserialize, Serialize};

use crate::Result;
use crate::cli::archives::git::Git;
use crate::cli::files::{JoinedText, LinkedFile};
use crate::cli::identity::site::Site;

/// Git's state at one moment. The default is that of a folder without git.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Mark {
    /// The files' entries in the index.
    entries: Vec<String>,
    /// Changes whenever git writes one of the files. `git restore` leaves no other trace.
    stamp: String,
    /// The length of the reflog.
    moves: usize,
    /// The id of the last commit.
    head: Option<String>,
    /// The hash of the files in that commit.
    committed: Option<String>,
}

impl Mark {
    /// Returns the entries without their paths, so that a rename does not pass for a commit.
    fn contents(&self) -> BTreeSet<&str> {
        self.entries.iter().filter_map(|entry| entry.split('\t').next()).collect()
    }
}

/// What git may have written to the files.
pub enum Writes {
    None,
    /// Nothing older than the committed files with this hash. A commit counts too, because it hides a `git restore` before it.
    Since(String),
    Any,
}

#[derive(Default)]
pub struct GitState {
    pub mark: Mark,
    /// The files as the last commit has them.
    pub committed: Option<JoinedText>,
    /// Each commit that was checked out and the action that led there, such as `checkout`. Newest first.
    reflog: Vec<(String, String)>,
    /// `git stash pop` blanks the times in the index, so the stamp can miss a second one.
    has_blank_times: bool,
}

impl GitState {
    pub fn read(root: &Path, files: &[LinkedFile]) -> Result<Self> {
        let git = Git { root: root.into() };
        let Some(index) = lines(&git, &["ls-files", "--stage", "--debug"], files) else { return Ok(Self::default()) };
        let reflog = lines(&git, &["reflog", "show", "--no-show-signature", "--format=%H:%gs", "HEAD"], &[]).unwrap_or_default();
        let split = |line: &String| line.split(':').next().map(str::to_owned).zip(line.split(':').nth(1).map(str::to_owned));
        let reflog: Vec<(String, String)> = reflog.iter().filter_map(split).collect();
        let stashes = lines(&git, &["rev-list", "--walk-reflogs", "refs/stash"], &[]).unwrap_or_default();
        let times = index.iter().filter(|line| line.contains("time: "));
        let has_blank_times = times.clone().any(|line| line.ends_with(" 0:0"));
        let committed = Site::at(root).last_commit(files)?;
        let mark = Mark {
            stamp: archive::hash(times.chain(&stashes).map(String::as_str).collect::<String>()),
            entries: index.into_iter().filter(|line| !line.starts_with(' ')).collect(),
            moves: reflog.len(),
            head: reflog.first().map(|(commit, _)| commit.clone()),
            committed: committed.as_ref().map(|files| file_hash(&files.text)),
        };
        Ok(Self { mark, committed, reflog, has_blank_times })
    }

    pub fn since(&self, mark: &Mark) -> Writes {
        // The oldest entry leaves no commit.
        let recent = self.reflog.len().saturating_sub(mark.moves.max(1));
        let actions = || self.reflog[..recent].iter().map(|(_, action)| action.as_str());
        let is_same = self.mark.contents() == mark.contents() && self.mark.stamp == mark.stamp;
        let is_untracked = self.mark.entries.is_empty() && mark.entries.is_empty();
        if is_untracked || (is_same && !(self.has_blank_times && actions().any(is_jump))) {
            return Writes::None;
        }
        match &mark.committed {
            _ if !self.has_stayed(mark, recent) => Writes::Any,
            Some(hash) => Writes::Since(hash.clone()),
            // Git had no text of these files to put back.
            None if mark.entries.is_empty() && actions().all(|action| action.starts_with("commit") || action == "checkout") => Writes::None,
            None => Writes::Any,
        }
    }

    /// Returns whether the `recent` entries of the reflog have only built on the marked commit, or left it and come back.
    fn has_stayed(&self, mark: &Mark, recent: usize) -> bool {
        let commit = |entry: usize| self.reflog.get(entry).map(|(commit, _)| commit);
        // A reflog can expire, or be switched off.
        let is_whole = if mark.head.is_some() { commit(recent) == mark.head.as_ref() } else { mark.committed.is_none() };
        let jumps: Vec<usize> =
            (0..recent).filter(|entry| is_jump(&self.reflog[*entry].1) && commit(*entry) != commit(entry + 1)).collect();
        is_whole && jumps.first().zip(jumps.last()).is_none_or(|(newest, oldest)| commit(*newest) == commit(oldest + 1))
    }
}

/// Returns whether an action can lead to a commit that lacks earlier changes. A rebase logs such as `pull (start)`, and an orphan
/// branch only its first commit. Any action that is not known to build on the last commit counts.
fn is_jump(action: &str) -> bool {
    let builds = matches!(action.split(' ').next(), Some("commit" | "merge" | "pull" | "revert" | "cherry-pick" | "am"));
    !builds || action == "commit (initial)" || (action.ends_with(')') && !action.starts_with("commit"))
}

fn lines(git: &Git, arguments: &[&str], files: &[LinkedFile]) -> Option<Vec<String>> {
    let paths: Vec<String> = files.iter().map(|file| file.path.to_string_lossy().replace('\\', "/")).collect();
    let output = git.on_files(arguments, &paths.iter().map(String::as_str).collect::<Vec<_>>()).ok()?;
    Some(String::from_utf8_lossy(&output).lines().map(str::to_owned).collect())
}
