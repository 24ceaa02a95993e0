//! The names that the files of a checkout have had, going by git's commits, its index and the folder `.quorum`.

use std::collections::{BTreeSet, HashMap, HashSet};

use archive::decode;

use crate::Result;
use crate::cli::archives::git::Git;
use crate::cli::archives::history::History;

/// Each text costs a run of git.
const RECENT_TEXTS: usize = 10;

pub struct Trail<'a> {
    git: Option<&'a Git>,
    history: &'a History,
    pub repository: Option<&'a str>,
    tracked: HashSet<String>,
    /// The old and the new path of each rename that is not committed yet.
    staged: Vec<(String, String)>,
    /// The design of each path that this checkout has pushed or pulled.
    pub linked: HashMap<String, i32>,
}

impl<'a> Trail<'a> {
    pub fn new(git: Option<&'a Git>, history: &'a History, repository: Option<&'a str>) -> Result<Self> {
        let files = git.map_or(Ok(Vec::new()), |git| git.list(&["ls-files", "-z"]))?;
        let renames = git.map_or(Ok(Vec::new()), Git::staged_renames)?;
        let tracked = files.iter().map(|name| decode::path(name)).collect();
        let staged = renames.iter().map(|(old, new)| (decode::path(old), decode::path(new))).collect();
        Ok(Self { git, history, repository, tracked, staged, linked: HashMap::new() })
    }

    pub fn is_tracked(&self, path: &str) -> bool {
        self.tracked.contains(path)
    }

    /// Returns whether a file was here. One that only another branch has was not.
    pub fn had(&self, path: &str) -> bool {
        let is_in_git = || self.git.is_some_and(|git| git.on_files(&["rev-list", "--all", "-1"], &[path]).is_ok_and(|id| !id.is_empty()));
        self.history.knows(path) || (self.linked.contains_key(path) && !is_in_git())
    }

    pub fn moved_to(&self, path: &str) -> Option<&String> {
        let committed = self.history.moved_to(path);
        self.staged.iter().find(|(old, _)| old == committed.map_or(path, String::as_str)).map(|(_, new)| new).or(committed)
    }

    /// Returns where a file has gone, even if another stands in its place.
    pub fn heir(&self, path: &str) -> Option<&String> {
        self.moved_to(path).into_iter().chain(self.history.heirs(path).into_iter().rev()).find(|new| self.is_tracked(new))
    }

    /// Returns the path that the last commit has for a file, unless the file only stands where another has left.
    pub fn committed_path<'p>(&'p self, path: &'p str) -> Option<&'p str> {
        let renamed = self.staged.iter().find(|(_, new)| new == path).map(|(old, _)| old.as_str());
        renamed.or_else(|| self.moved_to(path).is_none_or(|new| !self.is_tracked(new)).then_some(path))
    }

    pub fn names(&self, path: &str) -> BTreeSet<String> {
        self.committed_path(path).into_iter().flat_map(|committed| self.history.paths(committed)).chain([path.to_owned()]).collect()
    }

    /// Returns the texts of some files at their latest commits, and then at their first.
    pub fn texts(&self, paths: &[String]) -> Vec<Vec<String>> {
        let commits = self.commits(paths);
        let chosen = commits.iter().skip(1).rev().take(RECENT_TEXTS).chain(commits.first());
        chosen.filter_map(|(commit, names)| self.read(commit, names)).collect()
    }

    /// Returns the ids of the commits that changed some files, oldest first, each with the files' names at that time.
    pub fn commits(&self, paths: &[String]) -> Vec<(&str, Vec<Option<&str>>)> {
        let paths: Vec<&str> = paths.iter().map(|path| self.committed_path(path).unwrap_or_default()).collect();
        self.history.of_files(&paths).into_iter().map(|(commit, names)| (commit.id.as_str(), names)).collect()
    }

    /// Returns the texts of some files at a commit, unless it has none of them. A file that it lacks is empty.
    pub fn read(&self, commit: &str, names: &[Option<&str>]) -> Option<Vec<String>> {
        let texts: Vec<String> =
            names.iter().map(|name| name.and_then(|name| self.git?.show_text(commit, name)).unwrap_or_default()).collect();
        texts.iter().any(|text| !text.is_empty()).then_some(texts)
    }
}
