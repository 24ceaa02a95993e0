//! Which commits changed each file of a folder, followed through moves across the whole repository.

use std::collections::{BTreeSet, HashMap, HashSet};

use archive::{Entry, Row, decode};

use super::git::{Git, literal};
use super::log::{self, Change, Commit};
use super::source::Source;
use crate::Result;

#[derive(Default)]
pub struct History {
    /// Oldest first.
    commits: Vec<Commit>,
    files: Vec<File>,
    /// The index of the file that last had each path. A file keeps its old paths, because another branch may still change it there.
    by_path: HashMap<String, usize>,
}

#[derive(Default)]
struct File {
    /// Its newest.
    path: String,
    /// The index of each commit that changed it, and its name there.
    changes: BTreeSet<(usize, String)>,
}

impl History {
    /// Reads the history of the source's folder and pictures, and of the files that were moved from or to there.
    ///
    /// Only commits that add or delete one of them are read whole, because a large repository would take minutes.
    pub fn read(git: &Git, source: &Source, entries: &[Entry]) -> Result<Self> {
        let pictures = entries.iter().filter(|entry| entry.hash.is_some()).map(|entry| &entry.path);
        let watched = pictures.chain(&source.watched).map(|path| source.name(path).to_owned());
        let renamed = git.staged_renames()?.into_iter().filter(|(_, new)| decode::path(new).starts_with(&source.scope)).map(|(old, _)| old);
        Self::read_paths(git, &source.scope, watched.chain(renamed).collect())
    }

    /// Does the same for a folder with its last slash or for one file, and for the files `outside` of that.
    pub fn read_paths(git: &Git, scope: &str, mut outside: BTreeSet<String>) -> Result<Self> {
        let is_inside =
            |path: &str| path.strip_prefix(scope).is_some_and(|rest| rest.is_empty() || scope.is_empty() || scope.ends_with('/'));
        let is_outside = |name: &str| !is_inside(&decode::path(name)) && !name.contains('\n');
        outside.retain(|name| is_outside(name));
        let (mut examined, mut moves) = (HashSet::new(), Vec::<Vec<String>>::new());
        loop {
            let paths = outside.iter().map(String::as_str).chain([scope]).filter(|path| !path.is_empty());
            let input = paths.fold("HEAD\n--\n".to_owned(), |input, path| input + &literal(path) + "\n");
            let commits = log::read(git, &["--topo-order", "--reverse", "--full-history"], &input)?;
            let has_loose_end = |commit: &&Commit| commit.changes.iter().any(|change| change.status.contains(['A', 'D']));
            let ids = commits.iter().filter(has_loose_end).map(|commit| commit.id.as_str());
            let whole = log::read_each(git, ids.filter(|id| !scope.is_empty() && examined.insert((*id).to_owned())))?;
            let changes = whole.into_iter().flat_map(|commit| commit.changes).filter(|change| !change.from.is_empty());
            moves.extend(changes.map(|change| change.from.into_iter().chain([change.name]).collect()));
            let is_unread = |name: &&String| is_outside(name) && !outside.contains(*name);
            let connected = moves.iter().filter(|names| names.iter().any(|name| !is_unread(&name)));
            let unread: Vec<String> = connected.flatten().filter(is_unread).cloned().collect();
            if unread.is_empty() {
                return Ok(Self::new(commits));
            }
            outside.extend(unread);
        }
    }

    fn new(commits: Vec<Commit>) -> Self {
        let mut history = Self::default();
        for (index, commit) in commits.iter().enumerate() {
            for change in &commit.changes {
                history.record(index, change);
            }
        }
        Self { commits, ..history }
    }

    fn record(&mut self, commit: usize, change: &Change) {
        let (path, arrives) = (decode::path(&change.name), change.status.chars().all(|letter| matches!(letter, 'A' | 'R')));
        // What arrives at a path that a file has left is another file.
        let here = self.by_path.get(&path).copied().filter(|file| !arrives || self.files[*file].path == path);
        let mut earlier: Vec<usize> = change.from.iter().filter_map(|name| self.by_path.get(&decode::path(name)).copied()).collect();
        if let Some(here) = here {
            earlier.insert(if arrives { earlier.len() } else { 0 }, here);
        }
        let file = earlier.first().copied().unwrap_or(self.files.len());
        if earlier.is_empty() {
            self.files.push(File::default());
        }
        let others = earlier.iter().filter(|other| **other != file);
        let inherited: Vec<(usize, String)> = others.flat_map(|other| self.files[*other].changes.clone()).collect();
        self.files[file].changes.extend(inherited.into_iter().chain([(commit, change.name.clone())]));
        if arrives || earlier.is_empty() || !change.from.is_empty() {
            self.files[file].path.clone_from(&path);
        }
        self.by_path.insert(path, file);
    }

    /// Gives files the commits of their old paths, for the moves that git has not seen.
    pub fn join(&mut self, moves: &[(String, String)]) {
        for (old, new) in moves {
            let Some((file, (first, _))) = self.by_path.get(new).copied().zip(self.changes(new).next().cloned()) else { continue };
            let earlier: Vec<(usize, String)> = self.changes(old).filter(|(commit, _)| *commit < first).cloned().collect();
            self.files[file].changes.extend(earlier);
        }
    }

    fn changes(&self, path: &str) -> impl Iterator<Item = &(usize, String)> + use<'_> {
        self.by_path.get(path).into_iter().flat_map(|file| &self.files[*file].changes)
    }

    /// Returns whether a commit has ever had this file.
    pub fn knows(&self, path: &str) -> bool {
        self.by_path.contains_key(path)
    }

    pub fn moved_to(&self, path: &str) -> Option<&String> {
        self.by_path.get(path).map(|file| &self.files[*file].path).filter(|newest| *newest != path)
    }

    /// Returns the paths of the files that have left this one, even if another has taken it since.
    pub fn heirs(&self, path: &str) -> Vec<&String> {
        let has_left = |file: &&File| file.path != path && file.changes.iter().any(|(_, name)| name == path);
        self.files.iter().filter(has_left).map(|file| &file.path).collect()
    }

    /// Returns every path that a file has had.
    pub fn paths(&self, path: &str) -> BTreeSet<String> {
        self.changes(path).map(|(_, name)| decode::path(name)).chain([path.to_owned()]).collect()
    }

    /// Returns the commits that changed one file, oldest first.
    pub fn of_file(&self, path: &str) -> Vec<&Commit> {
        self.changes(path).map(|(index, _)| &self.commits[*index]).collect()
    }

    /// Returns the commits that changed any of these files, oldest first, each with the files' names at that time.
    pub fn of_files(&self, paths: &[&str]) -> Vec<(&Commit, Vec<Option<&str>>)> {
        let indexes: BTreeSet<usize> = paths.iter().flat_map(|path| self.changes(path)).map(|(index, _)| *index).collect();
        let name_at =
            |path: &str, index: usize| self.changes(path).take_while(|(at, _)| *at <= index).last().map(|(_, name)| name.as_str());
        indexes.into_iter().map(|index| (&self.commits[index], paths.iter().map(|path| name_at(path, index)).collect())).collect()
    }

    /// Returns the commits that changed a text or its pictures, oldest first, each with the text's name at that time.
    pub fn of(&self, row: &Row) -> Vec<(&Commit, &str)> {
        let paths: Vec<&str> = [row.path.as_str()].into_iter().chain(row.pictures.values().map(|picture| picture.path.as_str())).collect();
        self.of_files(&paths).into_iter().filter_map(|(commit, names)| Some((commit, names[0]?))).collect()
    }
}
