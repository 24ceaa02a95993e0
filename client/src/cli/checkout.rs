//! The folder `.quorum` at a checkout's root, which remembers each file's design and the texts that were exchanged.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use serde_json::json;
use uuid::Uuid;

use super::connection::Connection;
use super::files::{Files, JoinedText, LinkedFile, resolve};
use super::history::History;
use crate::api::answers::ProposalRef;
use crate::api::{Api, DesignRef};
use crate::name::{Name, Part, slug};
use crate::{Error, Result, io};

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
}

/// Files and their design.
#[derive(Clone, Serialize, Deserialize)]
pub struct Link {
    pub files: Vec<LinkedFile>,
    pub server: String,
    pub team: String,
    pub design: i32,
    /// `None` if the files follow the accepted text.
    pub proposal: Option<ProposalRef>,
    /// The text last exchanged. Both the files and the server's text descend from it.
    pub base: String,
    /// The text of a push that got no answer, and may or may not have arrived.
    pub unconfirmed: Option<String>,
    /// The hash of each picture's file as it was last pushed, by its address.
    #[serde(default)]
    pub pictures: BTreeMap<String, String>,
    /// The addresses and hashes of the pictures that were pushed before those, oldest first.
    #[serde(default)]
    pub replaced_pictures: Vec<(String, String)>,
    #[serde(default)]
    pub history: History,
    /// Identifies each conflict that was last printed.
    #[serde(default)]
    pub shown: Vec<String>,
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

impl Link {
    pub fn new(api: &Api, files: Vec<LinkedFile>, place: DesignRef, proposal: Option<ProposalRef>, base: String) -> Self {
        Self {
            files,
            server: api.server.to_string(),
            team: place.team,
            design: place.design,
            proposal,
            base,
            unconfirmed: None,
            pictures: BTreeMap::new(),
            replaced_pictures: Vec::new(),
            history: History::default(),
            shown: Vec::new(),
        }
    }

    pub fn place(&self) -> DesignRef {
        DesignRef { team: self.team.clone(), design: self.design }
    }

    pub fn name(&self) -> Name {
        Name { team: Some(self.team.clone()), design: self.design, part: self.proposal.map(|proposal| Part::Proposal(proposal.number)) }
    }

    pub fn connect(&self, connection: &Connection) -> Result<Api> {
        connection.open(Some(&self.server), Some(&self.team))
    }

    /// Finds out whether an unconfirmed push has arrived. If it has, later changes count from its text.
    pub async fn confirm(&mut self, api: &Api) -> Result<()> {
        let Some((pushed, proposal)) = self.unconfirmed.take().zip(self.proposal) else { return Ok(()) };
        let live = api.proposal_text(proposal, None).await?;
        let again = render::merge_texts(&self.base, &pushed, &live);
        if again.conflicts.is_empty() && again.text == live {
            self.pushed(JoinedText::whole(&pushed));
        }
        Ok(())
    }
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

    /// Returns a file's path from the root.
    pub fn relative(&self, file: &Path) -> Result<PathBuf> {
        let outside = |_| Error::usage(format!("{} is outside the checkout at {}.", file.display(), self.root.display()));
        resolve(file)?.strip_prefix(&self.root).map(Path::to_owned).map_err(outside)
    }

    pub fn find(&self, file: &Path) -> Result<Option<Link>> {
        let path = self.relative(file)?;
        Ok(self.state.links.iter().find(|link| link.files.iter().any(|linked| linked.path == path)).cloned())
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
        self.state.links.retain(|other| !other.files.iter().any(|file| link.files.iter().any(|own| own.path == file.path)));
        self.state.links.push(link.clone());
        self.save()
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
    let file = File::open(ignore)?;
    file.lock()?;
    Ok(file)
}

fn damaged(file: &Path, reason: &str) -> Error {
    Error::reading(file, format!("{reason}. Delete it, then link each file again with “quorum pull FILE --from D-12”."))
}
