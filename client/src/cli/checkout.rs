//! The folder `.quorum` at a checkout's root, which remembers each file's design and the texts that were exchanged.

use std::fs::{self, File};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use serde_json::json;
use uuid::Uuid;

pub use self::link::Link;
use super::files::{Files, resolve};
use crate::name::slug;
use crate::{Error, Result, io};

mod link;

const FOLDER: &str = ".quorum";

/// The state of one checkout. Other commands wait while it is open.
pub struct Checkout {
    pub root: PathBuf,
    state: State,
    _lock: File,
}

#[derive(Default, Serialize, Deserialize)]
struct State {
    links: Vec<Link>,
    /// A thread's number is its position, starting at 1. No number is used twice, so an answer never goes to another design.
    points: Vec<Point>,
    /// The reviews that `wait` has printed.
    seen: Vec<Uuid>,
    /// How often a file was unlinked. The same text then makes a new design, and is no repeated request.
    #[serde(default)]
    unlinks: u32,
}

/// A thread that was printed.
#[derive(Clone, Serialize, Deserialize)]
pub struct Point {
    pub thread: Uuid,
    pub server: String,
    pub team: String,
    /// Its proposal and its first words, so that an answer to the wrong number shows.
    pub about: String,
    /// The edition of its suggestion as it was printed.
    pub edition: Option<i32>,
}

impl Checkout {
    /// Opens the checkout that a file or folder is in: the nearest with `.quorum` or `.git`, or else the current folder.
    pub fn around(path: &Path) -> Result<Self> {
        let (path, here) = (resolve(path)?, resolve(Path::new("."))?);
        let marked = path.ancestors().find(|folder| folder.join(FOLDER).is_dir() || folder.join(".git").exists());
        let root = marked.unwrap_or_else(|| if path.starts_with(&here) { &here } else { path.parent().unwrap_or(&path) }).to_owned();
        let folder = root.join(FOLDER);
        let lock = lock(&folder).map_err(|error| Error::writing(&folder, error))?;
        let file = folder.join("state.json");
        let state: State = match fs::read(&file) {
            Ok(bytes) => serde_json::from_slice(&bytes).map_err(|error| damaged(&file, &error.to_string()))?,
            Err(error) if error.kind() == ErrorKind::NotFound => State::default(),
            Err(error) => return Err(Error::reading(&file, error)),
        };
        if state.links.iter().any(|link| slug(&link.team).is_none() || link.files.is_empty()) {
            return Err(damaged(&file, "a design has no team or no file"));
        }
        Ok(Self { root, state, _lock: lock })
    }

    /// Opens the checkout at `root`, unless that would create the folder.
    pub fn existing(root: &Path) -> Result<Option<Self>> {
        root.join(FOLDER).join("state.json").is_file().then(|| Self::around(root)).transpose()
    }

    /// Returns a file's path from the root.
    pub fn relative(&self, file: &Path) -> Result<PathBuf> {
        let outside = |_| Error::usage(format!("{} is outside the checkout at {}.", file.display(), self.root.display()));
        resolve(file)?.strip_prefix(&self.root).map(Path::to_owned).map_err(outside)
    }

    pub fn find(&self, file: &Path) -> Result<Option<Link>> {
        let path = self.relative(file)?;
        Ok(self.state.links.iter().find(|link| link.files.iter().any(|linked| linked.path == path)).cloned())
    }

    pub fn links(&self) -> &[Link] {
        &self.state.links
    }

    pub fn lacks_file(&self, link: &Link) -> bool {
        link.files.iter().any(|file| !self.root.join(&file.path).exists())
    }

    pub fn require(&self, file: &Path) -> Result<Link> {
        let unknown =
            || Error::usage(format!("{0} has no design yet. Run “quorum push {0}”, or “quorum pull {0} --from D-12”.", file.display()));
        self.find(file)?.ok_or_else(unknown)
    }

    pub fn read(&self, link: &Link) -> Result<Files> {
        Files::read(&self.root, &link.files, &link.base)
    }

    /// Stores a link in place of any that has one of its files.
    pub fn remember(&mut self, link: &Link) -> Result<()> {
        self.forget(link);
        self.state.links.push(link.clone());
        self.save()
    }

    fn forget(&mut self, link: &Link) {
        self.state.links.retain(|other| !other.files.iter().any(|file| link.files.iter().any(|own| own.path == file.path)));
    }

    /// Gives one of a link's files another path.
    pub fn rename(&mut self, link: &mut Link, part: usize, file: &Path) -> Result<()> {
        let new = self.relative(file)?;
        self.forget(link);
        let old = std::mem::replace(&mut link.files[part].path, new.clone());
        link.history.rename(&old, &new);
        io::warn(&format!("{} is now {}.", old.display(), new.display()));
        self.remember(link)
    }

    pub fn unlink(&mut self, link: &Link) -> Result<()> {
        self.forget(link);
        self.state.unlinks += 1;
        self.save()
    }

    pub fn unlinks(&self) -> u32 {
        self.state.unlinks
    }

    /// Returns the points' numbers.
    pub fn number(&mut self, points: Vec<Point>) -> Result<Vec<usize>> {
        let known = &mut self.state.points;
        let number = |point: Point| {
            let index = known.iter().position(|other| other.thread == point.thread).unwrap_or(known.len());
            known.splice(index..known.len().min(index + 1), [point]);
            index + 1
        };
        let numbers = points.into_iter().map(number).collect();
        self.save()?;
        Ok(numbers)
    }

    pub fn seen(&self) -> Vec<Uuid> {
        self.state.seen.clone()
    }

    pub fn see(&mut self, mut reviews: Vec<Uuid>) -> Result<()> {
        reviews.retain(|review| !self.state.seen.contains(review));
        self.state.seen.extend(reviews);
        self.save()
    }

    pub fn point(&self, number: usize) -> Result<Point> {
        let point = number.checked_sub(1).and_then(|index| self.state.points.get(index));
        point.cloned().ok_or_else(|| Error::usage(format!("There is no point {number} here. “quorum threads FILE” lists them.")))
    }

    fn save(&self) -> Result<()> {
        io::replace(&self.root.join(FOLDER).join("state.json"), json!(self.state).to_string().as_bytes())
    }
}

fn lock(folder: &Path) -> std::io::Result<File> {
    fs::create_dir_all(folder)?;
    // It describes this copy of the files, so it is not for sharing.
    let ignore = folder.join(".gitignore");
    if fs::symlink_metadata(&ignore).is_err() {
        fs::write(&ignore, "*\n")?;
    }
    // On Windows, git could not read a file that is locked.
    let file =
        if cfg!(windows) { File::options().append(true).read(true).create(true).open(folder.join("lock")) } else { File::open(ignore) }?;
    file.lock()?;
    Ok(file)
}

fn damaged(file: &Path, reason: &str) -> Error {
    Error::reading(file, format!("{reason}. Delete it, and pull each file again."))
}
