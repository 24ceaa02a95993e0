//! The files of a folder, a git checkout or a zip. No link is followed, so nothing is read from outside.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::fs::{self, File};
use std::io::Read;
use std::path::{Path, PathBuf};

use archive::dialect::{self, Paths};
use archive::web_file::WebFile;
use archive::{Entry, Inventory, MAX_ENTRIES, MAX_UNPACKED_BYTES, attachment, decode};
use model::file_path::{self, FileKind, MAX_DEPTH};
use walkdir::WalkDir;

use super::formats;
use super::git::Git;
use super::progress::Progress;
use super::zips::{Listing, Zips};
use crate::cli::files::resolve;
use crate::cli::{identity, picture_file};
use crate::io::warn;
use crate::{Error, Result};

/// No server takes a larger text or picture.
const MAX_FILE_BYTES: u64 = 32 << 20;

pub struct Source {
    store: Store,
    files: Listing,
    names: Paths,
    /// Whether git has the files, which are then taken byte for byte.
    pub is_checkout: bool,
    /// The folder that has the texts, with its last slash. In a checkout, their pictures may be elsewhere.
    pub scope: String,
    /// Further paths of designs' files, which are read if they are here, and followed through git's history.
    pub watched: BTreeSet<String>,
    /// The URL of each accepted picture, by its file's hash.
    pub known_pictures: HashMap<String, String>,
}

enum Store {
    Folder(PathBuf),
    Zip(Zips),
}

impl Source {
    /// Opens a zip or a folder, and returns the folder's checkout too if git has files in it.
    pub fn open(path: &Path) -> Result<(Self, Option<Git>)> {
        if !fs::metadata(path).map_err(|error| Error::reading(path, error))?.is_dir() {
            let (zips, files) = Zips::open(path)?;
            return Ok((Self::new(Store::Zip(zips), files, String::new())?, None));
        }
        let git = Git::find(path).or_else(|error| {
            // Git's own message has the command that trusts another user's checkout.
            if error.detail.contains("safe.directory") {
                return Err(Error { detail: format!("Authors, dates and paths cannot be read from this checkout. {error}"), ..error });
            }
            warn(&format!("Authors and dates are not taken from git. {error}"));
            Ok(None)
        });
        if let Some(git) = git? {
            let source = Self::checkout(&git, path)?;
            if source.paths().next().is_some() {
                return Ok((source, Some(git)));
            }
        }
        let walk = WalkDir::new(path).into_iter();
        let walk = walk.filter_entry(|entry| entry.depth() == 0 || !decode::is_clutter(&entry.file_name().to_string_lossy()));
        let mut names = Vec::new();
        for entry in walk.filter(|entry| !entry.as_ref().is_ok_and(|entry| entry.file_type().is_dir())).take(MAX_ENTRIES + 1) {
            let entry = entry.map_err(|error| Error::reading(path, error))?;
            names.push(entry.path().strip_prefix(path).unwrap_or(entry.path()).to_string_lossy().into_owned());
        }
        Ok((Self::folder(path, names, String::new())?, None))
    }

    pub fn checkout(git: &Git, folder: &Path) -> Result<Self> {
        Ok(Self { is_checkout: true, ..Self::folder(&git.root, git.files()?, Self::scope(git, folder)?)? })
    }

    pub fn scope(git: &Git, folder: &Path) -> Result<String> {
        let folder = resolve(folder)?;
        let scope = decode::path(&folder.strip_prefix(&git.root).map_err(|error| Error::reading(&folder, error))?.to_string_lossy());
        Ok(if scope.is_empty() { scope } else { scope + "/" })
    }

    /// Takes note of the files and the pictures that the team has already.
    pub fn expect(&mut self, inventory: &Inventory, repository: Option<&str>) {
        self.watched = identity::missing_paths(inventory, repository, |path| self.has(path));
        for picture in inventory.designs.iter().filter_map(|design| design.accepted.as_ref()).flat_map(|text| text.pictures.values()) {
            let stored = file_path::name(&picture.url).get(..64);
            self.known_pictures.extend(picture.source.as_deref().into_iter().chain(stored).map(|hash| (hash.into(), picture.url.clone())));
        }
    }

    pub fn hash_picture(&self, bytes: &[u8]) -> String {
        picture_file::hash(bytes, |hash| self.known_pictures.contains_key(hash))
    }

    fn folder(root: &Path, names: Vec<String>, scope: String) -> Result<Self> {
        let describe = |name: String| {
            let metadata = fs::symlink_metadata(root.join(&name)).ok().filter(fs::Metadata::is_file)?;
            Some((decode::path(&name), (name, metadata.len())))
        };
        Self::new(Store::Folder(root.into()), names.into_iter().filter_map(describe).collect(), scope)
    }

    fn new(store: Store, mut files: Listing, scope: String) -> Result<Self> {
        files.retain(|path, _| !path.split('/').any(decode::is_clutter));
        let source = Self {
            store,
            names: Paths::new(files.keys()),
            is_checkout: false,
            files,
            scope,
            watched: BTreeSet::new(),
            known_pictures: HashMap::new(),
        };
        if source.paths().count() > MAX_ENTRIES {
            return Err(Error::usage(format!("The archive has more than {MAX_ENTRIES} files. Name the folder that has the designs.")));
        }
        if source.paths().any(|path| path.matches('/').count() > MAX_DEPTH) {
            return Err(Error::usage(format!("The archive has folders more than {MAX_DEPTH} deep.")));
        }
        let sizes = source.paths().filter(|path| FileKind::of(path) != FileKind::Other).map(|path| source.files[path].1);
        if sizes.fold(0, u64::saturating_add) > MAX_UNPACKED_BYTES {
            return Err(Error::usage(format!(
                "The archive's texts and pictures are larger than {} GB. Import it in parts.",
                MAX_UNPACKED_BYTES >> 30
            )));
        }
        Ok(source)
    }

    fn paths(&self) -> impl Iterator<Item = &String> {
        self.files.keys().filter(|path| self.covers(path))
    }

    fn covers(&self, path: &str) -> bool {
        path.starts_with(&self.scope) || self.watched.contains(path)
    }

    pub fn has(&self, path: &str) -> bool {
        self.files.contains_key(path)
    }

    /// Returns a file's name in its folder, which may spell accents in another way than its path.
    pub fn name<'a>(&'a self, path: &'a str) -> &'a str {
        self.files.get(path).map_or(path, |(name, _)| name)
    }

    pub fn read(&self, path: &str) -> Result<Vec<u8>> {
        let failed = |reason: String| Error::new("file", format!("It cannot be read: {reason}."));
        let (name, size) = self.files.get(path).ok_or_else(|| failed("it no longer exists".into()))?;
        if *size > MAX_FILE_BYTES {
            return Err(failed(format!("it is larger than {} MB", MAX_FILE_BYTES >> 20)));
        }
        let mut bytes = Vec::new();
        let read = match &self.store {
            Store::Folder(root) => File::open(root.join(name)).and_then(|file| file.take(MAX_FILE_BYTES).read_to_end(&mut bytes)),
            Store::Zip(zips) => return zips.read(name, *size).map_err(failed),
        };
        read.map(|_| bytes).map_err(|error| failed(error.to_string()))
    }

    /// Returns a file's text as it is imported.
    pub fn text(&self, path: &str) -> Result<String> {
        let text = decode::text(&self.read(path)?).0;
        let converted = if self.is_checkout { None } else { dialect::convert(path, &text, &self.names) };
        Ok(converted.map_or(text, |converted| converted.text))
    }

    /// Reads the texts in the scope, and the pictures that they may show.
    pub fn describe(&self) -> Vec<Entry> {
        let (mut entries, mut progress) = (Vec::new(), Progress::new("Reading file", Some(self.paths().count())));
        for path in self.paths() {
            entries.push(self.entry(path));
            progress.advance();
        }
        let keys = entries.iter().filter_map(|entry| Some((&entry.path, &entry.facts.as_ref()?.pictures)));
        let shown: HashSet<String> = keys.flat_map(|(path, keys)| keys.iter().map(|key| file_path::join(path, key))).collect();
        for path in self.files.keys().filter(|path| !self.covers(path)) {
            match FileKind::of(path) {
                FileKind::Picture if shown.contains(path) => entries.push(self.entry(path)),
                // So that its design is not taken for one whose file has moved.
                FileKind::Markdown => entries.push(Entry { path: path.clone(), ..Entry::default() }),
                _ => {}
            }
        }
        entries
    }

    /// Returns the entries, followed by each PDF and picture with a name that their texts link to, also outside the scope.
    pub fn with_linked(&self, entries: &[Entry]) -> Vec<Entry> {
        let name = |path: &str| decode::path(file_path::name(path)).to_lowercase();
        let addresses =
            entries.iter().filter_map(|entry| entry.facts.as_ref()).flat_map(|facts| facts.linked.iter().chain(&facts.pictures));
        let names: HashSet<String> =
            addresses.map(|address| WebFile::parse(address).map_or_else(|| name(address), |file| name(&file.path))).collect();
        let hashed: HashSet<&String> = entries.iter().filter(|entry| entry.hash.is_some()).map(|entry| &entry.path).collect();
        let linked = self.files.keys().filter(|path| attachment::is_safe(path) && !hashed.contains(path) && names.contains(&name(path)));
        // A zip's PDFs did not count towards its limit.
        let mut total = 0_u64;
        let linked = linked.take_while(|path| {
            total = total.saturating_add(self.files[*path].1.min(MAX_FILE_BYTES));
            total <= MAX_UNPACKED_BYTES
        });
        let entry = |path: &String| Entry { path: path.clone(), hash: self.read(path).ok().map(archive::hash), ..Entry::default() };
        entries.iter().cloned().chain(linked.map(entry)).collect()
    }

    fn entry(&self, path: &str) -> Entry {
        let mut entry = Entry { path: path.into(), ..Entry::default() };
        let kind = FileKind::of(path);
        match (kind != FileKind::Other).then(|| self.read(path)) {
            None => entry.problem = formats::for_document(path).map(str::to_owned),
            Some(Err(error)) => entry.problem = Some(error.detail),
            Some(Ok(bytes)) if kind == FileKind::Picture => entry.hash = Some(self.hash_picture(&bytes)),
            Some(Ok(bytes)) => {
                let (text, warning) = decode::text(&bytes);
                let facts = entry.facts.insert(archive::describe_converted(path, &text, (!self.is_checkout).then_some(&self.names)));
                let is_foreign =
                    self.is_checkout && dialect::convert(path, &text, &self.names).is_some_and(|other| other.has_foreign_markup);
                // A text that is refused has no hash, and was not converted.
                let warning = warning.filter(|_| !facts.text_hash.is_empty());
                facts.warnings.extend(warning.into_iter().chain(is_foreign.then(|| dialect::NOT_CONVERTED.into())));
                facts.converted = None;
            }
        }
        entry
    }
}
