//! The files of a folder, a git checkout or a zip. No link is followed, so nothing is read from outside.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::fs::{self, File};
use std::io::Read;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use archive::web_file::WebFile;
use archive::{Entry, Inventory, MAX_ENTRIES, MAX_UNPACKED_BYTES, attachment, decode};
use model::file_path::{self, FileKind, MAX_DEPTH};
use walkdir::WalkDir;
use zip::ZipArchive;

use super::git::Git;
use super::progress::Progress;
use crate::cli::files::resolve;
use crate::cli::{identity, picture_file};
use crate::io::warn;
use crate::{Error, Result};

/// No server takes a larger text or picture.
const MAX_FILE_BYTES: u64 = 32 << 20;

pub struct Source {
    store: Store,
    /// By each file's path: its name in the store, and its size.
    files: BTreeMap<String, (String, u64)>,
    /// The folder that has the texts, with its last slash. In a checkout, their pictures may be elsewhere.
    pub scope: String,
    /// Further paths of designs' files, which are read if they are here, and followed through git's history.
    pub watched: BTreeSet<String>,
    /// The URL of each accepted picture, by its file's hash.
    pub known_pictures: HashMap<String, String>,
}

enum Store {
    Folder(PathBuf),
    Zip(Mutex<ZipArchive<File>>),
}

impl Source {
    /// Opens a zip or a folder, and returns the folder's checkout too if git has files in it.
    pub fn open(path: &Path) -> Result<(Self, Option<Git>)> {
        if !fs::metadata(path).map_err(|error| Error::reading(path, error))?.is_dir() {
            return Ok((Self::zip(path)?, None));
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
        Self::folder(&git.root, git.files()?, Self::scope(git, folder)?)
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

    fn zip(path: &Path) -> Result<Self> {
        let file = File::open(path).map_err(|error| Error::reading(path, error))?;
        let failed = |error| Error::reading(path, format!("it is neither a folder nor a complete zip file ({error})"));
        let (mut zip, mut files) = (ZipArchive::new(file).map_err(failed)?, BTreeMap::new());
        for index in 0..zip.len().min(4 * MAX_ENTRIES) {
            let entry = zip.by_index_raw(index).map_err(failed)?;
            // macOS writes UTF-8 without saying so, and Windows writes its own code page.
            let path = decode::path(std::str::from_utf8(entry.name_raw()).unwrap_or(entry.name()));
            if entry.is_file() && !path.split('/').any(decode::is_clutter) {
                files.insert(path, (index.to_string(), entry.size()));
            }
        }
        // The one folder that was zipped is no part of the paths.
        let top = files.keys().next().and_then(|path: &String| Some(format!("{}/", path.split_once('/')?.0))).unwrap_or_default();
        if top != "../" && top != "/" && files.keys().all(|path| path.starts_with(&top)) {
            files = files.into_iter().map(|(path, file)| (path[top.len()..].to_owned(), file)).collect();
        }
        Self::new(Store::Zip(Mutex::new(zip)), files, String::new())
    }

    fn new(store: Store, mut files: BTreeMap<String, (String, u64)>, scope: String) -> Result<Self> {
        files.retain(|path, _| !path.split('/').any(decode::is_clutter));
        let source = Self { store, files, scope, watched: BTreeSet::new(), known_pictures: HashMap::new() };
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
            Store::Zip(zip) => {
                let mut zip = zip.lock().unwrap_or_else(PoisonError::into_inner);
                let entry = zip.by_index(name.parse().unwrap_or(usize::MAX)).map_err(|error| failed(error.to_string()))?;
                // The limits went by the size that the zip states.
                if entry.take(size + 1).read_to_end(&mut bytes).is_ok_and(|length| length as u64 == *size) {
                    return Ok(bytes);
                }
                return Err(failed("the zip is damaged".into()));
            }
        };
        read.map(|_| bytes).map_err(|error| failed(error.to_string()))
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
            None => entry.problem = advice(path).map(str::to_owned),
            Some(Err(error)) => entry.problem = Some(error.detail),
            Some(Ok(bytes)) if kind == FileKind::Picture => entry.hash = Some(self.hash_picture(&bytes)),
            Some(Ok(bytes)) => {
                let (text, warning) = decode::text(&bytes);
                entry.facts.insert(archive::describe(path, &text)).warnings.extend(warning);
            }
        }
        entry
    }
}

/// Says how a document in another format can come.
fn advice(path: &str) -> Option<&'static str> {
    match path.rsplit_once('.')?.1.to_ascii_lowercase().as_str() {
        "docx" | "html" | "htm" => Some("Import it on the team's page, which converts it to Markdown."),
        "adoc" | "asciidoc" | "rst" => Some("Convert it to Markdown first, for example with pandoc."),
        _ => None,
    }
}
