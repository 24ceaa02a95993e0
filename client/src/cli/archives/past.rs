//! What a checkout's history says of the files that are about to be sent.

use std::collections::HashSet;
use std::sync::OnceLock;

use archive::descent::file_hash;
use archive::{AcceptedFile, Action, Row, decode};

use super::git::Git;
use super::history::History;
use super::phrases::{self, Phrase, Phrases};
use super::source::Source;
use crate::Result;

mod authors;
mod restricted;

pub use authors::Authorship;
pub use restricted::{LEFT_OUT, Restricted};

/// About two sentences. Fewer shared phrases may be chance.
const MIN_BORROWED: usize = 30;
/// Each commit costs a run of git.
const MAX_COMMITS: usize = 20;

pub struct Past<'a> {
    git: &'a Git,
    source: &'a Source,
    pub history: &'a History,
    /// The paths of the texts that may be asked about.
    due: Vec<String>,
    /// The paths of the pictures that an unchanged text shows, or a template if nobody has redrawn them, such as a logo.
    shared_pictures: HashSet<String>,
    /// Read when first needed, because that takes the whole history and most runs send nothing.
    phrases: OnceLock<Result<Phrases>>,
}

/// What Quorum has of a file already. A new file has the default.
#[derive(Default)]
pub struct Base<'a> {
    /// The commit from which it was changed.
    pub commit: Option<&'a str>,
    pub accepted: Option<&'a AcceptedFile>,
    /// More texts than the one in that commit.
    pub texts: Vec<&'a str>,
}

/// A file's text beside its base.
struct Novelty {
    text: String,
    /// How many phrases it has.
    total: usize,
    /// Those that its base lacks.
    new: HashSet<Phrase>,
    /// Whether any text of its base was found.
    has_base: bool,
}

impl<'a> Past<'a> {
    pub fn new(git: &'a Git, source: &'a Source, history: &'a History, rows: &[Row], is_due: impl Fn(&Row) -> bool) -> Self {
        let due = rows.iter().filter(|row| !matches!(row.action, Action::Same | Action::Skip) && is_due(row)).map(|row| row.path.clone());
        let is_shared =
            |row: &Row, path: &str| row.action == Action::Same || archive::is_template(&row.path) && history.of_file(path).len() == 1;
        let shown = rows.iter().flat_map(|row| row.pictures.values().map(move |picture| (row, &picture.path)));
        let shared_pictures = shown.filter(|(row, path)| is_shared(row, path)).map(|(_, path)| path.clone()).collect();
        Self { git, source, history, due: due.collect(), shared_pictures, phrases: OnceLock::new() }
    }

    /// Returns the hashes of a file's committed texts, starting with the last commit's. They prove which text it was changed from.
    pub fn committed(&self, row: &Row) -> impl Iterator<Item = String> {
        let earlier = self.history.of_files(&[&row.path]).into_iter().rev().take(MAX_COMMITS);
        let earlier = earlier.filter_map(|(commit, names)| self.git.show_text(&commit.id, names[0]?));
        self.git.show_text("HEAD", self.source.name(&row.path)).into_iter().chain(earlier).map(|text| file_hash(&text))
    }

    fn phrases(&self) -> Result<&Phrases> {
        let read = || Phrases::read(self.git, self.due.iter().flat_map(|path| phrases::of(&self.text(path))));
        self.phrases.get_or_init(read).as_ref().map_err(Clone::clone)
    }

    /// A file that cannot be read is named when it is sent.
    fn text(&self, path: &str) -> String {
        decode::text(&self.source.read(path).unwrap_or_default()).0
    }

    /// Returns the texts that Quorum has of a file already.
    pub fn known_texts(&self, row: &Row, base: &Base<'_>) -> Vec<String> {
        let show = |commit: &str| self.history.of(row).into_iter().rev().find_map(|(_, name)| self.git.show(commit, name));
        let committed = base.commit.filter(|commit| self.git.has(commit)).and_then(show).map(|bytes| decode::text(&bytes).0);
        base.texts.iter().map(|text| (*text).to_owned()).chain(committed).collect()
    }

    fn novelty(&self, row: &Row, base: &Base<'_>) -> Novelty {
        let text = self.text(&row.path);
        let known = self.known_texts(row, base);
        let mut new = phrases::of(&text);
        let total = new.len();
        for phrase in known.iter().flat_map(|text| phrases::of(text)) {
            new.remove(&phrase);
        }
        Novelty { text, total, new, has_base: !known.is_empty() }
    }
}

impl Novelty {
    /// Returns whether this many of its phrases make it a copy. Real designs on related subjects share up to a fifth.
    fn is_copy(&self, shared: usize) -> bool {
        shared >= 3 && shared * 4 >= self.total
    }
}
