//! Where in a repository's history each phrase of some texts has stood.
//!
//! git sees a move only if one commit has both ends and most lines stay. Phrases also show a copy, a text that was wrapped anew, and
//! one that was undone and brought back.

use std::collections::{HashMap, HashSet};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher, Hash};

use archive::decode;

use super::git::Git;
use crate::Result;

/// With five words, unrelated designs of one team share a few percent of their phrases, apart from their template's.
const WORDS: usize = 5;
/// A phrase that has been in this many files is boilerplate, and more places would only cost time.
const MAX_PLACES: usize = 32;
/// Other branches count, because a squash or `git checkout` takes a text from there without its commits.
const LOG: &str = "-c core.quotePath=false log --patch --unified=3 --reverse --author-date-order --full-history --root --no-renames --text \
    --no-prefix --no-color --no-ext-diff --no-textconv --no-follow --no-show-signature --format=tformat:=%H,%at \
    HEAD --branches --remotes -- :(icase)*.md :(icase)*.markdown :(icase)*.mdx";

/// The hash of a run of words, or of a top heading.
pub type Phrase = u64;

/// A file in the commit that first gave it a phrase.
#[derive(Clone, Default)]
pub struct Place {
    pub commit: String,
    pub path: String,
    /// In seconds, which may not tell the first of two commits.
    time: String,
}

pub struct Phrases {
    places: Vec<Place>,
    /// Indexes of places, oldest first. Only the first file can be there twice, for commits of the same second.
    found: HashMap<Phrase, Vec<usize>>,
}

/// Returns a text's phrases, which do not depend on its line breaks or its markup.
pub fn of(text: &str) -> HashSet<Phrase> {
    let words: Vec<&str> = text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    words.windows(WORDS).map(hash).chain(headings(text)).collect()
}

pub fn headings(text: &str) -> impl Iterator<Item = Phrase> {
    text.lines().filter_map(|line| line.trim_start_matches('\u{feff}').strip_prefix("# ")).map(|words| hash(words.trim()))
}

fn hash(value: impl Hash) -> Phrase {
    BuildHasherDefault::<DefaultHasher>::default().hash_one(value)
}

impl Phrases {
    /// Looks for these phrases in every change to a Markdown file.
    pub fn read(git: &Git, wanted: impl Iterator<Item = Phrase>) -> Result<Self> {
        let mut phrases = Self { places: Vec::new(), found: wanted.map(|phrase| (phrase, Vec::new())).collect() };
        // `hunk` is the text after the change, and `None` in the lines that name a file.
        let (mut here, mut hunk) = (Place::default(), None::<String>);
        git.each_line(&LOG.split_whitespace().collect::<Vec<_>>(), |line| {
            if line.starts_with(['=', 'd', '@']) {
                phrases.record(&here, &hunk.take().unwrap_or_default());
                hunk = line.starts_with('@').then(String::new);
            }
            if let Some((id, time)) = line.strip_prefix('=').and_then(|header| header.split_once(',')) {
                (here.commit, here.time) = (id.into(), time.into());
            } else if let Some(hunk) = &mut hunk {
                hunk.extend(line.strip_prefix(['+', ' ']).into_iter().flat_map(|kept| [kept, "\n"]));
            } else if let Some(name) = line.strip_prefix("+++ ") {
                here.path = decode::path(&unquote(name.trim_end_matches('\t')));
            }
        })?;
        phrases.record(&here, &hunk.unwrap_or_default());
        Ok(phrases)
    }

    fn record(&mut self, here: &Place, text: &str) {
        let mut is_used = false;
        for phrase in of(text) {
            let Some(known) = self.found.get_mut(&phrase).filter(|known| known.len() < MAX_PLACES) else { continue };
            let is_tie =
                known.first().map(|first| &self.places[*first]).is_some_and(|first| (&first.path, &first.time) == (&here.path, &here.time));
            if (is_tie && known.len() < MAX_PLACES / 2) || known.iter().all(|place| self.places[*place].path != here.path) {
                known.push(self.places.len());
                is_used = true;
            }
        }
        self.places.extend(is_used.then(|| here.clone()));
    }

    /// Returns the files that have had a phrase, oldest first, or none if it is boilerplate. The text's own file counts as no template.
    pub fn places(&self, phrase: Phrase, is_own: impl Fn(&str) -> bool) -> Vec<&Place> {
        let places: Vec<&Place> = self.found.get(&phrase).into_iter().flatten().map(|place| &self.places[*place]).collect();
        let is_template = |place: &&Place| !is_own(&place.path) && archive::is_template(&place.path);
        if places.len() == MAX_PLACES || places.iter().any(is_template) { Vec::new() } else { places }
    }
}

/// A name with a quotation mark is in quotation marks itself.
fn unquote(name: &str) -> String {
    name.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).map_or_else(|| name.into(), |inner| inner.replace("\\\"", "\""))
}
