//! What git has done to a design's files since the last exchange. Without git, the texts alone decide.

use std::collections::BTreeSet;
use std::path::Path;

use model::source;
use serde::{Deserialize, Serialize};
use time::OffsetDateTime;

use crate::cli::archives::git::Git;
use crate::cli::files::{JoinedText, LinkedFile};
use crate::cli::identity::site::Site;

/// Git's state at one moment.
#[derive(Clone, Serialize, Deserialize)]
pub struct Mark {
    /// The files' entries in the index.
    entries: Vec<String>,
    /// Changes whenever git writes one of the files. `git restore` leaves no other trace.
    stamp: String,
    /// The length of the reflog.
    moves: usize,
}

impl Mark {
    /// Returns the entries without their paths, so that a rename does not pass for a commit.
    fn contents(&self) -> BTreeSet<&str> {
        self.entries.iter().filter_map(|entry| entry.split('\t').next()).collect()
    }
}

/// Files in a git checkout.
pub struct Tracked<'a> {
    git: Git,
    files: &'a [LinkedFile],
    /// Lines such as `COMMIT checkout: moving from a to b`, newest first.
    reflog: Vec<String>,
    pub mark: Mark,
}

/// Git has read or written the files.
pub struct Traces<'a> {
    tracked: &'a Tracked<'a>,
    /// `None` if it seems only to have committed them.
    pub replaced: Option<Replaced>,
}

pub struct Replaced {
    /// The text that git wrote.
    pub by: JoinedText,
    /// The text of the commit that was left for another.
    pub committed: Option<JoinedText>,
}

impl<'a> Tracked<'a> {
    pub fn open(root: &Path, files: &'a [LinkedFile]) -> Option<Self> {
        let git = Git { root: root.into() };
        let index = lines(&git, &["ls-files", "--stage", "--debug"], files)?;
        let reflog = lines(&git, &["reflog", "show", "--no-show-signature", "--format=%H %gs", "HEAD"], &[]).unwrap_or_default();
        // `git stash pop` blanks the times, so a second one shows only in the list of stashes.
        let stashes = lines(&git, &["rev-list", "--walk-reflogs", "refs/stash"], &[]).unwrap_or_default();
        let times = index.iter().filter(|line| line.contains("time: "));
        let stamp = archive::hash(times.chain(&stashes).map(String::as_str).collect::<String>());
        let entries = index.into_iter().filter(|line| !line.starts_with(' ')).collect();
        Some(Self { git, files, mark: Mark { entries, stamp, moves: reflog.len() }, reflog })
    }

    pub fn head(&self) -> Option<String> {
        self.git.head()
    }

    pub fn staged(&self) -> Option<JoinedText> {
        self.text("")
    }

    /// Returns the files as they were committed before `moment`. Git counts whole seconds, so the moment's own second is left out.
    pub fn before(&self, moment: OffsetDateTime) -> Option<JoinedText> {
        let limit = format!("--min-age={}", moment.unix_timestamp() - 1);
        self.text(&self.git.text(&["rev-list", "-1", &limit, "HEAD"]).ok().filter(|commit| !commit.is_empty())?)
    }

    pub fn since(&self, mark: &Mark, files: &JoinedText) -> Option<Traces<'_>> {
        // The oldest entry leaves no commit.
        let recent = &self.reflog[..self.reflog.len().saturating_sub(mark.moves.max(1))];
        let jumps = recent.iter().position(|line| is_jump(line)).zip(recent.iter().rposition(|line| is_jump(line)));
        let commit = |entry: usize| self.reflog.get(entry)?.split(' ').next();
        let text_at = |entry: usize| self.text(commit(entry)?);
        let lacks_files = |(newest, oldest): (usize, usize)| commit(newest) != commit(oldest + 1) && text_at(newest).is_none();
        // A rename hides what git wrote under the old name, so any part of the text may be git's.
        if !mark.entries.is_empty() && (self.mark.entries.is_empty() || jumps.is_some_and(lacks_files)) {
            let by = self.staged().unwrap_or_else(|| files.clone());
            return Some(Traces { tracked: self, replaced: Some(Replaced { by, committed: None }) });
        }
        let is_same = self.mark.contents() == mark.contents();
        if self.mark.entries.is_empty() || (is_same && self.mark.stamp == mark.stamp && jumps.is_none()) {
            return None;
        }
        let switched = jumps.and_then(|(newest, oldest)| Some(Replaced { by: text_at(newest)?, committed: text_at(oldest + 1) }));
        let replaced = match switched.filter(|switched| switched.committed.as_ref().is_none_or(|left| left.text != switched.by.text)) {
            // A commit changes an entry. An entry that is the same with new times was written back to its file.
            None if is_same && self.mark.stamp != mark.stamp => self.staged().map(|by| Replaced { by, committed: None }),
            None if is_same => return None,
            other => other,
        };
        Some(Traces { tracked: self, replaced })
    }

    /// Returns the files as a commit has them, or the index if `commit` is empty.
    fn text(&self, commit: &str) -> Option<JoinedText> {
        let read = |file: &LinkedFile| Some(source::parse(&self.git.show(commit, &format!("./{}", git_path(file)))?).ok()?.text);
        let texts: Vec<Option<String>> = self.files.iter().map(read).collect();
        let parts = self.files.iter().zip(texts.iter().map(|text| text.as_deref().unwrap_or_default()));
        texts.iter().any(Option::is_some).then(|| JoinedText::join(parts))
    }
}

impl Traces<'_> {
    /// Returns the files as they were where the checked-out history parts from that of `commit`.
    pub fn fork(&self, commit: &str) -> Option<JoinedText> {
        self.tracked.text(&self.tracked.git.text(&["merge-base", "--end-of-options", commit, "HEAD"]).ok()?)
    }

    /// Returns the files' latest texts in the checked-out history.
    pub fn committed(&self) -> Vec<JoinedText> {
        Site::at(&self.tracked.git.root).committed(self.tracked.files).unwrap_or_default()
    }
}

/// Returns whether a line of the reflog can lead to a commit that lacks earlier changes. A rebase logs such as `pull (start): …`,
/// and an orphan branch only its first commit.
fn is_jump(line: &str) -> bool {
    let action = line.split_once(' ').and_then(|(_, subject)| subject.split(':').next()).unwrap_or_default();
    matches!(action, "checkout" | "reset" | "commit (initial)") || (action.ends_with(')') && !action.starts_with("commit"))
}

fn git_path(file: &LinkedFile) -> String {
    file.path.to_string_lossy().replace('\\', "/")
}

fn lines(git: &Git, arguments: &[&str], files: &[LinkedFile]) -> Option<Vec<String>> {
    let paths: Vec<String> = files.iter().map(git_path).collect();
    let output = git.on_files(arguments, &paths.iter().map(String::as_str).collect::<Vec<_>>()).ok()?;
    Some(String::from_utf8_lossy(&output).lines().map(str::to_owned).collect())
}
