//! A checkout's files as the server names them: from the root of their repository.

use std::collections::{BTreeSet, HashMap};
use std::path::{Path, PathBuf};

use archive::{FileName, Inventory, decode};
use serde_json::json;

use super::Trail;
use crate::Result;
use crate::api::Api;
use crate::cli::archives::git::Git;
use crate::cli::archives::history::History;
use crate::cli::checkout::{Checkout, Link};
use crate::cli::files::{JoinedText, LinkedFile};
use crate::io::warn;

pub struct Site {
    pub git: Option<Git>,
    /// The checkout's root, which is below the repository's if the first push came before `git init`.
    root: PathBuf,
}

impl Site {
    pub fn of(checkout: &Checkout) -> Self {
        Self::at(&checkout.root)
    }

    pub fn at(root: &Path) -> Self {
        let git = Git::find(root).unwrap_or_else(|error| {
            warn(&format!("Renames are not followed. {error}"));
            None
        });
        Self { git, root: root.into() }
    }

    fn top(&self) -> &Path {
        self.git.as_ref().map_or(&self.root, |git| &git.root)
    }

    pub fn repository(&self) -> Option<String> {
        self.git.as_ref()?.first_commit()
    }

    /// Takes a path from the checkout's root.
    pub fn name(&self, path: &Path) -> String {
        decode::path(&self.root.join(path).strip_prefix(self.top()).unwrap_or(path).to_string_lossy())
    }

    pub fn names(&self, link: &Link) -> Vec<String> {
        self.file_names(&link.files)
    }

    fn file_names(&self, files: &[LinkedFile]) -> Vec<String> {
        files.iter().map(|file| self.name(&file.path)).collect()
    }

    pub fn location(&self, name: &str) -> PathBuf {
        self.top().join(name)
    }

    pub fn has(&self, name: &str) -> bool {
        self.location(name).is_file()
    }

    /// Reads the history of one file, and of some `others`.
    pub fn history(&self, name: &str, mut others: BTreeSet<String>) -> Result<History> {
        let Some(git) = self.git.as_ref().filter(|git| git.head().is_some()) else { return Ok(History::default()) };
        others.extend(self.trail(&History::default())?.committed_path(name).map(str::to_owned));
        History::read_paths(git, name, others)
    }

    /// Returns the files as the last commit has them, also under the names that they had there.
    pub fn last_commit(&self, files: &[LinkedFile]) -> Result<Option<JoinedText>> {
        let (names, history) = (self.file_names(files), History::default());
        let trail = self.trail(&history)?;
        let paths: Vec<Option<&str>> = names.iter().map(|name| trail.committed_path(name)).collect();
        Ok(trail.read("HEAD", &paths).map(|texts| join(files, &texts)))
    }

    pub fn staged(&self, files: &[LinkedFile]) -> Option<JoinedText> {
        let read = |name: &String| self.git.as_ref()?.show_text("", name);
        Some(join(files, &self.file_names(files).iter().map(read).collect::<Option<Vec<_>>>()?))
    }

    /// Returns the files as the latest commit has them whose text `is_wanted`.
    pub fn find_commit(&self, files: &[LinkedFile], is_wanted: impl FnMut(&JoinedText) -> bool) -> Result<Option<JoinedText>> {
        let names = self.file_names(files);
        let history = self.history(&names[0], names.iter().cloned().collect())?;
        let trail = self.trail(&history)?;
        let commits = trail.commits(&names);
        Ok(commits.iter().rev().filter_map(|(commit, names)| Some(join(files, &trail.read(commit, names)?))).find(is_wanted))
    }

    pub fn trail<'a>(&'a self, history: &'a History) -> Result<Trail<'a>> {
        Trail::new(self.git.as_ref(), history, None)
    }

    /// Adds this checkout's links to the names that the server knows, and returns the design of each of their paths.
    pub fn add_links(&self, checkout: &Checkout, api: &Api, team: &str, inventory: &mut Inventory) -> HashMap<String, i32> {
        let mut linked = HashMap::new();
        for link in checkout.links().iter().filter(|link| link.is_in(api, team)) {
            if let Some(design) = inventory.designs.iter_mut().find(|design| design.number == link.design && !design.ties.unlinked) {
                linked.extend(self.names(link).into_iter().map(|name| (name, link.design)));
                design.ties.names.insert(0, FileName { repository: None, paths: self.names(link) });
            }
        }
        linked
    }
}

fn join(files: &[LinkedFile], texts: &[String]) -> JoinedText {
    JoinedText::join(files.iter().zip(texts.iter().map(String::as_str)))
}

/// Stores a link, and tells the server of it. The exchange itself has succeeded, so a failure only warns, and the next one tries again.
pub async fn publish(api: &Api, checkout: &mut Checkout, link: &mut Link) -> Result<()> {
    let committed = link.record_commit();
    checkout.remember(link)?;
    if link.last_restore.is_none() {
        link.last_restore = api.last_restore().await.ok();
    }
    let site = Site::of(checkout);
    link.repository = link.repository.take().or_else(|| site.repository());
    let body = json!({
        "paths": site.names(link), "repository": link.repository, "proposal": link.proposal.map(|proposal| proposal.id),
        "text": link.proposal.map(|_| &link.base), "pictures": link.pictures.values().collect::<Vec<_>>(), "committed": committed,
    });
    let hash = archive::hash(body.to_string());
    if link.published == hash {
        return Ok(());
    }
    match api.post::<()>(&format!("{}/exchanges", link.place().path()), body).await {
        Ok(()) => link.published = hash,
        Err(error) if error.is_forbidden() => {}
        Err(error) => warn(&format!("Other clones may not know that this file is D-{}. {error}", link.design)),
    }
    checkout.remember(link)
}
